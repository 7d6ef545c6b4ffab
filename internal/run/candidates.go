package run

import (
	"cmp"
	"slices"
	"sync/atomic"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run/reenact"
	"distsim/sim"
)

// minimize replaces the trial's plan with one of few steps, if it finds any. All candidates share one watchdog; after
// one that hangs, the best plan so far counts.
func (t *Trial) minimize(ask *Minimize) ending {
	c := &candidates{request: t.request, ask: ask, pulse: &pulse{}}
	c.opt = Options{World: sim.New(sim.Config{}), Hang: t.opt.Hang, Budget: t.opt.Budget, FreezeCheck: t.opt.FreezeCheck && ask.Property == frozenProperty}
	look, stop := looking(t.opt.Hang)
	defer stop()
	var best atomic.Pointer[faults.Plan]
	var outcome Minimized
	plan := t.plan.Clone()
	end := c.pulse.watch(look, func() error {
		outcome = ask.Search(c.run, plan, ask, func(p faults.Plan) { best.Store(&p) })
		return nil
	})
	if end.hung {
		c.attempt.monitor.watch.Leave()
	} else {
		t.minimized = outcome
	}
	if p := best.Load(); p != nil {
		t.plan, t.minimized.Found = *p, true
	}
	return end
}

// candidates runs the plans and schedules of a search. It makes no Result, which would cost more than a short run.
type candidates struct {
	request
	ask     *Minimize
	pulse   *pulse
	attempt attempt
	kind    string // of the anomaly of the first run

	counts func(property string) bool // says which violations count, in place of ask.Property; may be nil
}

// stackWork is what the stack of a panic costs, in records.
const stackWork = 1000

// run implements reenact.System.
func (c *candidates) run(plan *faults.Plan, how *reenact.How) (v reenact.Verdict) {
	t, property := &c.attempt, c.ask.Property
	*t = attempt{request: c.request, how: how}
	t.plan, t.guard.pulse, t.guard.property = *plan, c.pulse, property
	t.opt.Observer = how.Observer
	t.opt.Brief = how.Direct != nil || property == faults.ProgressProperty
	if how.EndsEarly || property == faults.ProgressProperty || property == frozenProperty {
		t.opt.Property = property
	}
	if p := t.system.Progress; p != nil && property == faults.ProgressProperty && how.Patience > 0 {
		t.opt.Bound = min(p.Bound, time.Duration(how.Patience)*cmp.Or(t.system.Model.Most, time.Second))
	}
	t.monitor.watch.Enter()
	if err := t.execute(); err != nil || t.installed == nil {
		return v
	}
	v.Work = t.world.Trace().Len + t.result.CheckerWork
	if violated(t.world, "panic") {
		v.Work += stackWork
	}
	f := c.finding()
	if f == nil || t.outsideModel() != nil {
		return v
	}
	v.Fails, v.Record, v.Stalled = true, f.Seq, f.Verdict == checker.Stalled
	v.Ops = f.Ops
	for _, op := range f.Ops {
		v.Record = max(v.Record, op.Invoked, op.Returned)
	}
	v.OfEnd = !v.Stalled && (property == "check" || v.Record == 0)
	v.Record = cmp.Or(v.Record, t.world.Trace().Len)
	return v
}

// finding is the latest attempt's violation of the property, if it is of the same kind as the first attempt's.
func (c *candidates) finding() *Finding {
	all := c.attempt.result.Findings
	for _, v := range c.attempt.world.Violations() {
		all = slices.Insert(all, 0, ofViolation(v))
	}
	for i := range all {
		f := &all[i]
		if c.counts != nil && f.Verdict.Broken() && c.counts(f.Property) {
			return f
		}
		if f.Property != c.ask.Property || !f.Verdict.Broken() || c.ask.Keeps != nil && !c.ask.Keeps(f) {
			continue
		}
		kind := f.Verdict.String() + f.Evidence.Kind(f.Property, f.Detail)
		c.kind = cmp.Or(c.kind, kind)
		if kind == c.kind {
			return f
		}
		if c.ask.Keeps == nil { // reports tell the first
			break
		}
	}
	return nil
}

// direct lets a search decide the steps at the start of the fault phase. It reports whether the run goes on.
func (t *attempt) direct() bool {
	if t.how == nil {
		return true
	}
	stage := reenact.Stage{World: t.world, Faults: t.installed, Model: &t.model, Net: t.usual.net, Disk: t.usual.disk, Plan: &t.plan}
	if t.how.Begin != nil {
		t.how.Begin(stage)
	}
	return t.how.Direct == nil || t.how.Direct(stage)
}
