package lesson

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
)

// gradeAll grades the questions of a lesson that are about single runs. It checks that each answer is compared only
// with a run that is shown above its question.
func gradeAll(t *testing.T, l *Lesson) (all [][]Feedback) {
	s, err := l.Open(scenarios.All())
	if err != nil {
		t.Fatal(err)
	}
	var shown [][]string
	for _, item := range l.Items() {
		if show, ok := item.(Show); ok && !strings.HasPrefix(show.What, "measure ") {
			x, err := s.Show(show)
			if err != nil {
				t.Fatal(err)
			}
			for ; x != nil && x.Run != nil; x = x.Beside {
				shown = append(shown, x.Run.Changes)
			}
		}
		if q, ok := item.(*Question); ok && !strings.Contains(q.Truth, "over ") {
			all = append(all, checkEvidence(t, s, q, shown))
		}
	}
	return all
}

func checkEvidence(t *testing.T, s *Session, q *Question, shown [][]string) []Feedback {
	graded, err := s.Grade(q)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range graded {
		if f.Shared != nil && !slices.ContainsFunc(shown, func(changes []string) bool { return slices.Equal(changes, f.Run.Changes[:*f.Shared]) }) {
			t.Errorf("%q is compared with a run that the lesson has not shown", f.Text)
		}
		if f.Shared != nil && hashOf(t, *f.Run, *f.Shared) == hashOf(t, *f.Run, len(f.Run.Changes)) {
			t.Errorf("%q compares a run with itself", f.Text)
		}
		if strings.Contains(f.Text, "still violated") && !s.violatesFirst(f.About) {
			t.Errorf("%q, but the lesson's run does not violate %s", f.Text, f.About)
		}
	}
	return graded
}

func hashOf(t *testing.T, p whatif.Path, changes int) uint64 {
	b, err := whatif.Start(scenarios.All(), p.Origin)
	for _, change := range p.Changes[:changes] {
		if err == nil {
			b, err = b.With(change)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	run, err := b.Run()
	if err != nil {
		t.Fatal(err)
	}
	return run.Result.Hash
}

func lessonNamed(t *testing.T, name string) *Lesson {
	all := lessons(t)
	return all[slices.IndexFunc(all, func(l *Lesson) bool { return l.Name == name })]
}

func TestSweepAnswersAreComparedWithShownRuns(t *testing.T) {
	sweep.Only(t)
	for _, l := range lessons(t) {
		if testlevel.Further(t) || l.Name == "lost-update" {
			t.Run(l.Name, func(t *testing.T) { gradeAll(t, l) })
		}
	}
}

func TestPredictionsOpenTheirRunAtTheirInstant(t *testing.T) {
	testlevel.Costly(t)
	for name, at := range map[string]time.Duration{"quorum": 1200 * time.Millisecond, "split-brain": 800 * time.Millisecond, "stale-reads": 1811 * time.Millisecond} {
		first := gradeAll(t, lessonNamed(t, name))[0]
		f := first[rightOne(first)]
		if f.Shared != nil || f.AtNS == nil || time.Duration(*f.AtNS) != at {
			t.Errorf("%s: got %+v, want the lesson's run alone, at %v", name, f.Evidence, at)
		}
	}
}

func TestRulesOfQuorumAreTriedOnItsOwnKey(t *testing.T) {
	testlevel.Costly(t)
	for _, f := range gradeAll(t, lessonNamed(t, "quorum"))[2] {
		if want := "the property is violated: c1 reads an old value of x."; !f.Right && !strings.Contains(f.Text, want) || f.Shared == nil {
			t.Errorf("got %+v, want %q and a comparison", f, want)
		}
	}
}
