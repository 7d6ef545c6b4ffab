package certify_test

import (
	"reflect"
	"sync/atomic"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

func TestOnlyAFaultThatAChangeLeavesIdleIsAnObjection(t *testing.T) {
	plan, buggy := small(t), subject(t, "stale-read")
	plan.Faults = append(plan.Faults, faults.Entry{Fault: faults.Filter{Type: "raft.Snapshot"}, At: sim.Time(800 * time.Millisecond), For: time.Millisecond})
	r, err := buggy.Run(plan, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	plan.Expect.Verdict = "violated"
	for want, idle := range map[certify.Verdict][]string{certify.Moved: nil, certify.Fixed: certify.MeasureIdle(buggy, plan, r)} {
		plan.Expect.Idle = idle
		text, err := planfile.Encode(plan)
		if err != nil {
			t.Fatal(err)
		}
		saved, err := planfile.Decode("saved", text)
		if err != nil {
			t.Fatal(err)
		}
		got, err := certify.Check(subject(t, "stale-read-index"), saved, "linearizable", certify.Options{})
		if err != nil || got.Verdict != want || len(got.Idle)+len(idle) != 1 {
			t.Errorf("if %q were idle with the bug: got %+v, %v; want %s", idle, got, err, want)
		}
	}
}

func TestACheckIsTheSameOnAnyNumberOfProcessors(t *testing.T) {
	plan := small(t)
	for name, s := range map[string]reduce.Subject{"the fix": subject(t, "stale-read-index"), "later": later(t, 5*time.Millisecond)} {
		var runs atomic.Int64
		counted := reduce.Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
			runs.Add(1)
			return s.Run(p, o)
		}}
		alone, err := certify.Check(counted, plan, "linearizable", certify.Options{})
		needed := runs.Swap(0)
		together, errTogether := certify.Check(counted, plan, "linearizable", certify.Options{Width: 4})
		if err != nil || errTogether != nil || !reflect.DeepEqual(alone, together) {
			t.Errorf("%s: got %+v, %v on four; but %+v, %v on one", name, together, errTogether, alone, err)
		}
		if extra := runs.Load() - needed; extra <= 0 || extra > 24 {
			t.Errorf("%s: %d runs beside the %d needed ones; want a few that have run ahead", name, extra, needed)
		}
	}
}
