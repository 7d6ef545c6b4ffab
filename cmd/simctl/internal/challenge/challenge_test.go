package challenge

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
)

// student plays a script. Its steps are changes, moves without their times, "wait 1s", "until NODE FIELD VALUE",
// "drop NODE" and "follow", which goes to the suggested time.
type student struct {
	*testing.T
	challenge *Challenge
	branch    *whatif.Branch
	result    *run.Result
	progress  Progress
	cursor    sim.Time
	reaction  time.Duration // passes after each until
}

func begin(t *testing.T, name string, cursor time.Duration) *student {
	all := All()
	c := all[slices.IndexFunc(all, func(c *Challenge) bool { return c.Name == name })]
	b, err := whatif.Start(scenarios.All(), c.Start.Origin)
	if err != nil {
		t.Fatal(err)
	}
	s := &student{T: t, challenge: c, branch: b, cursor: sim.Time(cursor)}
	for _, change := range c.Start.Changes {
		s.change(change)
	}
	s.progress = Progress{}
	if len(s.result.Findings) > 0 {
		t.Fatalf("%s fails without a move: %v", name, s.result.Findings)
	}
	return s
}

func (s *student) change(change string) {
	next, err := s.branch.With(change)
	if err != nil {
		s.Fatal(err)
	}
	r, err := next.Run()
	if err != nil {
		s.Fatal(err)
	}
	s.branch, s.result = next, r.Result
	s.progress = s.challenge.Advance(s.progress, change, s.result)
}

func (s *student) play(script string) {
	for step := range strings.SplitSeq(script, "; ") {
		switch words := strings.Fields(step); words[0] {
		case "wait":
			d, _ := time.ParseDuration(words[1])
			s.cursor += sim.Time(d)
		case "until":
			s.cursor = s.when(words[1], words[2], words[3]) + sim.Time(s.reaction)
		case "follow":
			s.cursor = s.progress.NextNS
		case "drop":
			s.drop(words[1])
		case "set":
			s.change(step)
		default:
			s.cursor += sim.Time(time.Microsecond)
			s.change(fmt.Sprintf("%s at %v", step, s.cursor))
		}
	}
}

// drop loses the messages of a node that are in flight.
func (s *student) drop(node string) {
	trace := s.result.Trace
	for _, r := range trace.Records() {
		if r.Kind == sim.KindSend && r.Node.String() == node && r.Peer != r.Node && r.At <= s.cursor && r.Due > s.cursor {
			s.change(fmt.Sprintf("drop %s at %v", whatif.Name(trace, &r), s.cursor))
		}
	}
}

func (s *student) when(node, field, value string) sim.Time {
	matches := func(f sim.Field) bool {
		return f.Name == field && (strings.HasSuffix(f.Text, value) || fmt.Sprint(f.Int) == value)
	}
	for _, r := range s.result.Trace.Records() {
		if r.At > s.cursor && r.Node.String() == node && slices.ContainsFunc(r.Fields, matches) {
			return r.At
		}
	}
	s.Fatalf("after %q, %s of %s is never %s", s.branch.Path.Changes, field, node, value)
	return 0
}

const (
	put      = "put: {key: x, value: red}"
	transfer = "request c1 transfer: {a1: -30, a2: 30}; "
	held     = "request c1 acquire: {lock: l1}; wait 500ms; "
	contend  = "; request c2 acquire: {lock: l1}"
	written  = "split n1; wait 500ms; request c1 to n2 " + put + "; wait 500ms; "
	crashed  = "crash n1; wait 500ms; request c1 to n2 " + put + "; wait 300ms; "
	stalled  = "crash n1; wait 520ms; restart n1"
	twoLogs  = "split n1; request c1 " + put + "; until n3 raft.role leader; split n3; until n1 raft.commit 2; "
)

func TestHintsSolveEachChallenge(t *testing.T) {
	solveAll(t, 2, map[string]string{
		"split-brain":    written + "heal",
		"livelock":       stalled + "; follow; skew n2 rate 0.5; skew n3 rate 0.5",
		"blocked-commit": "request c1 to n1 transfer: {a1: -30, a2: 30}; until n2 transactions prepared; crash n1",
		"two-holders":    "skew c1 rate 0.5; " + held + "split c1" + contend,
		"figure-8": "request c1 to n1 " + put + "; until n1 raft.log.last 2; wait 6ms; drop n1; crash n1; " +
			"until n3 raft.role leader; wait 6ms; drop n3; crash n3; restart n1; until n1 raft.commit 2; drop n1; crash n1; restart n3",
	})
}

// Links contain the solutions of earlier hints.
func TestReleasedSolutionsSolveAtAnyTime(t *testing.T) {
	solveAll(t, 5, map[string]string{
		"split-brain":    "split n1,c1; until n2 role primary; request c2 " + put + "; wait 700ms; heal",
		"livelock":       stalled + "; wait 400ms; skew n2,n3 rate 0.5",
		"blocked-commit": transfer + "until n2 transactions prepared; crash n1",
		"two-holders":    "skew c1 rate 0.5; " + held + "split c1" + contend,
		"figure-8":       twoLogs + "split n1",
	})
}

// solveAll plays each solution from several starting times.
func solveAll(t *testing.T, starts int, solutions map[string]string) {
	for name, solution := range solutions {
		for i := range time.Duration(starts) {
			s := begin(t, name, (500+613*i)*time.Millisecond)
			c := s.challenge
			s.reaction = 2 * i * time.Millisecond
			s.play(solution)
			if !s.progress.Solved {
				t.Errorf("%s: not solved by %q: %s", c.Name, s.branch.Path.Changes, s.progress.Text)
			}
			s.change(c.Fix.Change)
			if len(s.result.Findings)+len(s.result.Unapplied) > 0 {
				t.Errorf("%q: found %v, not applied: %v", s.branch.Path.Changes, s.result.Findings, s.result.Unapplied)
			}
		}
	}
}

func TestNearMissesSolveNothing(t *testing.T) {
	for _, c := range []struct{ name, script, want string }{
		{"split-brain", "split n1,c1; wait 1s; heal", "reaches: two primaries. Missing: an acknowledged write; the loss"},
		{"split-brain", "split n1,c1; request c1 " + put + "; wait 1s; heal", "reaches: two primaries; an acknowledged write. Missing: the loss"},
		{"split-brain", "split n1; wait 500ms; request c1 to n2 " + put + "; until n2 keys 1; wait 12ms; drop n2; heal", "Missing: the loss"},
		{"split-brain", "split n1; wait 500ms; request c1 to n2 " + put + "; wait 2ms; crash c1; wait 1s; heal", "Missing: an acknowledged write"},
		{"split-brain", crashed + "restart n1", "no partition had cut off the heartbeats of n1"},
		{"split-brain", "split n1; wait 500ms; heal; wait 500ms; " + crashed + "restart n1", "no partition had cut off"},
		{"split-brain", crashed + "split n1; restart n1; wait 500ms; heal", "no partition had cut off"},
		{"split-brain", written + "crash n2,n3", "Remove the crashes"},
		{"split-brain", written + "crash n2; restart n2; heal", "Remove the crashes"},
		{"split-brain", "request c1 " + put + "; wait 1s; crash n1,n2", "an acknowledged write. Missing"},
		{"blocked-commit", transfer + "until n2 transactions prepared; pause n2", "n2 is paused or down does not count"},
		{"two-holders", held + "skew n1 step 1s" + contend, "monotonic clock"},
		{"two-holders", "skew c1 rate 0.5; " + held + "wait 1ms" + contend, "renews"},
		{"livelock", "crash n1,n2,n3,n4", "all servers running"},
		{"livelock", "crash n1,n2,n3; wait 1s; skew n4 rate 2", "Missing: "},
		{"livelock", "skew n2 rate 2", "Missing: "},
		{"livelock", stalled, "Now cure it"},
		{"livelock", stalled + "; skew n2 step 1s", "Now cure it"},
		{"livelock", stalled + "; wait -800ms; skew n2 rate 2", "prevents the livelock"},
		{"livelock", "crash n1; restart n1; skew n2 rate 2", "prevents the livelock"},
		{"livelock", stalled + "; set spread=150ms", "Only moves count"},
		{"blocked-commit", transfer + "crash n1", "Missing: "},
		{"blocked-commit", transfer + "wait 100ms; crash n1", "Missing: "},
		{"blocked-commit", transfer + "until n2 transactions prepared; crash n1; wait 1s; restart n1", "Missing: "},
		{"two-holders", held + "split c1" + contend, "Missing: "},
		{"two-holders", "skew c1 rate 0.96; " + held + "split c1" + contend, "Missing: "},
		{"two-holders", held + "pause c1" + contend, "with a clock"},
		{"figure-8", twoLogs + "wait 30ms; split n1", "older term's entry. Missing: the overwriting"},
	} {
		s := begin(t, c.name, time.Second)
		s.play(c.script)
		if s.progress.Solved || !strings.Contains(s.progress.Text, c.want) {
			t.Errorf("%s: %s: got %+v, want %q", c.name, c.script, s.progress, c.want)
		}
	}
}

// The corrected protocols meet the same situation, and do not merely avoid it.
func TestFixesAreExercised(t *testing.T) {
	s := begin(t, "blocked-commit", time.Second)
	s.play(transfer + "until n2 transactions prepared; crash n1")
	crashedAt := s.cursor
	s.change(s.challenge.Fix.Change)
	s.cursor = 0
	if s.when("n1", "role", "coordinator") > crashedAt || s.when("n4", "transactions", "prepared") > crashedAt {
		t.Error("n1 does not crash as the coordinator of a prepared transaction")
	}

	s = begin(t, "blocked-commit", time.Second)
	s.play(transfer + "until n2 transactions prepared; split n1")
	solved := s.progress.Solved
	s.change(s.challenge.Fix.Change)
	if !solved || len(s.result.Findings) > 0 {
		t.Errorf("with an isolated coordinator: solved is %t, and three coordinators have %v", solved, s.result.Findings)
	}
	s = begin(t, "livelock", time.Second)
	s.play(stalled)
	s.change(s.challenge.Fix.Change)
	s.cursor = 0
	if s.when("n1", "raft.role", "leader") > sim.Time(time.Second) || len(s.result.Findings) > 0 {
		t.Errorf("with random timeouts n1 does not crash as the leader, or there are findings: %v", s.result.Findings)
	}
}

func TestTwoHoldersNeedAnEarlierDriftBeyondTheBound(t *testing.T) {
	s := begin(t, "two-holders", time.Second)
	s.play("skew c1 rate 0.5; " + held + "split c1" + contend)
	r := *s.result
	at := violation(&r, s.challenge.Property).At
	for _, c := range []struct {
		ppm    int64
		at     sim.Time
		counts bool
	}{{-50_001, at - 1, true}, {50_001, 0, true}, {-50_000, 0, false}, {1000, 0, false}, {-500_000, at + 1, false}} {
		r.Plan.Faults = []faults.Entry{{Fault: faults.ClockDrift{PPM: c.ppm}, At: c.at}}
		if objection := s.challenge.objection(&r); (objection == "") != c.counts {
			t.Errorf("%+v: the objection is %q", c, objection)
		}
	}
}
