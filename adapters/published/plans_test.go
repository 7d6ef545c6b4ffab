//go:build hunt

package published

import (
	"slices"
	"testing"

	"distsim/internal/plan/planfile"
	"distsim/sim/simtest"
)

// TestServerPlans replays the plans of the set Servers. Each fails on the release with the bug, and passes on the fixed one.
func TestServerPlans(t *testing.T) {
	properties := map[string]string{
		"d-engine":            "linearizable",
		"hazelcast-ids":       "unique-ids",
		"hazelcast-reference": "linearizable",
		"patroni":             "at-least-once",
	}
	for _, name := range Names(Servers) {
		l := libraries[name]
		t.Run(name+"/bug", func(t *testing.T) {
			o := replayServer(t, l, l.Bug)
			if !slices.ContainsFunc(o.Findings, func(f simtest.Finding) bool { return f.Property == properties[name] }) {
				t.Errorf("%s must violate %s", l.Bug, properties[name])
			}
		})
		t.Run(name+"/fixed", func(t *testing.T) {
			o := replayServer(t, l, l.Fixed)
			if o.Failed() {
				t.Errorf("%s has the fix, but fails", l.Fixed)
			}
		})
	}
}

func replayServer(t *testing.T, l Library, version string) *simtest.Outcome {
	plan, err := planfile.Read("testdata/" + l.Name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	s := l.test(t, version)
	s.config.Records = true // or a failing run is repeated
	outcome := s.replay(t, plan)
	t.Log(outcome.Report())
	return outcome
}
