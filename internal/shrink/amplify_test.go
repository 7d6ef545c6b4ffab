package shrink_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/shrink"
	"distsim/sim"
)

// searchCostly shrinks the faults of a system whose runs cost as much as those of etcd.
func searchCostly(t *testing.T, list []faults.Entry, fails func([]faults.Entry) bool) []faults.Entry {
	t.Helper()
	found, err := shrink.Search(faults.Plan{Version: faults.Version, Seed: 1, Faults: list}, shrink.System{Run: func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
		return shrink.Seen{At: sim.Time(time.Minute), Records: 5000, Took: 500_000, Costly: true}, fails(p.Faults)
	}}, shrink.SearchOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return found.Plan.Faults
}

func everySecond(n int, f faults.Fault, lasts time.Duration) (list []faults.Entry) {
	for i := range n {
		list = append(list, faults.Entry{Fault: f, At: sim.Time(time.Duration(i+1) * time.Second), For: lasts})
	}
	return list
}

func TestFaultsThatContinueEachOtherBecomeOne(t *testing.T) {
	got := searchCostly(t, everySecond(7, faults.Pause{Target: faults.On(sim.Server(1))}, time.Second), func(list []faults.Entry) bool {
		var paused time.Duration
		for _, e := range list {
			paused += e.For
		}
		return paused >= 7*time.Second
	})
	if len(got) != 1 {
		t.Errorf("got %v, want one pause", got)
	}
}

// The race needs either the exact timing of the first plan, or a crash and a line that is always stalled.
func TestFaultsThatOnlySetTheTimingOfARaceAreRemoved(t *testing.T) {
	n1 := faults.On(sim.Server(1))
	stall := faults.Stall{Target: n1, By: time.Millisecond}
	for i := range 12 {
		stall.Lines = append(stall.Lines, fmt.Sprint("store.go:", i+1))
	}
	first := append([]faults.Entry{{Fault: stall}}, everySecond(7, faults.Crash{Target: n1}, time.Millisecond)...)
	got := searchCostly(t, first, func(list []faults.Entry) bool {
		return fmt.Sprint(list) == fmt.Sprint(first) || len(list) > 1 && slices.ContainsFunc(list, func(e faults.Entry) bool {
			f, ok := e.Fault.(faults.Stall)
			return ok && f.Always && slices.Contains(f.Lines, "store.go:5")
		})
	})
	if len(got) != 2 || len(got[0].Fault.(faults.Stall).Lines) != 1 {
		t.Errorf("got %v, want a stall at one line and a crash", got)
	}
}

// The race needs one of a thousand lines to be stalled alone, which the search finds only if the system names it, and a
// crash of n1 at about its time. As under MinDowntime, a plan with a shorter crash does not count.
func TestASuspectedLineIsStalledAloneWithItsCrash(t *testing.T) {
	testlevel.Costly(t)
	n1, at := faults.On(sim.Server(1)), sim.Time(120*time.Millisecond)
	stall := faults.Stall{Target: n1, By: time.Millisecond}
	for i := range 1000 {
		stall.Lines = append(stall.Lines, fmt.Sprintf("kv.Put+%d at example.com/kv/store.go:%[1]d", i+1))
	}
	first := append([]faults.Entry{
		{Fault: stall},
		{Fault: faults.Crash{Target: n1}, At: at - 1, For: time.Second},
		{Fault: faults.Crash{Target: faults.On(sim.Server(2))}, At: at, For: time.Second},
	}, everySecond(5, faults.Pause{Target: n1}, time.Millisecond)...)
	races := func(list []faults.Entry) bool {
		if len(list) != 2 {
			return false
		}
		f, _ := list[0].Fault.(faults.Stall)
		return f.Always && slices.Equal(f.Lines, stall.Lines[499:500]) && list[1].Fault.String() == first[1].Fault.String() &&
			list[1].For == time.Second && at <= list[1].At && list[1].At <= at+at/10
	}
	system := shrink.System{Run: func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
		return shrink.Seen{At: sim.Time(time.Minute), Records: 5000, Took: 500_000, Costly: true}, races(p.Faults) || fmt.Sprint(p.Faults) == fmt.Sprint(first)
	}}
	for suspect, want := range map[string]int{"store.go:500": 2, "store.go:50": len(first)} {
		system.Races = func(faults.Plan, shrink.Seen) (all []shrink.Race) {
			for _, line := range []string{"gone.go:1", "store.go:7", suspect} {
				all = append(all, shrink.Race{Line: line, Node: sim.Server(1), Crash: at})
			}
			return all
		}
		found, err := shrink.Search(faults.Plan{Version: faults.Version, Seed: 1, Faults: first}, system, shrink.SearchOptions{})
		if err != nil || len(found.Plan.Faults) != want {
			t.Errorf("with the suspect %s, %d faults are left, want %d; %v", suspect, len(found.Plan.Faults), want, err)
		}
	}
}
