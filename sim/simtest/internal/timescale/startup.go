package timescale

import (
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

const (
	latestStart = sim.Time(5 * time.Minute) // that is tried for a service which listens and does not answer
	promptReply = 100 * time.Millisecond    // a first reply that takes longer has waited for the service
)

// runWhenReady runs a system without faults, with clients that start when its servers listen. If no operation succeeds,
// it tries later starts. It also returns when the service first answered. cost is that of the latest run.
func runWhenReady(system *run.System, test Test, opt run.Options, cost *Cost) (*run.Result, *run.Startup, error) {
	if test.Scripted {
		r, err := system.Run(noFaults(), opt)
		return r, nil, err
	}
	startup := &run.Startup{}
	build := system.Build
	system.Build = func(s *run.Setup) {
		build(s)
		startup.Servers = nil
		s.World.AddInvariant(sim.Observe(func(w *sim.World, id sim.NodeID) { noteListener(startup, w, id) }))
	}
	seed := faults.Plan{Version: faults.Version, Seed: controlSeed} // the system has no faults to generate
	first, err := system.Run(seed, opt)
	if err != nil {
		return nil, nil, err
	}
	if probeIsRunning(first) {
		system.Chaos = time.Duration(latestStart)
		if first, err = system.Run(seed, opt); err != nil {
			return nil, nil, err
		}
	}
	system.Model, system.Recovery.Learning = faults.Model{}, nil // a service that needs a later start gets a baseline of its own
	listeners, latest := startup.Servers, latestStart
	if !test.AllowNoSuccess && !first.Verdict().Broken() && sameError(first.Operations) { // one run tells whether waiting helps
		latest = min(latestStart, max(sim.Time(cost.idleTime(max(cost.Run/2, leastIdleWork))), 2*first.End))
		seed.Start = latest
		if r, err := system.Run(seed, opt); err != nil || firstSuccess(r.Operations) == nil {
			return first, &run.Startup{Servers: listeners}, err
		}
	}
	for r := first; ; {
		if success := firstSuccess(r.Operations); success != nil {
			return r, &run.Startup{Servers: listeners, Least: answeredAt(r, success, r != first)}, nil
		}
		if test.AllowNoSuccess || r.Coverage.Operations == 0 || r.Verdict() == checker.Violated || r.Limited || r.Plan.Start >= latest {
			return first, &run.Startup{Servers: listeners}, nil
		}
		seed.Start = min(max(r.End, 4*r.Plan.Start, sim.Time(time.Second)), latest)
		if r, err = system.Run(seed, opt); err != nil {
			return nil, nil, err
		}
	}
}

// probeIsRunning reports whether the only operation of a run is a probe that it has cut short. That may wait for a scheduler.
func probeIsRunning(r *run.Result) bool {
	workload := slices.DeleteFunc(slices.Clone(r.Operations), func(op history.Op) bool { return op.Setup })
	return !r.Limited && len(workload) == 1 && workload[0].Input == guests.ProbeRun{} && workload[0].ReturnedAt == 0
}

// noteListener lists a server that listens, or a job that completes, before the clients have booted.
func noteListener(startup *run.Startup, w *sim.World, id sim.NodeID) {
	if !id.IsServer() || !w.Internals().State().Holding || slices.Contains(startup.Servers, id) {
		return
	}
	p, up := w.Node(id).(guests.Process)
	if m := w.Internals().Guest(uint32(id)); up && p.Listens() || m != nil && m.Completed {
		startup.Servers = append(startup.Servers, id)
	}
}

// answeredAt is the time of the first success if the service was not ready before: an operation had failed, or had to wait.
// Otherwise it is the start of a run that needed a later one, or else 0.
func answeredAt(r *run.Result, success *history.Op, later bool) sim.Time {
	failedBefore := slices.ContainsFunc(r.Operations, func(op history.Op) bool {
		return !op.Setup && op.Outcome != history.OK && op.Invoked < success.Invoked
	})
	waited := success.ReturnedAt-success.InvokedAt > promptReply && success.Input != guests.ProbeRun{} // a probe takes its time
	switch {
	case failedBefore || waited:
		return min(sim.Time(success.ReturnedAt.Round(time.Millisecond)), r.Plan.Start+latestStart)
	case later:
		return r.Plan.Start
	}
	return 0
}

var numbers = lazyregexp.New(`\w*\d[\w.:-]*`)

// sameError reports whether all operations of the workload have ended with one error, apart from its numbers.
func sameError(h []history.Op) bool {
	var errors []string
	for _, op := range h {
		if !op.Setup {
			errors = append(errors, numbers.ReplaceAllString(op.Note, "0"))
		}
	}
	return len(slices.Compact(errors)) == 1 && errors[0] != "" && firstSuccess(h) == nil
}
