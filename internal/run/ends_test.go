package run_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// echo sends itself a message for every one that it gets.
type echo struct{}

func (echo) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) { env.Send(env.ID(), next{}) }

// Time that stands still is found out, and that many events alone are no reason.
func TestStandstill(t *testing.T) {
	s := &run.System{Build: func(s *run.Setup) { s.World.AddServer(func() sim.Node { return echo{} }) }, Chaos: time.Second, MinChaos: ms}
	if r := mustRun(t, s, plan(), run.Options{}); len(r.Findings) != 1 || r.Findings[0].Property != "standstill" || r.End != 0 {
		t.Errorf("a node that talks to itself: %v at %v", r.Findings, r.End)
	}
	s.Build = func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return &counter{} })
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			for range 110_000 {
				p.Sleep(time.Microsecond)
			}
		}))
	}
	if r := mustRun(t, s, plan(), run.Options{}); len(r.Findings) != 0 || r.Events < 110_000 {
		t.Errorf("a busy client: %v after %d events", r.Findings, r.Events)
	}
}

// chaosOf is how long chaos lasted.
func chaosOf(r *run.Result) time.Duration { return time.Duration(r.Phases[0].To) }

// Chaos lasts as long as the system or a plan with operations needs it, and then all heals.
func TestPhases(t *testing.T) {
	s := counting()
	s.Progress, s.MinChaos = nil, 400*ms
	late := plan(crash(600*ms, 50*ms))
	if r := mustRun(t, s, late, run.Options{}); chaosOf(r) != 400*ms {
		t.Errorf("chaos lasts %v, want the least of the system", chaosOf(r))
	}
	late.Workload = &faults.Workload{}
	if r := mustRun(t, s, late, run.Options{}); chaosOf(r) != 650*ms {
		t.Errorf("chaos lasts %v, want the end of the plan's crash", chaosOf(r))
	}
	s.MinChaos, s.Chaos = 0, 50*ms
	if r := mustRun(t, s, plan(crash(20*ms, time.Hour)), run.Options{}); r.History.OK < 10 {
		t.Errorf("%v: the server does not come back in the quiet phase", r.History)
	}
}

// What was measured when a run stalled stands, though it runs on to look for a proof.
func TestStall(t *testing.T) {
	s := counting()
	s.World.Net.Latency = sim.Fixed(30 * ms)
	build := s.Build
	s.Build = func(setup *run.Setup) {
		build(setup)
		setup.Measures = func() []run.Measured { return []run.Measured{{Num: int64(setup.World.Now())}} }
	}
	r := mustRun(t, s, plan(), run.Options{Bound: 20 * ms})
	f := r.Findings[len(r.Findings)-1]
	if f.Verdict != checker.Stalled || r.Verdict() != checker.Violated || r.Measures[0].Num != int64(f.At) || r.End <= f.At {
		t.Errorf("%v, measured at %v, end %v; %+v", f, time.Duration(r.Measures[0].Num), r.End, r.Liveness)
	}
	s.Progress.Core = faults.AnyOf(2)
	r = mustRun(t, s, plan(), run.Options{Property: faults.ProgressProperty})
	if len(r.Findings) != 1 || r.Findings[0].Verdict != checker.Unknown || !strings.Contains(r.Findings[0].Detail, "only 1 server") {
		t.Errorf("a core of two among one server: %v", r.Findings)
	}
}

// judged is a system whose judge and check say what they are told to.
func judged(results []checker.Result, history, check error) *run.System {
	s := counting()
	build := s.Build
	s.Build = func(setup *run.Setup) {
		build(setup)
		setup.Judge = func() ([]checker.Result, error) { return results, history }
		setup.Check = func() error { return check }
	}
	return s
}

func TestJudges(t *testing.T) {
	results := []checker.Result{{Property: "sums", Verdict: checker.Violated, Detail: "first"}, {Property: "sums", Verdict: checker.Violated, Detail: "last"},
		{Property: "sums", Verdict: checker.Unknown}, {Property: "order", Verdict: checker.Violated}}
	r := mustRun(t, judged(results, nil, nil), plan(), run.Options{Property: "sums"})
	if len(r.Properties) != 1 || r.Properties[0].Finding.Detail != "first" || len(r.Findings) != 3 {
		t.Errorf("of one property: %s and %v", verdicts(r), r.Findings)
	}
	r = mustRun(t, judged(nil, errors.New("no history"), errors.New("no check")), plan(), run.Options{})
	if got, want := verdicts(r), "small violated, history violated, progress holds, check violated, "; got != want {
		t.Errorf("got %s want %s", got, want)
	}
	misused := judged(nil, nil, run.Misuse{Err: errors.New("no records")}).Trial(plan(), run.Options{})
	if err := misused.Run(); err == nil || misused.Result() != nil {
		t.Errorf("a check that cannot be asked: error %v and result %v", err, misused.Result())
	}
	s := judged(nil, nil, errors.New("no check"))
	build := s.Build
	s.Build = func(setup *run.Setup) {
		build(setup)
		setup.World.At(1, func(*sim.World) { panic("enough") })
	}
	if r := mustRun(t, s, plan(), run.Options{}); r.Findings[0].Property != "panic" || strings.Contains(verdicts(r), "check") {
		t.Errorf("after a panic the check is asked: %s", verdicts(r))
	}
}

// The history is judged only if it decides.
func TestJudgeIsNotAsked(t *testing.T) {
	for property, want := range map[string]bool{"small": false, "progress": false, "counts-up": true} {
		s, asked := counting(), false
		build := s.Build
		s.Build = func(setup *run.Setup) {
			build(setup)
			setup.Judge = func() ([]checker.Result, error) { asked = true; return nil, nil }
		}
		if mustRun(t, s, plan(), run.Options{Property: property}); asked != want {
			t.Errorf("%s: the judge is asked: %t, want %t", property, asked, want)
		}
	}
}

// The client that asks for progress does not count among those with a workload.
func TestCutShort(t *testing.T) {
	s := counting()
	build := s.Build
	s.Build = func(setup *run.Setup) {
		build(setup)
		setup.Asks = 21
	}
	if r := mustRun(t, s, plan(), run.Options{}); r.CutShort == nil || *r.CutShort != (run.CutShort{Asked: 21, Begun: 20}) {
		t.Errorf("got %+v, want 20 of 21 operations", r.CutShort)
	}
}

// What the seed drew and found no target is counted; what a plan says is listed.
func TestUnapplied(t *testing.T) {
	s := counting()
	s.Script = func(seed uint64) []faults.Entry { return []faults.Entry{crash(time.Duration(seed)*time.Hour, ms)} }
	if r := mustRun(t, s, faults.Plan{Seed: 1}, run.Options{}); r.DrawnUnapplied != 1 || len(r.Unapplied) > 0 || len(r.Plan.Faults) != 1 {
		t.Errorf("of a script: %d and %v", r.DrawnUnapplied, r.Unapplied)
	}
	p := plan()
	p.Workload = &faults.Workload{Calls: []faults.Call{faults.CallOf(history.ID{Client: 1, N: 99}, ops.Op{Kind: ops.Get, Key: "n"}, 0)}}
	p.Reseed = &faults.Reseed{After: sim.Identity{Subject: sim.OfRecord, K: 1 << 40}}
	r := mustRun(t, s, p, run.Options{})
	if len(r.Unapplied) != 2 || r.Unapplied[0].Key != "workload" || r.Unapplied[1].Key != "reseed" {
		t.Errorf("of a plan: %v, want its operation and its reseed", r.Unapplied)
	}
}

// A plan may name the client that asks for progress, and nobody after it.
func TestNodesOfAPlan(t *testing.T) {
	for client, known := range map[int]bool{1: true, 2: true, 3: false} {
		p := plan()
		id := sim.Identity{Subject: sim.OfMessage, Node: sim.Client(client), Peer: sim.Server(1), Name: "run_test.next", K: 1, Purpose: sim.ForLoss}
		p.Overrides = []faults.Override{{ID: id, Kind: sim.Chance}}
		if _, err := counting().Run(p, run.Options{}); (err == nil) != known {
			t.Errorf("c%d: error %v, want one: %t", client, err, !known)
		}
	}
	s := counting()
	s.Build = func(s *run.Setup) { s.Err = errors.New("no room") }
	if _, err := s.Run(plan(), run.Options{}); err == nil {
		t.Error("a world that does not take the plan is no error")
	}
}
