package run

import (
	"fmt"
	"slices"

	"distsim/faults"
	"distsim/internal/plan/schedule"
	"distsim/internal/run/reenact"
	"distsim/internal/semantics"
	"distsim/sim"
)

// schedules is the style of the random schedules that precede the run, or "". Only a bare seed has any.
func (t *Trial) schedules() schedule.Schedules {
	p, o := &t.plan, &t.opt
	listed := p.Faults != nil || p.Overrides != nil || p.Reseed != nil || p.Expect != nil
	steered := o.Chooser != nil || o.Explore != nil || o.Excerpt != nil
	if len(t.system.Service.Regions.Nodes) > 0 { // a schedule knows only the latency of the network
		return ""
	}
	if listed || steered || t.settings.Age > 0 || t.settings.WarmUp > 0 || !t.rules.Has(semantics.RandomSchedules) {
		return ""
	}
	return t.system.Model.Rounds.Table.Row(p.Seed).Schedules
}

// A scheduleSearch looks for a random schedule that fails.
type scheduleSearch struct {
	candidates
	walker  *reenact.Walker
	test    Assertions // may be nil
	refuted []string   // properties that cannot be judged on a part of a run

	asserted bool // the latest run has failed or ended the test itself
	end      ending
}

// trySchedules replaces the trial's plan with that of a random schedule, if one fails under the ordinary scheduler too.
// It returns an error if one hangs.
func (t *Trial) trySchedules(style schedule.Schedules) error {
	s := &scheduleSearch{candidates: candidates{request: t.request, ask: &Minimize{}, pulse: &pulse{}}, test: t.opt.Shortcuts.Test}
	s.opt = Options{World: sim.New(sim.Config{}), Hang: t.opt.Hang}
	if t.opt.debugs() {
		s.opt.Hang = -1
	}
	s.counts = func(property string) bool { return !slices.Contains(s.refuted, property) }
	s.walker = reenact.NewWalker(s.run, t.plan.Clone(), style)
	if plan, found := s.search(style == schedule.ChangingLeaders && t.rules.Has(semantics.ReturningLeaders)); found {
		t.plan = plan
	}
	if !s.end.hung {
		return nil
	}
	s.attempt.monitor.watch.Leave()
	limit, stack := watchdogLimit(t.opt.Hang), stackOf(*s.pulse.goroutine.Load())
	return fmt.Errorf("a random schedule of seed %d hangs: %s", t.plan.Seed, standstill(limit, stack))
}

// search tries schedules until their work is spent. With comeback, it then tries one in which a leader returns.
func (s *scheduleSearch) search(comeback bool) (_ faults.Plan, found bool) {
	work := schedule.ScheduleWork(s.system.Model.Rounds.Events)
	for !s.end.hung && s.end.err == nil && (s.walker.Work() < work || comeback) {
		next := s.walker.Next
		if s.walker.Work() >= work {
			next, comeback = s.walker.Comeback, false
		}
		if !s.fails(next) {
			continue
		}
		var property string
		if !s.asserted {
			property = s.finding().Property
		}
		if plan, confirmed := s.confirm(); confirmed {
			return *plan, true
		}
		if property == "" { // further schedules would repeat the test's message
			break
		}
		s.refuted = append(s.refuted, property)
	}
	return faults.Plan{}, false
}

// confirm runs the latest schedule as a whole plan, and reports whether that fails within the fault model.
func (s *scheduleSearch) confirm() (*faults.Plan, bool) {
	plan := &faults.Plan{}
	compile := func() bool { return s.walker.Compile(plan) }
	replay := func() bool { return s.run(plan, &reenact.How{}).Fails }
	return plan, s.fails(compile) && s.fails(replay) && s.attempt.installed != nil && s.attempt.outsideModel() == nil
}

// fails makes a run under a watchdog, and reports whether it has a violation or has failed the test.
func (s *scheduleSearch) fails(run func() bool) bool {
	look, stop := looking(s.opt.Hang)
	defer stop()
	var violated bool
	s.end = s.pulse.watch(look, func() error {
		violated = run()
		return nil
	})
	s.asserted = s.test != nil && s.test.TakeBack() || s.end.exited || s.end.signal != nil
	return !s.end.hung && (violated || s.asserted)
}
