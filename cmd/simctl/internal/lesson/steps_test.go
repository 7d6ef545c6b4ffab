package lesson

import (
	"bufio"
	"slices"
	"strings"
	"testing"

	"distsim/internal/describe/story"
	"distsim/scenarios"
	"distsim/sim"
)

// shown is a run as a lesson shows it, and its trace.
type shown struct {
	*story.Story
	trace   *sim.Trace
	stretch Stretch
}

// runsOf returns the runs that the named lesson shows, in order.
func runsOf(t *testing.T, name string) []shown {
	t.Helper()
	all := lessons(t)
	l := all[slices.IndexFunc(all, func(l *Lesson) bool { return l.Name == name })]
	s, err := l.Open(scenarios.All())
	if err != nil {
		t.Fatal(err)
	}
	var runs []shown
	for _, item := range l.Items() {
		show, ok := item.(Show)
		if !ok || !strings.HasPrefix(show.What, "story") && !strings.HasPrefix(show.What, "run ") {
			continue
		}
		x, err := s.Show(show)
		if err != nil {
			t.Fatal(err)
		}
		for ; x != nil; x = x.Beside {
			_, run, err := s.single(strings.Join(x.Run.Changes[len(s.first.Path.Changes):], ","))
			if err != nil {
				t.Fatal(err)
			}
			runs = append(runs, shown{x.Story, run.Result.Trace, *x.Stretch})
		}
	}
	return runs
}

// step returns the step whose caption has the text, and its record.
func (s shown) step(t *testing.T, text string) (story.Step, *sim.Record) {
	t.Helper()
	i := slices.IndexFunc(s.Steps, func(step story.Step) bool { return strings.Contains(step.Text, text) })
	if i < 0 {
		t.Fatalf("no step says %q: %+v", text, s.Steps)
	}
	return s.Steps[i], s.trace.At(s.Steps[i].Record)
}

func (s shown) text() string {
	var b strings.Builder
	_ = s.WriteText(&b, 0) // a Builder does not fail
	return b.String()
}

func TestTwoPhaseCommitShowsTheVoteAndTheRecovery(t *testing.T) {
	runs := runsOf(t, "two-phase-commit")
	blocked, recovered := runs[0], runs[1]
	vote, r := blocked.step(t, "votes yes")
	if a := vote.Map.Arrow; !strings.HasPrefix(r.Text, "vote yes") || a == nil || *a != (story.Arrow{From: "n2", To: "n1"}) {
		t.Errorf("the vote is record %q with arrow %+v, want a yes from n2 to n1", r.Text, a)
	}
	if crash, _ := blocked.step(t, "crashes"); crash.Map.Nodes[0].State != "down" || !blocked.Steps[len(blocked.Steps)-1].Impossible {
		t.Errorf("want n1 down, then the violation:\n%s", blocked.text())
	}
	if _, r := recovered.step(t, "transfer is complete"); r.Kind != sim.KindDeliver || !strings.HasPrefix(r.Text, "commit c1#1") {
		t.Errorf("the transfer ends with %v %q, want the delivery of its commit", r.Kind, r.Text)
	}
}

func TestFencingShowsOneLockAndTheEndOfTheLease(t *testing.T) {
	runs := runsOf(t, "fencing")
	for _, run := range runs {
		expiry, r := run.step(t, "lease expires")
		c1 := expiry.Map.Nodes[slices.IndexFunc(expiry.Map.Nodes, func(n story.Node) bool { return n.Name == "c1" })]
		if c1.State != "paused" || c1.Lock != "l1" || r.Kind != sim.KindTimer {
			t.Errorf("the lease expires in a %v record with c1 %+v, want a timer and a paused holder", r.Kind, c1)
		}
		for _, r := range run.trace.Records() {
			if strings.Contains(r.Text, "l2") {
				t.Fatalf("the run has a second lock: %s", r.Text)
			}
		}
	}
	runs[1].step(t, "rejects")
}

// The liveness check adds a client and faults, and Raft has invariants that the lesson never names.
func TestSplitBrainShowsOnlyWhatItIntroduces(t *testing.T) {
	runs := runsOf(t, "split-brain")
	for _, run := range runs {
		for _, word := range []string{"c3", "faults", "properties"} {
			if strings.Contains(run.text(), word) {
				t.Errorf("%q appears in\n%s", word, run.text())
			}
		}
		for _, step := range run.Steps {
			if len(step.Map.Nodes) != 7 {
				t.Errorf("%q shows %d nodes, want n1-n5, c1 and c2", step.Text, len(step.Map.Nodes))
			}
		}
	}
}

// A terminal takes the text of an answer, explains itself after ?, and has no hints about the site.
func TestSplitBrainInATerminal(t *testing.T) {
	l := lessons(t)[0]
	l.Parts = l.Parts[:len(l.Parts)-1] // without the 100 runs of Measure
	var out strings.Builder
	s := &Student{In: bufio.NewReader(strings.NewReader("?\none\n2\na\nN1 and n3\n")), Out: &out}
	if done, err := l.Play(scenarios.All(), s); err != nil || done != (Result{Questions: 3, Right: 2, Done: true}) {
		t.Fatalf("%+v, %v\n%s", done, err, &out)
	}
	for text, want := range map[string]int{"  b) one\n": 2, "Wrong. n1 never learns": 1, "Type a letter": 1, "Change this run": 0} {
		if got := strings.Count(out.String(), text); got != want {
			t.Errorf("%q appears %d times, want %d:\n%s", text, got, want, &out)
		}
	}
}
