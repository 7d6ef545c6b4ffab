package run

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// Started counts the runs whose clients and faults waited for the service.
type Started struct {
	Runs     int   `json:"runs"`
	LatestNS int64 `json:"latest_ns"` // of the times at which it was ready

	// Aged counts the runs whose servers then went on for a while without clients and faults.
	Aged     int   `json:"aged,omitempty"`
	OldestNS int64 `json:"oldest_ns,omitempty"` // the longest such time
}

func (s *Started) plus(other *Started) *Started {
	if s == nil || other == nil {
		return cmp.Or(s, other)
	}
	return &Started{s.Runs + other.Runs, max(s.LatestNS, other.LatestNS), s.Aged + other.Aged, max(s.OldestNS, other.OldestNS)}
}

func (s *Started) lines(runs int) []string {
	if s == nil {
		return nil
	}
	lines := s.waited(runs)
	switch oldest := time.Duration(s.OldestNS); {
	case s.Aged == 0:
	case runs == 1:
		lines = append(lines, fmt.Sprintf("the servers were first left idle for %v on purpose, to reach their timers", oldest))
	default:
		lines = append(lines, fmt.Sprintf("in %d of %d runs the servers were first left idle for up to %v, to reach their timers", s.Aged, runs, oldest))
	}
	return lines
}

// waited says nothing of a service that answers at once.
func (s *Started) waited(runs int) []string {
	if sim.Time(s.LatestNS) <= startGrain {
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

// startedAt describes one run. An age that does not fit into its start is left from before an edit of the plan.
func startedAt(start sim.Time, age time.Duration) *Started {
	if age == 0 || sim.Time(age) > start {
		return &Started{Runs: 1, LatestNS: int64(start)}
	}
	return &Started{Runs: 1, LatestNS: int64(start) - int64(age), Aged: 1, OldestNS: int64(age)}
}

// coverStart enters the setup phase. Without one and without faults, it notes clients that have begun too early.
func (t *attempt) coverStart(c *Coverage, h []history.Op) {
	if t.plan.Start != 0 {
		if seed := t.settings.BootSeed; seed != 0 {
			c.SharedBoots, c.BootSeeds = 1, []uint64{seed}
		}
		if len(t.result.Phases) > 0 && t.result.Phases[0].Name != "setup" {
			c.Started = startedAt(t.plan.Start, t.settings.Age)
		}
		return
	}
	if t.drawn || len(t.installed.Resolved()) > 0 || !t.world.Internals().Takes().Processes { // only those need time to start
		return
	}
	first := slices.IndexFunc(h, func(op history.Op) bool { return op.Outcome == history.OK })
	if first > 1 && 4*first >= len(h) {
		c.Doubts.Add(doubt.New(doubt.Note, advice.ListedFaultsWait.For(c.Audience), "%d of %d operations failed before the service first answered at %v",
			first, len(h), h[first].ReturnedAt.Round(time.Millisecond)))
	}
}
