package simtest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/plan/faultkind"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/simtest/internal/timescale"
)

// mostFaults bounds the faults of a generated plan: many enough to meet each
// other, few enough to be shrunk within a second.
const mostFaults = 12

// Plans is a rapid generator of plans: a seed, and faults within cfg.Faults for a world with the given
// number of servers and cfg.Faults.Clients clients. The faults are of every kind that the model
// allows, target nodes by name or by role, and start at any time within cfg.Chaos or at the model's
// moments.
//
//	rapid.Check(t, func(t *rapid.T) {
//		plan := simtest.Plans(cfg, 3).Draw(t, "plan")
//		outcome, err := simtest.Replay(cfg, plan, build)
//		if err != nil || outcome.Failed() {
//			t.Fatalf("%v %v", outcome, err)
//		}
//	})
//
// Such lists find fewer bugs than the seeds of [Check] and [CheckWith], which also save failing plans. Every plan is within the model. Shrinking
// prefers fewer faults, then shorter, milder and earlier ones that target a node by name, then a small
// seed. Faults are generated independently, so removing one does not change the others. Plans panics
// if the model allows a kind that it cannot generate, or if there are too few servers for any fault.
// It sees no protocol, so for cfg.Adapt it assumes timeouts of 100ms.
// It sees no guests either, so it generates no stalls, and without a FileSystem no crashes with the model keep-sectors.
func Plans(cfg Config, servers int) *rapid.Generator[faults.Plan] {
	return plansOf(cfg.withoutGuests().complete(), servers)
}

// withoutGuests leaves out the faults that only guests have.
func (c Config) withoutGuests() Config {
	if c.FileSystem == "" {
		c.Faults.CrashModels = guests.WithoutModel(c.Faults.CrashModels, sim.KeepSectors)
	}
	return c.Without("stall", "kill_child").withoutSockets()
}

// withoutSockets leaves out the faults that only guests with sockets have.
func (c Config) withoutSockets() Config {
	return c.Without(faultkind.In[faults.Kind](faultkind.NeedsSockets)...)
}

func plansOf(cfg resolved, servers int) *rapid.Generator[faults.Plan] {
	var params []faults.Param
	if cfg.Adapt {
		cfg, params = cfg.scaled(timescale.Default), timescale.Default.List()
	}
	model := cfg.Faults
	if err := firstError(model.CheckKinds(), model.CheckWorld(servers)); err != nil {
		panic(fmt.Sprintf("simtest: %v", cfg.inFaults(err)))
	}
	model.Servers = servers
	entries := rapid.SliceOfN(entry(cfg.Config, servers), 0, mostFaults)
	return rapid.Custom(func(t *rapid.T) faults.Plan {
		plan := faults.Plan{Version: faults.Version, Params: params, Faults: []faults.Entry{}}
		if len(model.Kinds) > 0 {
			plan.Faults = model.Fit(entries.Draw(t, "faults"))
		}
		slices.SortStableFunc(plan.Faults, func(a, b faults.Entry) int { return cmp.Compare(a.At, b.At) })
		for i := range plan.Faults {
			plan.Faults[i].At += cfg.start
		}
		plan.Semantics, plan.Start = cfg.semantics, cfg.start
		if cfg.FileSystem != "" || cfg.Net.FIFO || model.MinDowntime > 0 {
			plan.Semantics = faults.Semantics
		}
		plan.Seed = uint64(rapid.Uint32().Draw(t, "seed")) // last: the faults shrink in the run that they broke
		return plan
	})
}

// entry generates one fault: the planner asks and rapid answers.
func entry(cfg Config, servers int) *rapid.Generator[faults.Entry] {
	return rapid.Custom(func(t *rapid.T) faults.Entry {
		answer := func(what string, n int64) int64 { return below(n).Draw(t, what) }
		return faults.DrawBy(answer, cfg.Faults, servers, cfg.Chaos)
	})
}

// below generates one of 0 … n−1. Rapid prefers small integers: of a run of ten
// seconds most faults would strike in the first tenth of one. All that it draws
// evenly is the significand of a float, so large choices are made there.
func below(n int64) *rapid.Generator[int64] {
	const exact = 1 << 52 // from here to twice as much, the floats are the integers
	if n <= 64 || n > exact {
		return rapid.Map(rapid.Uint64Range(0, uint64(n-1)), func(x uint64) int64 { return int64(x) })
	}
	return rapid.Map(rapid.Float64Range(exact, exact+float64(n-1)), func(x float64) int64 { return int64(x) - exact })
}

// space is where plans for c are drawn from: a Config with the fault model and the chaos of
// the world that build makes. An error says why no plan could be drawn.
func (c resolved) space(build func(w *sim.World)) (resolved, error) {
	if c.Script != nil {
		return c, errors.New("Config.Script fixes the faults of every run, so there are no plans to generate; use Run, or remove Script")
	}
	if err := c.check(); err != nil {
		return c, err
	}
	c.listsFaults = true
	system, _, err := c.system(faults.Plan{}, build)
	if err != nil {
		return c, err
	}
	w := sim.New(system.World)
	defer w.Close()
	system.Build(&run.Setup{World: w})
	model := system.Model
	model.Servers, model.Clients = w.ServerCount(), len(w.Clients())
	if err := model.CheckWorld(model.Servers); err != nil {
		return c, c.inFaults(err)
	}
	space := Config{Net: c.Net, Faults: model, Chaos: system.Chaos, FileSystem: c.FileSystem}.complete()
	if system.Script != nil {
		space.Script = system.Script(1)
	}
	if !w.Internals().Takes().Processes {
		space.Config = space.withoutGuests()
	} else if !slices.ContainsFunc(w.Internals().Guests(), (*guests.Machine).Native) {
		space.Config = space.Without("kill_child")
	}
	if !w.Internals().Takes().Connections {
		space.Config = space.withoutSockets()
	}
	adapts := c.Adapt && c.Chaos == 0
	if !adapts && !w.Internals().Takes().Processes && system.Setup == nil && c.AtRest == nil && system.Audit == nil {
		return space, nil
	}
	r := c.control(*system)
	if r == nil {
		return space, nil
	}
	space.start, space.semantics = r.Plan.Start, r.Plan.Semantics
	// An adapted fault phase is several times as long as the clients take, and ends with them, so faults that are
	// spread over all of it would mostly come too late.
	if adapts {
		space.Chaos = min(system.Chaos, max(time.Duration(r.Phases[0].To-r.Phases[0].From), time.Millisecond))
	}
	return space, nil
}

// control runs seed 1 without faults; nil if that fails.
func (c Config) control(system run.System) *run.Result {
	system.Model, system.Script, system.Outages = faults.Model{}, nil, nil
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{Hang: c.Hang})
	if err != nil || len(r.Phases) == 0 {
		return nil
	}
	return r
}

func firstError(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}
