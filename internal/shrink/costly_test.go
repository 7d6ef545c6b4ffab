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

// dear is what a run of a cluster of JVMs costs: a quarter of the budget of go test.
const dear, testBudget = 5_000_000, 20_000_000

// cluster saves its configuration a while after each pause of n1. The while depends on all earlier faults, and so
// does the node that saves. It fails if that node crashes within a microsecond.
type cluster struct{ runs int }

func (c *cluster) saves(p faults.Plan) (all []shrink.Occasion) {
	for i, e := range p.Faults {
		if e.Fault.String() == pauseOf(1).String() {
			at := e.At + sim.Time(time.Duration(i+1)*time.Millisecond)
			all = append(all, shrink.Occasion{At: at - 1, Node: sim.Server(1 + i%3), What: "sync log"})
			all = append(all, shrink.Occasion{At: at, Node: sim.Server(1 + i%3), What: "sync config"})
		}
	}
	return all
}

func (c *cluster) system() shrink.System {
	return shrink.System{
		Run: func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
			c.runs++
			seen := shrink.Seen{At: sim.Time(time.Minute), Records: 5000, Took: dear, Costly: true, Final: true}
			return seen, slices.ContainsFunc(c.saves(p), func(o shrink.Occasion) bool {
				return o.What == "sync config" && slices.ContainsFunc(p.Faults, func(e faults.Entry) bool { return tears(e, o) })
			})
		},
		Occasions: func(p faults.Plan, _ uint64) ([]shrink.Occasion, uint64) {
			c.runs++
			return c.saves(p), dear
		},
	}
}

func tears(e faults.Entry, o shrink.Occasion) bool {
	return e.Fault.String() == faults.Crash{Target: faults.On(o.Node)}.String() && o.At <= e.At && e.At <= o.At+sim.Time(time.Microsecond)
}

func pauseOf(server int) faults.Fault { return faults.Pause{Target: faults.On(sim.Server(server))} }

func planOf(list []faults.Entry) faults.Plan {
	return faults.Plan{Version: faults.Version, Seed: 1, Faults: list}
}

// tornSave has 30 pauses, and a crash during the save that follows the twentieth.
func tornSave(c *cluster) faults.Plan {
	p := planOf(everySecond(30, pauseOf(1), time.Millisecond))
	save := c.saves(p)[2*20-1]
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(save.Node)}, At: save.At + 1, For: time.Millisecond}
	p.Faults = slices.Insert(p.Faults, 20, crash)
	return p
}

func TestLastNeededFaultIsAimedAtAnEarlierOccasion(t *testing.T) {
	c := &cluster{}
	found, err := shrink.Search(tornSave(c), c.system(), shrink.SearchOptions{Budget: testBudget})
	if err != nil || len(found.Plan.Faults) > 4 || c.runs > 60 {
		t.Errorf("%d runs leave %v, want at most 60 runs and 4 faults; %v", c.runs, found.Plan.Faults, err)
	}
	blind := c.system()
	blind.Occasions = nil
	found, err = shrink.Search(tornSave(c), blind, shrink.SearchOptions{Budget: testBudget})
	if err != nil || len(found.Plan.Faults) <= 4 || len(found.Plan.Faults) > 21 {
		t.Errorf("without occasions %d faults are left, want many but none after the crash; %v", len(found.Plan.Faults), err)
	}
}

func TestBudgetPaysForSixtyCostlyRuns(t *testing.T) {
	testlevel.Costly(t)
	brittle := planOf(everySecond(100, pauseOf(1), time.Millisecond))
	for _, c := range []struct {
		budget, took uint64
		least, most  int
	}{
		{testBudget, dear, 50, 60},
		{6 * testBudget, 10 * dear, 50, 60},
		{testBudget / 4, dear, 12, 16},
		{testBudget, 100_000, 170, 200},
	} {
		found, err := shrink.Search(brittle, shrink.System{Run: func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
			return shrink.Seen{At: sim.Time(time.Hour), Records: 5000, Took: c.took, Costly: true}, fmt.Sprint(p.Faults) == fmt.Sprint(brittle.Faults)
		}}, shrink.SearchOptions{Budget: c.budget})
		if err != nil || found.Runs < c.least || found.Runs > c.most || !found.CutShort {
			t.Errorf("%+v: %d runs, cut short: %t; %v", c, found.Runs, found.CutShort, err)
		}
	}
}

// With fewer than ten faults, this system's first impression is wrong.
func TestTrustedFailureIsConfirmedOnce(t *testing.T) {
	for _, wrongBelow := range []int{0, 10} {
		whole := 0
		found, err := shrink.Search(planOf(everySecond(40, pauseOf(1), time.Millisecond)), shrink.System{Run: func(p faults.Plan, ask shrink.Ask) (shrink.Seen, bool) {
			seen := shrink.Seen{At: sim.Time(time.Hour), Records: 5000, Took: dear, Costly: true, Final: true}
			if ask.Quick {
				return seen, len(p.Faults) > 0
			}
			whole++
			return seen, len(p.Faults) >= max(wrongBelow, 1)
		}}, shrink.SearchOptions{})
		left := len(found.Plan.Faults)
		if err != nil || left < wrongBelow || left == 40 || wrongBelow == 0 && (left != 1 || whole > 3) || wrongBelow > 0 && found.Least {
			t.Errorf("wrong below %d: %d faults are left after %d whole runs, least: %t; %v", wrongBelow, left, whole, found.Least, err)
		}
	}
}

func TestIdleFaultsGoAtOnce(t *testing.T) {
	all := everySecond(100, pauseOf(1), time.Millisecond)
	needed := []faults.Entry{all[10], all[50], all[90]}
	found, err := shrink.Search(planOf(all), shrink.System{Run: func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
		seen, has := shrink.Seen{At: sim.Time(time.Hour), Records: 5000, Took: dear, Costly: true, Final: true}, 0
		for _, e := range p.Faults {
			if slices.ContainsFunc(needed, func(x faults.Entry) bool { return x.String() == e.String() }) {
				has++
			} else {
				seen.Idle = append(seen.Idle, e.String())
			}
		}
		return seen, has == len(needed)
	}}, shrink.SearchOptions{Budget: testBudget / 2})
	if err != nil || fmt.Sprint(found.Plan.Faults) != fmt.Sprint(needed) {
		t.Errorf("got %v, want %v; %v", found.Plan.Faults, needed, err)
	}
}

// The checker blames what happens at 10.5 s, but only because of a fault that follows.
func TestANeededFaultAfterTheFailureStays(t *testing.T) {
	all := everySecond(24, pauseOf(1), time.Millisecond)
	needed := []faults.Entry{all[9], all[12]}
	found, err := shrink.Search(planOf(all), shrink.System{Run: func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
		seen := shrink.Seen{At: all[9].At + sim.Time(time.Second/2), Records: 5000, Took: dear, Costly: true, Final: true}
		lacks := func(e faults.Entry) bool {
			return !slices.ContainsFunc(p.Faults, func(x faults.Entry) bool { return x.String() == e.String() })
		}
		return seen, !slices.ContainsFunc(needed, lacks)
	}}, shrink.SearchOptions{Budget: testBudget})
	if err != nil || len(found.Plan.Faults) > 4 {
		t.Errorf("got %v, want little more than %v; %v", found.Plan.Faults, needed, err)
	}
}

// endingSystem fails a second after a pause of n2: under seed 1 only if that follows the other faults, and under every
// fourth other seed at any time.
func endingSystem(took uint64, first faults.Plan) shrink.System {
	return shrink.System{Run: func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
		seen := shrink.Seen{Took: took, Costly: true, Final: true}
		i := slices.IndexFunc(p.Faults, func(e faults.Entry) bool { return e.Fault.String() == pauseOf(2).String() })
		if i < 0 {
			return seen, false
		}
		seen.At = p.Faults[i].At + sim.Time(time.Second)
		seen.Records = uint64(seen.At / sim.Time(time.Millisecond))
		return seen, p.Seed%4 == 0 || fmt.Sprint(p.Faults) == fmt.Sprint(first.Faults)
	}}
}

func TestTheEndOfAFailureIsTriedAtTheStart(t *testing.T) {
	first := planOf(append(everySecond(2, pauseOf(1), time.Millisecond), faults.Entry{Fault: pauseOf(2), At: sim.Time(time.Minute), For: time.Second}))
	for took, want := range map[uint64]int{100_000: 1, dear: 3} {
		found, err := shrink.Search(first, endingSystem(took, first), shrink.SearchOptions{Budget: testBudget})
		if err != nil || len(found.Plan.Faults) != want || want == 1 && found.Plan.Faults[0].At != 0 {
			t.Errorf("runs that cost %d leave %v, want %d faults; %v", took, found.Plan.Faults, want, err)
		}
	}
}

func TestNoCostlyRunClosesATinyGap(t *testing.T) {
	const second = sim.Time(time.Second)
	first := planOf([]faults.Entry{{Fault: pauseOf(1), At: second}, {Fault: pauseOf(2), At: second + sim.Time(time.Microsecond)}})
	_, err := shrink.Search(first, shrink.System{Run: func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
		same := fmt.Sprint(p.Faults) == fmt.Sprint(first.Faults)
		if !same && len(p.Faults) == 2 && p.Faults[0].At == second && p.Faults[1].At > second {
			t.Errorf("it tries %v", p.Faults)
		}
		return shrink.Seen{At: 2 * second, Records: 5000, Took: 100_000, Costly: true}, same
	}}, shrink.SearchOptions{Budget: testBudget})
	if err != nil {
		t.Fatal(err)
	}
}

func TestCrashesAtOneInstantBecomeOneFault(t *testing.T) {
	plan := faults.Plan{Version: faults.Version, Seed: 1, Calm: true}
	for n := 1; n <= 3; n++ {
		plan.Faults = append(plan.Faults, faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(n))}, At: sim.Time(time.Second), For: time.Millisecond})
	}
	plan.Faults[1].Fault = faults.Crash{Target: faults.On(sim.Server(2)), Model: sim.LoseAll}
	allCrash := func(p faults.Plan, _ shrink.Ask) (shrink.Seen, bool) {
		down := map[sim.NodeID]bool{}
		for _, e := range p.Faults {
			crash, _ := e.Fault.(faults.Crash)
			for _, id := range crash.Target.Known() {
				down[id] = true
			}
		}
		return shrink.Seen{At: sim.Time(time.Minute), Records: 5000, Took: 10_000, Costly: true, Final: true}, len(down) == 3
	}
	found, err := shrink.Search(plan, shrink.System{Run: allCrash}, shrink.SearchOptions{Budget: testBudget})
	if err != nil || len(found.Plan.Faults) != 1 {
		t.Errorf("got %v, want one crash of three nodes; %v", found.Plan.Faults, err)
	}
}
