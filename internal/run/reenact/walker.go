package reenact

import (
	"distsim/faults"
	"distsim/internal/plan/schedule"
	"distsim/internal/semantics"
	"distsim/sim"
)

// A Walker runs the random schedules of a seed. They meet all obligations, so each compiles to a plan.
type Walker struct {
	Judge
	walk  walk
	seeds Random
	seed  Random // of the latest schedule
}

// NewWalker returns one for a plan that leaves its faults to its seed.
func NewWalker(system System, plan faults.Plan, style schedule.Schedules) *Walker {
	// Clients finish their work after a schedule, since a test may rely on that.
	w := &Walker{Judge: Judge{system: system, restrictions: Restrictions{NoQuotas: true}, Base: plan}}
	w.Base.Faults, w.Base.Calm, w.Base.Semantics = []faults.Entry{}, true, plan.Rules().Version()
	w.seeds = Random(sim.Draw(plan.Seed, sim.Identity{Subject: sim.OfPlanner, Name: "schedules", K: 1}))
	w.How = How{Chooser: func(sim.Chooser) sim.Chooser { return &w.player }, Begin: w.learnLimits, Direct: w.direct}
	w.walk = walk{player: &w.player, name: style}
	w.LosesRest = true
	w.evenly = !plan.Rules().Has(semantics.PlausibleSchedules)
	return w
}

func (w *Walker) learnLimits(s Stage) {
	if w.limits != nil {
		return
	}
	w.limits, w.start = limitsOf(s, w.restrictions), s.World.Now()
	w.walk.serverCount = s.World.ServerCount()
	w.loses = w.loses && w.Model.Rounds.Omission
	w.lossPPM = 0 // omission is a fault
	if w.evenly { // no time is skipped
		w.message.dist = sim.Uniform(w.message.dist.Min(), w.message.dist.Max())
		w.sync.dist = sim.Uniform(w.sync.dist.Min(), w.sync.dist.Max())
	}
	w.duplicates = w.duplicates && w.Model.DuplicatePPM > 0
	if essential := w.Model.Rounds.Essential; essential != nil {
		w.walk.essential = essential()
	}
}

// Work is that of the runs so far, in records.
func (w *Walker) Work() uint64 { return w.Spent }

// Next runs another schedule, and reports whether it fails.
func (w *Walker) Next() bool {
	w.seed, w.compiler = Random(w.seeds.Below(1<<62)), nil
	return w.again()
}

// Comeback is like Next, for a schedule in which a leader returns and gets the replies from its earlier term.
// It must be the last. It does not run if no election could replace a leader, or if no message may be overtaken.
func (w *Walker) Comeback() bool {
	if w.limits == nil || !w.Model.Rounds.Peers || w.walk.serverCount < 3 || w.fifo {
		return false
	}
	w.walk.isComeback = true
	return w.Next()
}

func (w *Walker) again() bool {
	const mostSteps = 6000 // for nodes that keep each other busy
	w.Random = w.seed
	return w.Fails(nil, Manner{walk: &w.walk, Lucky: w.evenly, StrictTo: Unlimited, Limit: mostSteps * StepCost})
}

// Compile runs the latest schedule again, and writes its plan. It does so even if the run ends the goroutine.
func (w *Walker) Compile(plan *faults.Plan) (fails bool) {
	w.compiler = &compiler{player: &w.player, plan: w.Base.Clone(), drawn: map[sim.Identity]int64{}}
	defer func() { *plan = w.compiler.plan }()
	return w.again()
}
