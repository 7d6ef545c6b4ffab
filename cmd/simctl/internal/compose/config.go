package compose

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/checker/recorded"
	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/sim/simtest"
)

// The limits of the faults that simtest.Standard lacks.
const (
	clockDriftPPM  = 10_000
	clockOffset    = 2 * time.Second
	corruptPPM     = 10_000
	bytesPerSecond = 100_000
)

// configOf is simtest.Standard with the keys of x-sim.
func configOf(p *project.Project) (simtest.Config, error) {
	cfg := simtest.Standard()
	cfg.Quiet = p.Recovery
	cfg.Date = p.Date
	cfg.FileSystem = p.FileSystem
	cfg.Accept, cfg.FailOnExceptions = p.Accept, p.FailOnExceptions
	if p.CrashClients {
		cfg = cfg.WithClientCrashes()
	}
	refused := setFaults(&cfg.Faults, p.Faults)
	if p.ClockSkew != nil {
		cfg = cfg.WithClockSkew(cfg.Faults.DriftPPM, *p.ClockSkew)
	}
	if p.Check == "" {
		return cfg, refused
	}
	judge, err := recorded.Checker(p.Check)
	if err != nil {
		return cfg, errors.Join(refused, &project.Refusal{Key: "x-sim.check", Why: err.Error()})
	}
	cfg.Judge = judge
	return cfg, refused
}

// setFaults replaces the kinds of a model, unless the list is nil. A kind with a minus sign is left out; a list that
// has no others leaves it out of the default ones.
func setFaults(m *faults.Model, listed []faults.Kind) error {
	if listed == nil {
		return nil
	}
	var kinds []faults.Kind
	onlyLeavesOut := len(listed) > 0 && !slices.ContainsFunc(listed, func(k faults.Kind) bool { return k[0] != '-' })
	if onlyLeavesOut || slices.Contains(listed, project.DefaultFaults) {
		kinds = m.Kinds
	}
	for _, k := range listed {
		if k != project.DefaultFaults && !slices.Contains(kinds, k) {
			kinds = append(kinds, k)
		}
	}
	kinds = slices.DeleteFunc(kinds, func(k faults.Kind) bool { return k[0] == '-' || slices.Contains(listed, "-"+k) })
	m.Kinds = kinds
	if len(m.ClientKinds) > 0 && !m.Allows("crash") {
		return &project.Refusal{Key: "x-sim.crash_clients", Why: "it needs crash among x-sim.faults"}
	}
	for _, k := range kinds {
		switch k {
		case "clock_drift":
			m.DriftPPM = clockDriftPPM
		case "clock_offset":
			m.Offset = clockOffset
		case "clock_step":
			m.Step = clockOffset
		case "clock_slew":
			m.Step, m.SlewPPM = clockOffset, clockDriftPPM
		case "corrupt":
			m.CorruptPPM = corruptPPM
		case "bandwidth":
			m.Bandwidth = bytesPerSecond
		case "filter", "upgrade":
			return &project.Refusal{Key: "x-sim.faults", Why: string(k) + " needs settings that a Compose file does not have; leave it out"}
		}
	}
	return nil
}

// remainingKinds has a note for each kind that is left out while others stay that act like it. A Go test's Without removes those too.
func remainingKinds(listed []faults.Kind, cfg simtest.Config) (notes []string) {
	for _, entry := range listed {
		kind, leftOut := strings.CutPrefix(string(entry), "-")
		if _, exists := faults.OfKind(faults.Kind(kind)); !leftOut || !exists {
			continue
		}
		without := cfg.Without(faults.Kind(kind))
		var related []string
		for _, k := range cfg.Faults.Kinds {
			if !without.Faults.Allows(k) {
				related = append(related, string(k))
			}
		}
		if related != nil {
			notes = append(notes, fmt.Sprintf("x-sim.faults leaves out %s, but not %s; to leave that out too, add -%s",
				kind, strings.Join(related, " or "), strings.Join(related, ", -")))
		}
	}
	return notes
}
