package run

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/transcript/phrase"
)

// Started counts the runs whose clients and faults waited for the service.
type Started struct {
	Runs     int   `json:"runs"`
	LatestNS int64 `json:"latest_ns"` // of the times at which they began
}

func (s *Started) plus(other *Started) *Started {
	if s == nil || other == nil {
		return cmp.Or(s, other)
	}
	return &Started{s.Runs + other.Runs, max(s.LatestNS, other.LatestNS)}
}

// lines say nothing of a service that answers at once.
func (s *Started) lines(runs int) []string {
	if s == nil || sim.Time(s.LatestNS) <= startGrain {
		return nil
	}
	latest := phrase.Seconds(sim.Time(s.LatestNS))
	switch {
	case runs == 1:
		return []string{"clients and faults waited for the service until " + latest}
	case s.Runs == runs:
		return []string{"clients and faults waited for the service, until " + latest + " at the latest"}
	}
	return []string{fmt.Sprintf("clients and faults waited for the service in %d of %d runs, until %s at the latest", s.Runs, runs, latest)}
}

// coverStart enters the setup phase. Without one and without faults, it warns of clients that have begun too early.
func (t *Trial) coverStart(c *Coverage, h []history.Op) {
	if t.plan.Start != 0 {
		if len(t.result.Phases) > 0 && t.result.Phases[0].Name != "setup" {
			c.Started = &Started{1, int64(t.plan.Start)}
		}
		return
	}
	if t.drawn || len(t.installed.Resolved()) > 0 || len(guests.Of(t.world)) == 0 {
		return
	}
	first := slices.IndexFunc(h, func(op history.Op) bool { return op.Outcome == history.OK })
	if first > 1 && 4*first >= len(h) {
		c.warn(Counted{fmt.Sprintf("%d of %d operations failed before the service first answered at %v; with listed faults the clients wait only for Config.Setup",
			first, len(h), h[first].ReturnedAt.Round(time.Millisecond)), 1})
	}
}
