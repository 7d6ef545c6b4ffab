//go:build hunt

package published

import (
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/internal/plan/planfile"
	"distsim/sim/simtest"
)

// TestDefects replays the plans of defects/, and one in which Patroni loses commits, on the current releases.
// Each must fail, and pass without its last fault.
func TestDefects(t *testing.T) {
	noLostJobs := lostAfter(4*time.Minute, service.AtLeastOnce)
	for _, d := range []struct {
		name, library, property string
		judge                   simtest.Judge // nil for that of the hunts
	}{
		{"d-engine-forgets-term", "d-engine", "linearizable", nil},
		{"dramatiq-acks-failed-retry", "dramatiq", "at-least-once", noLostJobs},
		{"dramatiq-consumer-dies", "dramatiq", "at-least-once", noLostJobs},
		{"dramatiq-forgets-delayed", "dramatiq", "at-least-once", noLostJobs},
		{"patroni-paused-primary", "patroni", "at-least-once", nil},
		{"river-starts-without-producer", "river", "audit", nil},
		{"rueidis-outlives-its-key", "rueidis", "one-holder", service.OneHolder(500 * time.Millisecond)},
		{"rueidis-waits-for-good", "rueidis", "deadlock", nil},
		{"taskq-close-drops-reserved", "taskq", "at-least-once", noLostJobs},
	} {
		t.Run(d.name, func(t *testing.T) {
			plan, err := planfile.Read("testdata/" + d.name + ".yaml")
			if err != nil {
				t.Fatal(err)
			}
			l := libraries[d.library]
			s := l.test(t, l.Current)
			if d.judge != nil {
				s.config.Judge = d.judge
			}
			o := s.replay(t, plan)
			t.Log(o.Report())
			if !o.Failed() || o.Findings[0].Property != d.property {
				t.Fatalf("the plan must violate %s", d.property)
			}
			plan.Faults = plan.Faults[:len(plan.Faults)-1]
			control := s.replay(t, plan)
			if control.Failed() {
				t.Errorf("the plan must pass without its last fault, but:\n%s", control.Report())
			}
		})
	}
}
