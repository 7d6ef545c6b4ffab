//go:build linux && (amd64 || arm64)

package withguests

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/reporttest"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// impatient stores v1 to v12, one every 100 ms, and repeats a request that has taken long.
var impatient = guest.Func(func() {
	for i := 1; i <= 12; i++ {
		time.Sleep(100 * time.Millisecond)
		start, line := time.Now(), fmt.Sprint("put v", i)
		guest.Do(line, func() (tries int, err error) {
			if _, err = request("n1", line); time.Since(start) < 200*time.Millisecond {
				return 1, err
			}
			_, err = request("n1", line)
			return 2, err
		})
	}
})

func TestErrorOfACheckLeadsToItsLogLines(t *testing.T) {
	cfg := simtest.Config{Net: config().Net, Records: true, Check: func(w *sim.World) error {
		for _, op := range w.History() {
			if op.Output == 2 {
				return errors.New(strings.TrimPrefix(op.Call(), "put ") + " is stored twice")
			}
		}
		return nil
	}}
	build := func(w *sim.World) {
		w.AddServer(server.Node("well"))
		w.AddClient(impatient.Node())
	}
	failed := replay(t, cfg, build, faults.Entry{At: sim.Time(50 * time.Millisecond), For: 400 * time.Millisecond, Fault: faults.Pause{Target: faults.On(sim.Server(1))}})
	check(t, failed.Report(), "n1 logs: storing v1 (on put v1 from c1")

	f, err := reporttest.Analyze(replaying(cfg, build), failed.Plan, analysis.Options{Property: "check", Explain: true, Rank: true, Budget: analysis.Budget{Later: 200_000}})
	if err != nil {
		t.Fatal(err)
	}
	if got := f.Why.Size.Operations; got != 12 {
		t.Errorf("got %d operations, want all 12, although shrinking may not end their client", got)
	}
	var text strings.Builder
	if err := f.Why.WriteText(&text, 1000); err != nil {
		t.Fatal(err)
	}
	events, unusual, _ := strings.Cut(text.String(), "Unusual steps")
	if strings.Count(events, "n1 logs: storing v1 (on put v1 from c1; the reply arrives: v1)") != 2 {
		t.Errorf("want both log lines of v1 in:\n%s", events)
	}
	check(t, events, "n1 is paused", "c1 put v1 = 2", "!v10", "!storing v12")
	check(t, unusual, "n1 logs: storing v1\n   it repeats the line at ", "none of ")
}

// replaying is a test as an analysis runs it.
func replaying(cfg simtest.Config, build func(*sim.World)) reduce.Subject {
	cfg.Records = true
	return reduce.Subject{Run: func(plan faults.Plan, _ run.Options) (*run.Result, error) {
		o, err := simtest.Replay(cfg, plan, build)
		if err != nil {
			return nil, err
		}
		return o.Result, nil
	}}
}

// explain analyzes a failed run as it is, with no reruns but those that test its faults.
func explain(t *testing.T, cfg simtest.Config, build func(*sim.World), failed *simtest.Outcome) (*counterfactual.Explanation, string) {
	t.Helper()
	f, err := reporttest.Analyze(replaying(cfg, build), failed.Plan, analysis.Options{Property: failed.Findings[0].Property, Explain: true, Budget: analysis.Budget{Later: 1}})
	if err != nil {
		t.Fatal(err)
	}
	return f.Why, f.Why.Outline(1000)
}

func TestOutlineShowsOnlyTheNeededFault(t *testing.T) {
	const pauses = 24
	n1, ms := faults.On(sim.Server(1)), sim.Time(time.Millisecond)
	var plan []faults.Entry
	for i := range sim.Time(pauses) {
		plan = append(plan, faults.Entry{At: (210 + 3*i) * ms, For: time.Millisecond, Fault: faults.Pause{Target: n1}})
	}
	plan = append(plan,
		faults.Entry{At: 350 * ms, For: 10 * time.Millisecond, Fault: faults.Crash{Target: n1, Model: sim.LoseAll}},
		faults.Entry{At: 590 * ms, For: time.Millisecond, Fault: faults.Pause{Target: n1}})
	cfg, build := config(), pair("well", "first")
	why, text := explain(t, cfg, build, replay(t, cfg, build, plan...))
	if why.Size.Faults != pauses+1 || why.IdleFaults != 1 {
		t.Errorf("got %+v and %d idle faults, want %d pauses, a crash and 1", why.Size, why.IdleFaults, pauses)
	}
	check(t, text, "n1 crashes (for 10ms)", "!is paused", "the fault (!) is enough", "and without it",
		`n1 replied before its write to "value" was synced, and crashes`)
}

func TestALossIsShownAlthoughEitherOfTwoCrashesWouldDo(t *testing.T) {
	crash := faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.LoseAll}
	cfg, build := config(), pair("well", "first")
	_, text := explain(t, cfg, build, replay(t, cfg, build,
		faults.Entry{At: sim.Time(330 * time.Millisecond), For: 10 * time.Millisecond, Fault: crash},
		faults.Entry{At: sim.Time(350 * time.Millisecond), For: 10 * time.Millisecond, Fault: crash}))
	if strings.Count(text, "n1 crashes") != 1 || !strings.Contains(text, "the crash erased") {
		t.Errorf("want one of the two crashes, and what the first has erased:\n%s", text)
	}
}

func TestUntestedFaultsOfGuestsAreMarkedOrCounted(t *testing.T) {
	const pauses = 24
	plan := []faults.Entry{{At: sim.Time(350 * time.Millisecond), For: 10 * time.Millisecond, Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.LoseAll}}}
	for i := range sim.Time(pauses) {
		plan = append(plan, faults.Entry{At: (i + 1) * sim.Time(2*time.Millisecond), For: time.Millisecond, Fault: faults.Pause{Target: faults.On(sim.Server(1))}})
	}
	cfg, build := config(), pair("well", "first")
	failed := replay(t, cfg, build, plan...)
	stopped := analysis.Budget{Stop: func() string { return "it is late" }}
	f, err := reporttest.Analyze(replaying(cfg, build), failed.Plan, analysis.Options{Property: failed.Findings[0].Property, Explain: true, Budget: stopped})
	if err != nil {
		t.Fatal(err)
	}
	check(t, f.Why.Tested, "Not tested")
	marked := slices.DeleteFunc(f.Why.Steps, func(s counterfactual.Step) bool { return !s.Fault })
	if len(marked) == 0 || f.Why.MoreFaults == 0 || len(marked)+f.Why.MoreFaults != len(plan) {
		t.Errorf("got %d steps that are faults and %d more faults, want %d in all", len(marked), f.Why.MoreFaults, len(plan))
	}
}

func TestFaultWithoutWhichTheRunFailsInAnotherWay(t *testing.T) {
	long := "n1 has never restarted" + strings.Repeat(", not once", 20) + " in this run"
	cfg, build := config(), pair("well", "first")
	cfg.Check = func(w *sim.World) error {
		if w.Incarnation(sim.Server(1)) == 1 {
			return errors.New(long)
		}
		return nil
	}
	crash := faults.Entry{At: sim.Time(350 * time.Millisecond), For: 10 * time.Millisecond, Fault: faults.Crash{Target: faults.On(sim.Server(1))}}
	why, text := explain(t, cfg, build, replay(t, cfg, build, crash))
	if !slices.ContainsFunc(why.Steps, func(s counterfactual.Step) bool { return s.Fault && s.Instead == "check" }) {
		t.Errorf("want a crash without which the run violates check: %+v", why.Steps)
	}
	check(t, text, "without it this does not happen")

	_, text = explain(t, cfg, build, replay(t, cfg, build))
	if _, events, _ := strings.Cut(text, "\n"); strings.Count(events, "has never restarted") != 1 || !strings.Contains(events, long) {
		t.Errorf("want the violation once and whole in:\n%s", text)
	}
}
