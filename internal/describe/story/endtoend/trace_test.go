// These tests use packages that import story. Next to its internal tests, they would make go test compile those a second time.

package story_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
	"distsim/sim"
)

func TestMain(m *testing.M) { sweep.Main(m) }

// Every time, node, partition side and message in a summary, an explanation and the data of an
// HTML report is checked against the trace.
func TestSweepOutputMatchesTrace(t *testing.T) {
	for _, s := range testlevel.Cases(t, testlevel.Size(2, 10), scenarios.All()) {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			from, to := sweep.Seeds(t, 1, 10)
			for seed := from; seed <= to; seed++ {
				checkRun(t, s.Subject(), faults.Plan{Version: faults.Version, Seed: uint64(seed)}, sweep.On())
			}
		})
	}
	for _, strict := range []bool{false, true} {
		t.Run(fmt.Sprint("register,strict=", strict), func(t *testing.T) {
			t.Parallel()
			from, to := sweep.Seeds(t, testlevel.Size(3, 25), 500)
			for seed := uint64(from); seed <= uint64(to); seed++ {
				checkRun(t, reduce.Subject{Run: register(5, 2, strict).Run}, faults.Plan{Version: faults.Version, Seed: seed, Faults: randomFaults(seed)}, true)
			}
		})
	}
}

// checkRun checks the report of a run, which holds its summaries. With explain it also checks the
// explanation and the report of its shrunk counterexample.
func checkRun(t *testing.T, s reduce.Subject, plan faults.Plan, explain bool) {
	t.Helper()
	const budget = 150_000 // records
	r := recorded(t, s, plan)
	o := newOracle(r)
	o.report(reportOf(t, r))
	problems := o.errors
	if property := reduce.Broken(r, nil); explain && property != "" {
		small, err := reduce.Reduce(s, r, property, reduce.Options{Budget: budget / 10})
		if err != nil {
			t.Fatal(err)
		}
		r = recorded(t, s, small.Plan)
		o = newOracle(r)
		o.report(reportOf(t, r))
		o.summary(explanation(t, s, r, property, budget))
		problems = append(problems, o.errors...)
	}
	if len(problems) > 0 {
		t.Errorf("seed %d:\n%s", plan.Seed, strings.Join(problems[:min(3, len(problems))], "\n"))
	}
}

func recorded(t *testing.T, s reduce.Subject, plan faults.Plan) *run.Result {
	t.Helper()
	r, err := s.Run(plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func explanation(t *testing.T, s reduce.Subject, r *run.Result, property string, budget uint64) *summary {
	t.Helper()
	why, err := counterfactual.Explain(s, r, property, counterfactual.Options{Budget: budget})
	if err != nil {
		t.Fatal(err)
	}
	return viaJSON[*summary](why)
}

var n1, n2, n3, n4, n5 = sim.Server(1), sim.Server(2), sim.Server(3), sim.Server(4), sim.Server(5)

func during(d time.Duration, f faults.Fault) faults.Plan {
	return faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{{Fault: f, For: d}}}
}

func partition(groups ...[]sim.NodeID) faults.Fault { return faults.Partition{Groups: groups} }

// output is all that is said about a run.
type output struct {
	report *report
	story  *summary // of the report: the partition, the write, the stale read
	why    *summary
}

func replace(text *string, old, new string) { *text = strings.Replace(*text, old, new, 1) }

var untruths = map[string]func(x output){
	"a step at another time":       func(x output) { x.story.Steps[1].AtNS++ },
	"another client":               func(x output) { replace(&x.story.Steps[1].Text, "c1", "c2") },
	"another answer":               func(x output) { replace(&x.story.Steps[2].Text, "= 0", "= 1") },
	"another server answers":       func(x output) { replace(&x.story.Steps[2].Note, "via n2", "via n3") },
	"a role that the server lacks": func(x output) { replace(&x.story.Steps[2].Note, "via n2", "via n2, the tail") },
	"a client on a side, in text":  func(x output) { replace(&x.story.Steps[0].Note, "n1 |", "n1 c1 |") },
	"a server reaches both sides":  func(x output) { replace(&x.story.Steps[0].Note, "c1 reaches", "n3 reaches") },
	"another duration":             func(x output) { replace(&x.story.Steps[0].Note, "for ", "for 1") },
	"another number of groups":     func(x output) { replace(&x.story.Steps[0].Text, "in two", "into 3 groups") },
	"a stale read as a lost write": func(x output) { x.story.Headline = "An acknowledged write to it is lost" },
	"a client on a side, in a map": func(x output) {
		m := x.story.Steps[2].Map
		m.Sides[0], m.Neither = append(m.Sides[0], "c1"), nil
	},
	"a node drawn as down":          func(x output) { x.story.Steps[0].Map.Nodes[0].State = "down" },
	"an arrow from another node":    func(x output) { x.story.Steps[2].Map.Arrow.From = "n1" },
	"a partition that is not drawn": func(x output) { x.report.Walls = nil },
	"a partition drawn too short":   func(x output) { x.report.Walls[0].To = x.report.Walls[0].From + 1 },
	"a fault with another end":      func(x output) { x.report.Faults[0].To-- },
	"a record at another time":      func(x output) { x.report.rows[7].micros++ },
	"a message that was not sent":   func(x output) { replace(&x.why.Nearest.Text, "[1 0]", "[0 1]") },
	"a message at another time":     func(x output) { x.why.Nearest.AtNS++ },
	"a step on another node":        func(x output) { x.why.Steps[len(x.why.Steps)-1].Node = "n3" },
	"a fault ends before it begins": func(x output) {
		x.why.Nearest = &nearest{Text: "the partition that began at 0.000s ends 3ms earlier"}
	},
}

func TestOracleRejectsMutants(t *testing.T) {
	s := reduce.Subject{Run: register(3, 1, false).Run}
	r := recorded(t, s, during(250*time.Millisecond, partition([]sim.NodeID{n1}, []sim.NodeID{n2, n3})))
	why := explanation(t, s, r, "linearizable", 0)
	problems := func(mutate func(output)) []string {
		x := output{report: reportOf(t, r), why: viaJSON[*summary](why)}
		x.story = &x.report.Stories[0]
		mutate(x)
		o := newOracle(r)
		o.report(x.report)
		o.summary(x.why)
		return o.errors
	}
	if found := problems(func(output) {}); len(found) > 0 {
		t.Fatalf("the true output is rejected: %v", found)
	}
	for name, mutate := range untruths {
		if len(problems(mutate)) == 0 {
			t.Errorf("not detected: %s", name)
		}
	}
}

func TestPartitionShapes(t *testing.T) {
	type nodes = []sim.NodeID
	for _, c := range []struct {
		fault         faults.Fault
		text, network string
	}{
		{partition(nodes{n1}, nodes{n2, n3, n4, n5}), "The network splits in two (n1 | n2 n3 n4 n5; c1 reaches both sides, for 1s)", "{[[n1] [n2 n3 n4 n5]] [c1] []}"},
		{partition(nodes{n1}, nodes{n2}), "n1 and n2 cannot reach each other (for 1s)", "{[[n1] [n2]] [n3 n4 n5 c1] []}"},
		{partition(nodes{n1}, nodes{n2, n3}, nodes{n4, n5, sim.Client(1)}), "The network splits into 3 groups (n1 | n2 n3 | n4 n5 c1, for 1s)", "{[[n1] [n2 n3] [n4 n5 c1]] [] []}"},
		{partition(nodes{n1}, nodes{n2, n3}), "A partial partition separates two groups (n1 | n2 n3; n4, n5 and c1 reach both sides, for 1s)", "{[[n1] [n2 n3]] [n4 n5 c1] []}"},
		{faults.Bridge{Target: faults.On(n3)}, "Only n3 reaches both halves of the servers (n1 n2 | n4 n5; c1 reaches both sides, for 1s)", "{[[n1 n2] [n4 n5]] [n3 c1] []}"},
		{faults.PartitionOneWay{Scope: faults.Scope{Target: faults.On(n1), Way: faults.Out, Peers: nodes{n2}}},
			"n1 cannot send to n2 (one-way partition, for 1s)", "{[[n1 n2 n3 n4 n5 c1]] [] [{n1 n2 true}]}"},
		{faults.MajoritiesRing{Order: nodes{n1, n3, n2, n4}},
			"A ring partition gives each member a different majority (cuts n1-n2 n3-n4, for 1s)", "{[[n1 n2 n3 n4 n5 c1]] [] [{n1 n2 false} {n3 n4 false}]}"},
	} {
		r := recorded(t, reduce.Subject{Run: register(5, 1, false).Run}, during(time.Second, c.fault))
		steps := viaJSON[[]summary](r.Stories())[0].Steps
		i := slices.IndexFunc(steps, func(x step) bool { return r.Trace.At(x.Record).Kind == sim.KindFault })
		if i < 0 {
			t.Errorf("%v is no step of %+v", c.fault, steps)
			continue
		}
		if text, network := steps[i].Text+" ("+steps[i].Note+")", fmt.Sprint(steps[i].Map.network); text != c.text || network != c.network {
			t.Errorf("%v:\ngot  %s %s\nwant %s %s", c.fault, text, network, c.text, c.network)
		}
	}
}
