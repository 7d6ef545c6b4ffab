package certify_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// subject is a scenario by its name.
func subject(t *testing.T, name string) reduce.Subject {
	t.Helper()
	s, ok := scenarios.Find(scenarios.All(), name)
	if !ok {
		t.Fatalf("there is no scenario %s", name)
	}
	return s.Subject()
}

// small is a plan that reads an old value from a leader that is cut off.
func small(t *testing.T) faults.Plan {
	t.Helper()
	plan, err := planfile.Decode("test", []byte(`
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
`))
	if err != nil {
		t.Fatal(err)
	}
	plan.Expect = &faults.Expect{Near: certify.Measure(subject(t, "stale-read"), plan, "linearizable", certify.Options{})}
	if n := plan.Expect.Near; n.Of < 50 || n.Broken < 3 || n.Broken == n.Of {
		t.Fatalf("near is %+v, want some of 50 or more", n)
	}
	return plan
}

// later is a subject with a change that only shifts the timing: all messages take longer by a while.
func later(t *testing.T, by time.Duration) reduce.Subject {
	t.Helper()
	s, _ := scenarios.Find(scenarios.All(), "stale-read")
	return reduce.Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
		system, params, err := s.System(p.Params)
		if err != nil {
			return nil, err
		}
		p.Params = params
		system.World.Net.Latency = system.World.Net.Latency.Plus(by)
		return system.Run(p, o)
	}}
}

// The same code still has the bug; reads by the log have not; and a change of the timing alone moves it.
func TestCheck(t *testing.T) {
	plan := small(t)
	for name, c := range map[string]struct {
		subject reduce.Subject
		want    certify.Verdict
	}{
		"the same code": {subject(t, "stale-read"), certify.There},
		"the fix":       {subject(t, "stale-read-index"), certify.Fixed},
		"later":         {later(t, 5*time.Millisecond), certify.Moved},
	} {
		got, err := certify.Check(c.subject, plan, "linearizable", certify.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got.Verdict != c.want {
			t.Errorf("%s: got %+v, want %s", name, got, c.want)
		}
	}
}

// Nothing can be said about a plan without neighbours that failed.
func TestUnmeasured(t *testing.T) {
	testlevel.Costly(t)
	plan := small(t)
	plan.Expect = nil
	got, err := certify.Check(subject(t, "stale-read-index"), plan, "linearizable", certify.Options{})
	if err != nil || got.Verdict != certify.Moved || got.After.Broken != 0 {
		t.Errorf("got %+v, %v", got, err)
	}
}
