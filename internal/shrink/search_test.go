package shrink

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// toy is a system without a run: it fails if n2 is down for 4ms and c1 asks three times. It says how it
// takes each question.
type toy struct {
	hasty bool // a first impression is of any plan with a crash
	late  bool // nothing is seen at first sight
	moody int  // fails each so many times whatever the plan is
	runs  int
}

func (y *toy) run(p faults.Plan, ask Ask) (Seen, bool) {
	y.runs++
	down, asked := false, 5
	for _, e := range p.Faults {
		crash, ok := e.Fault.(faults.Crash)
		down = down || ok && reflect.DeepEqual(crash.Target, faults.On(sim.Server(2))) && e.For >= 4*time.Millisecond
	}
	for _, q := range p.Quotas {
		if q.Client == 1 {
			asked = min(asked, q.Ops)
		}
	}
	records := uint64(20 + 100*len(p.Faults) + 10*asked)
	fails := down && asked >= 3 || ask.Quick && y.hasty && len(p.Faults) > 0 || y.moody > 0 && y.runs%y.moody == 0
	fails = fails && !(ask.Quick && y.late)
	return Seen{At: sim.Time(time.Second), Records: records, Asked: []faults.Quota{{Client: 1, Ops: asked}}, Took: records}, fails
}

// crowded is a plan with 30 crashes, ten of each server.
func crowded() faults.Plan {
	p := faults.Plan{Version: 1, Scenario: "toy", Seed: 1}
	for i := range 30 {
		p.Faults = append(p.Faults, faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(i%3 + 1))}, At: sim.Time(i) * sim.Time(10*time.Millisecond), For: 32 * time.Millisecond})
	}
	return p
}

func TestSearchFindsTheSmallest(t *testing.T) {
	for _, y := range []*toy{{}, {hasty: true}, {late: true}} {
		best := Size{Records: 1 << 60}
		found, err := Search(crowded(), System{Run: y.run}, SearchOptions{Better: func(p faults.Plan, s Seen, _ int) {
			f := Found{Plan: p, Seen: s}
			if f.Size().Records > best.Records {
				t.Errorf("%v after %v", f.Size(), best)
			}
			best = f.Size()
		}})
		if want := (Size{Faults: 1, Operations: 3, Records: 150}); err != nil || found.Size() != want || best != want || !found.Least || !found.Plan.Calm {
			t.Errorf("hasty: %v, late: %v: got %v, %v, calm: %v, least: %v; want %v", y.hasty, y.late, found.Size(), err, found.Plan.Calm, found.Least, want)
		}
		if _, fails := (&toy{}).run(found.Plan, Ask{}); !fails || found.Plan.Faults[0].For != 4*time.Millisecond {
			t.Errorf("the plan does not fail as it stands, or its fault is longer than it must be: %+v", found.Plan)
		}
	}
}

// The same plan gives the same result: of a system whose runs are a function of their plans, that is.
func TestSearchRepeats(t *testing.T) {
	search := func(y *toy) string {
		found, err := Search(crowded(), System{Run: y.run}, SearchOptions{Budget: 20_000})
		return fmt.Sprintf("%+v %v", found, err)
	}
	if a, b := search(&toy{}), search(&toy{}); a != b {
		t.Errorf("two searches differ:\n%s\n%s", a, b)
	}
	if a, b := search(&toy{}), searchAtOnce(&toy{}, 5); a != b {
		t.Errorf("with five plans at once the result is another one:\n%s\n%s", a, b)
	}
	if a, b := search(&toy{}), search(&toy{moody: 2}); a == b {
		t.Error("a system with moods gives the same result: this test would notice nothing")
	}
}

// searchAtOnce runs so many plans at a time.
func searchAtOnce(y *toy, width int) string {
	together := func(plans []faults.Plan, ask Ask) (answers []Answer) {
		for _, p := range plans {
			seen, fails := y.run(p, ask)
			answers = append(answers, Answer{seen, fails})
		}
		return answers
	}
	found, err := Search(crowded(), System{Run: y.run, Together: together}, SearchOptions{Budget: 20_000, Width: width})
	return fmt.Sprintf("%+v %v", found, err)
}

// Under its own seed this failure needs every fault, and no seed near that one fails at all.
func TestSearchLeapsFromABrittleFailure(t *testing.T) {
	brittle := func(p faults.Plan, _ Ask) (Seen, bool) {
		records := uint64(100 * len(p.Faults))
		fails := p.Seed == 1 && len(p.Faults) == 30 || p.Seed > 1000 && p.Seed%10 == 0 && len(p.Faults) > 0
		return Seen{At: sim.Time(time.Second), Records: records, Took: 10 * records}, fails
	}
	found, err := Search(crowded(), System{Run: brittle}, SearchOptions{})
	if err != nil || len(found.Plan.Faults) != 1 || !found.Least {
		t.Errorf("got %v, %v, least: %v; want one fault", found.Size(), err, found.Least)
	}
}

func TestSearchEndsEarly(t *testing.T) {
	for name, o := range map[string]SearchOptions{"budget": {Budget: 5000}, "stop": {Stop: func() bool { return true }}} {
		y := &toy{}
		found, err := Search(crowded(), System{Run: y.run}, o)
		if _, fails := (&toy{}).run(found.Plan, Ask{}); err != nil || found.Least || !fails || found.Runs != y.runs ||
			!found.CutShort || found.Stopped != (o.Stop != nil) {
			t.Errorf("%s: %v, least: %v, fails: %v, %d runs of %d; want a plan that fails, and no claim", name, err, found.Least, fails, found.Runs, y.runs)
		}
	}
}

func TestSearchRefuses(t *testing.T) {
	holds := crowded()
	holds.Faults = holds.Faults[:1]
	if _, err := Search(holds, System{Run: (&toy{}).run}, SearchOptions{}); !errors.Is(err, ErrHolds) {
		t.Errorf("of a plan that holds: %v", err)
	}
	if _, err := Search(faults.Plan{}, System{Run: (&toy{}).run}, SearchOptions{}); !errors.Is(err, ErrDrawn) {
		t.Errorf("of a plan with drawn faults: %v", err)
	}
}

// A plan for fewer machines names those that are left.
func TestFit(t *testing.T) {
	p := crowded()
	p.Faults = p.Faults[1:3]
	p.Quotas = []faults.Quota{{Client: 1, Ops: 2}, {Client: 3, Ops: 1}}
	got := Fit(p, 2, 2)
	want := p.Clone()
	want.Faults[1].Fault = faults.Crash{Target: faults.On(sim.Server(1))}
	want.Quotas = want.Quotas[:1]
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

func TestFitRenamesTheChosenServer(t *testing.T) {
	p := faults.Plan{Workload: &faults.Workload{Calls: []faults.Call{{Via: sim.Server(5)}, {}}}}
	got := Fit(p, 3, 1).Workload.Calls
	if !strings.HasSuffix(got[0].String(), " via n2") || got[1].Via != 0 {
		t.Errorf("got %v, want the first via n2, and the second via any server", got)
	}
}

// Excerpts of this run never fail, so the other passes get most of the budget.
func TestFruitlessPassYieldsItsBudget(t *testing.T) {
	const budget = 1_000_000
	onExcerpts := uint64(0)
	system := System{Run: func(p faults.Plan, ask Ask) (Seen, bool) {
		if ask.Excerpt != nil {
			onExcerpts += 500
			return Seen{Took: 500}, false
		}
		return Seen{At: sim.Time(time.Second), Records: 500, Took: 500, Costly: true, Scenes: 30}, p.Faults == nil || len(p.Faults) == 30
	}}
	_, err := Search(crowded(), system, SearchOptions{Budget: budget})
	if err != nil || onExcerpts == 0 || onExcerpts > budget/4 {
		t.Errorf("got %v after %d records of excerpts, want at most a quarter of the budget", err, onExcerpts)
	}
}
