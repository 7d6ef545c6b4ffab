package counterfactual_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
	"distsim/sim"
)

// explained runs a plan and explains its violation of a property.
func explained(t *testing.T, text, property string, change func(*faults.Plan)) *counterfactual.Explanation {
	t.Helper()
	plan, err := planfile.Decode("test", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if change != nil {
		change(&plan)
	}
	s, ok := scenarios.Find(scenarios.All(), plan.Scenario)
	if !ok {
		t.Fatalf("there is no scenario %s", plan.Scenario)
	}
	r, err := s.Subject().Run(plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	why, err := counterfactual.Explain(s.Subject(), r, property, counterfactual.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return why
}

const splitBrain = `
version: 1
scenario: split-brain
params: {nodes: 3, clients: 2}
seed: 1
calm: true
faults:
  - partition: {groups: [[n1, n2, c1, c2], [n3]]}
    at: 0s
    for: 300ms
workload: []
`

// Of a split brain the partition is the cause, one heartbeat would have prevented it, and it was
// certain from the start.
func TestSplitBrain(t *testing.T) {
	why := explained(t, splitBrain, "one-primary", nil)
	if len(why.Steps) != 2 || why.Steps[0].Without != counterfactual.Needed || !why.Steps[1].Impossible {
		t.Errorf("the steps are %+v", why.Steps)
	}
	if why.Nearest == nil || !strings.Contains(why.Nearest.Text, "n2's message to n3 at 0.200s (Heartbeat) is delivered") {
		t.Errorf("the nearest run that holds has %+v", why.Nearest)
	}
	if why.NoReturn == nil || *why.NoReturn != 0 || why.Seeds != (counterfactual.Share{Broken: 20, Of: 20}) {
		t.Errorf("no return after %v, other seeds %v", why.NoReturn, why.Seeds)
	}
}

func TestATextNeedsOnlyTheRerunsOfItsFaults(t *testing.T) {
	full := explained(t, splitBrain, "one-primary", nil)
	s, _ := scenarios.Find(scenarios.All(), "split-brain")
	r, err := s.Subject().Run(full.Plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	quick, err := counterfactual.Explain(s.Subject(), r, "one-primary", counterfactual.Options{TextOnly: true})
	if err != nil {
		t.Fatal(err)
	}
	if quick.Runs != 2 || quick.Outline(0) != full.Outline(0) {
		t.Errorf("got %d reruns and\n%s\nwant one without the fault, its records, and\n%s", quick.Runs, quick.Outline(0), full.Outline(0))
	}
	wantAll(t, quick.Outline(0), "! 1   0.000s  The network splits", "Tested: the fault (!) is enough, and without it this does not happen.")
	wantAll(t, quick.Account.Section("Steps", 0), "Steps (25 steps, 1 fault):", "peers[0].alive true→false")
}

func TestFaultThatDoesNotMatterIsLeftOut(t *testing.T) {
	why := explained(t, splitBrain, "one-primary", func(p *faults.Plan) {
		p.Faults = append(p.Faults, faults.Entry{Fault: faults.Duplicate{PPM: 500_000, Scope: faults.Scope{Target: faults.On(sim.Server(1))}}, At: 1000, For: 10 * time.Millisecond})
	})
	if text := textOf(t, why); why.Size.Faults != 2 || why.MoreFaults != 0 || strings.Contains(text, "twice") || !strings.Contains(text, "splits") {
		t.Errorf("of %d faults, want only the partition:\n%s", why.Size.Faults, text)
	}
}

// Either of two equal partitions is enough, so the outline names one.
func TestOfFaultsThatReplaceEachOtherOneIsTold(t *testing.T) {
	why := explained(t, splitBrain, "one-primary", func(p *faults.Plan) { p.Faults = append(p.Faults, p.Faults[0]) })
	if text := textOf(t, why); strings.Count(text, "splits") != 1 || !strings.Contains(text, "the fault (!) is enough") {
		t.Errorf("want one partition that is enough:\n%s", text)
	}
}

const tombstone = `
version: 1
scenario: kv-tombstone
params: {nodes: 3, clients: 3, keys: 40, ops: 150}
seed: 4
calm: true
faults:
  - isolate: {target: n1}
    at: 622.48764ms
    for: 3s
workload:
  - {op: c3#3, put: {key: k29}, at: 0s}
  - {op: c3#33, delete: {key: k29}, at: 2.629510239s}
`

// The cause is a timer, which cannot be left out, and a message that would be sent again.
func TestStepsThatCannotBeTestedAreTold(t *testing.T) {
	testlevel.Costly(t)
	text := textOf(t, explained(t, tombstone, "no-resurrection", nil))
	wantAll(t, text, "(on timer tickDue", "{exchange k29=")
	if n := strings.Count(text, "\n"); n > 15 {
		t.Errorf("%d lines:\n%s", n, text)
	}
}

// An outline has at most 15 rows and fits 120 columns, however large its run is.
func TestSweepLineLimit(t *testing.T) {
	sweep.Only(t)
	for _, s := range scenarios.All() {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			values, err := s.Resolve(nil)
			if err != nil {
				t.Fatal(err)
			}
			fails := slices.ContainsFunc(s.Declare(values).Properties, func(p scenarios.Declared) bool {
				return p.Promise == scenarios.AlwaysFails || p.Promise == scenarios.SometimesFails
			})
			seeds, checked := testlevel.Pick(t, 1, 1, 3), false
			for seed := 1; seed <= seeds || fails && !checked; seed++ {
				if seed > 60 {
					t.Fatal("none of 60 seeds has the declared violation")
				}
				r, err := s.Subject().Run(faults.Plan{Version: faults.Version, Seed: uint64(seed)}, run.Options{Records: true})
				if err != nil {
					t.Fatal(err)
				}
				property := reduce.Broken(r, nil)
				if property == "" {
					continue
				}
				checked = true
				why, err := counterfactual.Explain(s.Subject(), r, property, counterfactual.Options{Budget: 100_000})
				if err != nil {
					t.Fatal(err)
				}
				wide := func(line string) bool { return utf8.RuneCountInString(line) > 120 }
				if text := why.Outline(0); len(why.Steps) > 15 || slices.ContainsFunc(strings.Split(text, "\n"), wide) {
					t.Errorf("seed %d: more than 15 rows or 120 columns:\n%s", seed, text)
				}
			}
		})
	}
}

const staleRead = `
version: 1
scenario: stale-read
params: {nodes: 5, clients: 4, keys: 4, ops: 400}
seed: 1
calm: true
faults:
  - isolate: {target: leader, was: n1}
    at: 0s
    for: 260ms
  - isolate: {target: leader, was: n2}
    at: 470ms
    for: 720ms
workload:
  - {op: c4#58, put: {key: k1}, at: 770ms}
  - {op: c1#62, get: {key: k1}, at: 820ms}
`

// An explanation is wrapped to the width, and says the same each time.
func TestText(t *testing.T) {
	var first string
	for range 2 {
		var b bytes.Buffer
		why := explained(t, staleRead, "linearizable", nil)
		why.Account.Rows = nil // as for a long run
		if err := why.WriteText(&b, 100); err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(b.String()) {
			if n := len([]rune(line)); n > 101 {
				t.Errorf("a line has %d characters: %s", n, line)
			}
		}
		if n := strings.Count(b.String(), "\n"); n > 32 || n < 8 {
			t.Errorf("%d lines:\n%s", n, b.String())
		}
		if first == "" {
			first = b.String()
		}
		if b.String() != first {
			t.Errorf("the second time it is\n%s\nand was\n%s", b.String(), first)
		}
	}
	if !strings.Contains(first, "the 2 faults (!) are enough") || !strings.Contains(first, "n1 takes over as leader") {
		t.Errorf("got\n%s", first)
	}
}

// A run that violates nothing cannot be explained.
func TestNothingToExplain(t *testing.T) {
	s, _ := scenarios.Find(scenarios.All(), "split-brain-quorum")
	r, err := s.Subject().Run(faults.Plan{Version: 1, Seed: 1}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := counterfactual.Explain(s.Subject(), r, "one-primary", counterfactual.Options{}); err == nil {
		t.Error("no error")
	}
}

// Where a step is called needed, the promise is kept without it, also if no fault of the scenario loses
// messages: the plan that shows it lies outside the model then.
func TestNeededIsTrue(t *testing.T) {
	for _, name := range []string{"twopc-blocking", "redlock-clock"} {
		s, _ := scenarios.Find(scenarios.All(), name)
		subject := s.Subject()
		found, err := subject.Run(faults.Plan{Version: 1, Seed: 2}, run.Options{})
		if err != nil {
			t.Fatal(err)
		}
		property := reduce.Broken(found, nil)
		small, err := reduce.Reduce(subject, found, property, reduce.Options{Budget: 500_000})
		if err != nil {
			t.Fatal(name, err)
		}
		first, err := subject.Run(small.Plan, run.Options{Records: true})
		if err != nil {
			t.Fatal(err)
		}
		why, err := counterfactual.Explain(subject, first, property, counterfactual.Options{})
		if err != nil {
			t.Fatal(name, err)
		}
		for _, step := range why.Steps {
			if r := first.Trace.At(step.Record); step.Without == counterfactual.Needed && r.Kind == sim.KindDeliver && breaks(t, subject, why.Plan, first.Trace.Identity(r), property) {
				t.Errorf("%s: %q is called needed, and the promise is broken without it", name, step.Text)
			}
		}
	}
}

// breaks reports whether a plan breaks a promise although a message is lost.
func breaks(t *testing.T, s reduce.Subject, plan faults.Plan, message sim.Identity, property string) bool {
	t.Helper()
	message.Purpose = sim.ForLoss
	plan = plan.Clone()
	plan.Overrides = append(plan.Overrides, faults.Override{ID: message, Kind: sim.Chance, Value: 1})
	r, err := s.Run(plan, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return slices.ContainsFunc(r.Findings, func(f run.Finding) bool { return f.Property == property })
}
