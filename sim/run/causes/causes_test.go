package causes_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/faults/planfile"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/run"
	"distsim/sim/run/causes"
	"distsim/sim/run/reduce"
)

// explained runs a plan and explains its violation of a property.
func explained(t *testing.T, text, property string, change func(*faults.Plan)) *causes.Explanation {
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
	why, err := causes.Explain(s.Subject(), r, property, causes.Options{})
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
	if len(why.Steps) != 2 || why.Steps[0].Without != causes.Needed || !why.Steps[1].Impossible {
		t.Errorf("the steps are %+v", why.Steps)
	}
	if why.Nearest == nil || !strings.Contains(why.Nearest.Text, "n2's message to n3 at 0.200s (Heartbeat) is delivered") {
		t.Errorf("the nearest run that holds has %+v", why.Nearest)
	}
	if why.NoReturn == nil || *why.NoReturn != 0 || why.Seeds != (causes.Share{Broken: 20, Of: 20}) {
		t.Errorf("no return after %v, other seeds %v", why.NoReturn, why.Seeds)
	}
}

// What does not matter is called no cause.
func TestIrrelevant(t *testing.T) {
	why := explained(t, splitBrain, "one-primary", func(p *faults.Plan) {
		p.Faults = append(p.Faults, faults.Entry{Fault: faults.Duplicate{PPM: 500_000, Scope: faults.Scope{Target: faults.On(sim.Server(1))}}, At: 1000, For: 10 * time.Millisecond})
	})
	for _, s := range why.Steps {
		if strings.Contains(s.Text, "twice") && s.Without == causes.Needed {
			t.Errorf("%+v is called needed", s)
		}
	}
	if !slices.ContainsFunc(why.Steps, func(s causes.Step) bool { return s.Without == causes.Irrelevant }) {
		t.Errorf("nothing is irrelevant among %+v", why.Steps)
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

// An explanation has at most 24 lines of 100 characters, and says the same each time.
func TestText(t *testing.T) {
	var first string
	for range 2 {
		var b bytes.Buffer
		why := explained(t, staleRead, "linearizable", nil)
		if err := why.WriteText(&b, 100); err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(b.String()) {
			if n := len([]rune(line)); n > 101 {
				t.Errorf("a line has %d characters: %s", n, line)
			}
		}
		if n := strings.Count(b.String(), "\n"); n > 24 || n < 8 {
			t.Errorf("%d lines:\n%s", n, b.String())
		}
		if first == "" {
			first = b.String()
		}
		if b.String() != first {
			t.Errorf("the second time it is\n%s\nand was\n%s", b.String(), first)
		}
	}
	if !strings.Contains(first, "  yes  ") || !strings.Contains(first, "n1 takes over as leader") {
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
	if _, err := causes.Explain(s.Subject(), r, "one-primary", causes.Options{}); err == nil {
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
		why, err := causes.Explain(subject, first, property, causes.Options{})
		if err != nil {
			t.Fatal(name, err)
		}
		for _, step := range why.Steps {
			if r := first.Trace.At(step.Record); step.Without == causes.Needed && r.Kind == sim.KindDeliver && breaks(t, subject, why.Plan, first.Trace.Identity(r), property) {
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
