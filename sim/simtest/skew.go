package simtest

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/run"
	"distsim/sim"
)

// WithClockSkew returns the Config with skewed clocks on all servers and clients. Each clock runs fast or slow by up to
// driftPPM parts per million. In addition, each wall clock jumps ahead or behind by up to offset, and later jumps back.
// A zero argument turns that fault off.
//
// The limits apply to each clock, so two clocks can differ by twice as much. The first four seeds, and a third of the
// others, use this largest difference.
func (c Config) WithClockSkew(driftPPM int64, offset time.Duration) Config {
	c = c.WithClockFaults(driftPPM, offset)
	c.Faults.ClockSkew = true
	c.exactClients = false
	return c
}

// exactClocks is the line of a test whose clock faults spare a client that uses its clock; nil if there is none.
func (c resolved) exactClocks(build func(w *sim.World)) []string {
	clocks := func(k faults.Kind) bool { return k == "clock_drift" || k == "clock_offset" }
	switch {
	case !c.exactClients || c.Faults.ClockSkew || c.audience != advice.GoTest:
		return nil
	case !slices.ContainsFunc(c.Faults.Kinds, clocks) || slices.ContainsFunc(c.Faults.ClientKinds, clocks):
		return nil
	}
	use := c.clockUseOfClients(build)
	if use == "" {
		return nil
	}
	return []string{"skew of the clients' clocks, although " + use + "; WithClockFaults skews only those of the servers, so use WithClockSkew, which covers clients too"}
}

// clockUseOfClients says how a client depends on its clock in a short run without faults, or "".
func (c resolved) clockUseOfClients(build func(w *sim.World)) (use string) {
	observe := func(w *sim.World, id sim.NodeID) {
		switch {
		case !id.IsClient():
		case w.Internals().Guest(uint32(id)) != nil:
			use = id.String() + " is a program that may read its clock"
			w.Stop()
		case w.Activity(id).ClockReads > 0:
			use = id.String() + " reads its clock"
			w.Stop()
		case use == "" && len(w.Timers(id)) > 0:
			use = id.String() + " sets a timer"
		}
	}
	system := run.System{World: sim.Config{Net: c.Net, Disk: c.Disk, Date: c.Date}, Chaos: defaultPhase, Setup: c.Setup}
	system.Build = func(s *run.Setup) {
		add(build, s.World)
		for _, id := range s.World.Clients() {
			s.World.Activity(id) // begins to count
		}
		s.World.AddInvariant(sim.Observe(observe))
	}
	plan := faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}
	_, _ = system.Run(plan, run.Options{MaxRecords: 20_000, Hang: c.Hang}) // the test's own runs report what is wrong
	return use
}
