package weaken

import (
	"cmp"
	"context"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/sim"
)

// Test is a system whose guarantees are taken away one at a time, in runs of each seed.
type Test struct {
	Scenario   string // its name in plans
	System     *run.System
	Params     []faults.Param
	Options    run.Options // of each run; its World is not used
	Weakenings []Weakening
	From, To   uint64    // seeds, inclusive
	Gaps       hunt.Gaps // between them; it is not part of the API
	Workers    int       // worlds that run at once
	Progress   func(seeds uint64)

	// Of, if set, returns the test of a seed that has parameters of its own. Only the fields up to Weakenings count in it.
	Of func(seed uint64) (*Test, error)
}

// Run runs all seeds with all weakenings. An error means that a weakening does not fit the system.
func (t *Test) Run(ctx context.Context) (*Report, error) {
	if t.From > t.To {
		return nil, fmt.Errorf("there are no seeds from %d to %d", t.From, t.To)
	}
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // short-lived worlds: trade memory for time
	r := &Report{Scenario: t.Scenario, From: t.From, To: t.To, Control: Row{Name: "control", Shows: "no assumption is removed", By: []Property{}}}
	if t.Gaps != nil {
		r.Seeds = t.Gaps.Text(t.From, t.To)
	}
	for i := range t.Weakenings {
		r.row(&t.Weakenings[i])
	}
	err := t.loop(r).Run(ctx)
	r.Interrupted = ctx.Err() != nil && r.Ran-1 != t.Gaps.Index(t.From, t.To)
	return r, err
}

// loop enters the seeds into a report in order, so an interrupted test covers the first ones without gaps.
func (t *Test) loop(r *Report) *hunt.Loop[[]*outcome] {
	l := &hunt.Loop[[]*outcome]{From: t.From, To: t.To, Gaps: t.Gaps, Workers: t.Workers}
	l.Worker = func() func(uint64) ([]*outcome, error) {
		world := sim.New(sim.Config{})
		return func(seed uint64) ([]*outcome, error) { return t.seed(world, seed) }
	}
	l.Enter = func(seed uint64, all []*outcome) bool {
		r.enter(seed, all)
		return true
	}
	var ended uint64
	l.Ended = func() {
		ended++
		if t.Progress != nil {
			t.Progress(ended)
		}
	}
	return l
}

// enter adds a seed. If its control fails, the other runs say nothing.
func (r *Report) enter(seed uint64, all []*outcome) {
	r.Ran++
	r.Control.enter(seed, all[0])
	for _, o := range all[1:] {
		if o != nil {
			r.row(o.without).enter(seed, o)
		}
	}
}

// row finds that of a weakening, or adds it.
func (r *Report) row(x *Weakening) *Row {
	i := slices.IndexFunc(r.Weakenings, func(row Row) bool { return row.Name == x.Name })
	if i < 0 {
		i = len(r.Weakenings)
		r.Weakenings = append(r.Weakenings, Row{Name: x.Name, Shows: x.Shows, Tolerated: x.Tolerated, By: []Property{}, allow: x.Allow, idle: x.Idle})
	}
	return &r.Weakenings[i]
}

// seed is the outcomes of the control and of each weakening, nil where there was nothing to take
// away.
func (t *Test) seed(w *sim.World, seed uint64) (_ []*outcome, err error) {
	if t.Of != nil {
		if t, err = t.Of(seed); err != nil {
			return nil, err
		}
	}
	all := make([]*outcome, 1+len(t.Weakenings))
	first, control, err := t.control(w, seed)
	if err != nil {
		return nil, err
	}
	if all[0] = first; first.by != "" {
		return all, nil
	}
	for i := range t.Weakenings {
		x := &t.Weakenings[i]
		if all[i+1], err = t.weakened(w, seed, x, control); err != nil {
			return nil, fmt.Errorf("%s, seed %d: %w", x.Name, seed, err)
		}
	}
	return all, nil
}

// control runs the system as it is, and looks at what it is made of.
func (t *Test) control(w *sim.World, seed uint64) (*outcome, *Control, error) {
	c, watched := &Control{}, *t.System
	watched.Build = func(s *run.Setup) {
		t.System.Build(s)
		c.Servers, c.Clients = s.World.Servers(), s.World.Clients()
		s.World.AddInvariant(sim.ObserveSends(func(_ *sim.World, _, _ sim.NodeID, m sim.Message) {
			if _, can := m.(sim.Corruptible); can {
				c.Alterable = true
			}
		}))
	}
	r, err := watched.Run(t.plan(seed), t.options(w))
	if err != nil {
		return nil, nil, err
	}
	c.Faults, c.start, c.semantics = r.Plan.Faults, r.Plan.Start, r.Plan.Semantics
	if len(r.Phases) > 0 {
		c.Busy = time.Duration(r.Phases[0].To)
	}
	return outcomeOf(r, t.System.Declared), c, nil
}

// mostEvents ends a run that has detected its weakening. A broken protocol may exchange messages for minutes of CPU time.
const mostEvents = 1_000_000

func (t *Test) detects(v sim.Violation) bool {
	return run.Promised(t.System.Declared, v.Property) == run.Holds
}

// weakened runs a seed without one guarantee; nil if there is nothing to take away.
func (t *Test) weakened(w *sim.World, seed uint64, x *Weakening, c *Control) (*outcome, error) {
	plan, system := t.plan(seed), cmp.Or(x.System, t.System)
	if x.Params != nil {
		plan.Params = x.Params
	}
	if x.Faults != nil {
		if plan.Faults = x.Faults(c); plan.Faults == nil {
			return nil, nil
		}
		plan.Start, plan.Semantics = c.start, c.semantics
	}
	bounded, stopped := *system, false
	bounded.Build = func(s *run.Setup) {
		system.Build(s)
		s.World.AddInvariant(sim.Observe(func(w *sim.World, _ sim.NodeID) {
			if w.Events() > mostEvents && slices.ContainsFunc(w.Violations(), t.detects) {
				stopped = true
				w.Stop()
			}
		}))
	}
	r, err := bounded.Run(plan, t.options(w))
	if err != nil {
		return nil, err
	}
	o := outcomeOf(r, t.System.Declared)
	o.without = x
	if o.by != "" && (x.System == nil || x.Params != nil) {
		recorded := r.Recorded()
		if stopped { // a replay goes on
			recorded.Expect = nil
		}
		o.plan = &recorded
	}
	return o, nil
}

// options are those of a run in a world that the next one resets.
func (t *Test) options(w *sim.World) run.Options {
	opt := t.Options
	opt.World, opt.Shortcuts.NoNote = w, true // a report has only the names of properties
	return opt
}

func (t *Test) plan(seed uint64) faults.Plan {
	return faults.Plan{Version: faults.Version, Seed: seed, Scenario: t.Scenario, Params: t.Params}
}
