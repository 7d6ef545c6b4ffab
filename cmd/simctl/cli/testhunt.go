package cli

import (
	"context"
	"fmt"
	"time"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/testrunner"
	"distsim/scenarios"
)

// huntTest is huntHere for a Compose project. If that fails without any fault, it reports only this,
// unless that is a violation and it is to keep going.
func (a *app) huntTest(ctx context.Context, s *subject.Subject, h *scenarios.Hunt, f *huntFlags) error {
	if f.resume {
		if err := f.finds(s, h).CheckTimeLeft(f.identity(a, s)); err != nil {
			return err
		}
	}
	f.cpuTime = s.Test.CPUTime
	a.env.Notef("running %s without faults, to measure it", s.Label)
	control, cost := measureTest(s.Test, time.Tick(15*time.Second), a.env.Notef)
	a.env.Notef("%v", cost)
	for _, w := range control.Warnings {
		a.env.Notef("warning: %s", w)
	}
	if control.Doubtful {
		plans, rep, err := withoutFaults(ctx, s, f)
		switch {
		case err != nil:
			return err
		case rep != nil && (!f.keep || len(rep.Failures) == 0):
			return a.reportHunt(ctx, plans, rep, f, func(bool) {})
		case rep != nil:
			a.env.Notef("warning: %s fails without any fault; omit --keep-going to see why", s.Label)
		}
	}
	plans, end, err := a.openHunt(s, h, f)
	if err != nil {
		return err
	}
	if _, budget := s.Test.Defaults(); h.Resume == nil {
		a.env.Notef("%s", cost.forecast(f, budget))
	}
	limits := testrunner.LimitsOf(h)
	limits.Seed = runsPerSeed * cost.wall
	if f.budgeted {
		limits.Enough = s.Test.Budget(f.workers)
	}
	mayNeedNoFault := func(x scenarios.Failure) bool { return x.Seed == h.From && !control.Doubtful && !f.keep }
	rep, err := a.search(ctx, plans, f, func(x scenarios.Failure, declared bool) {
		if !mayNeedNoFault(x) { // or else it is saved with the report
			plans.Found(x, declared)
		}
	})
	if err != nil {
		end(true)
		return err
	}
	if len(rep.Failures) > 0 && mayNeedNoFault(rep.Failures[0]) { // the first run had no checker and no audit
		if bare, bareRep, _ := withoutFaults(ctx, s, f); bareRep != nil { // after an error, the seed's failure stands
			plans, rep = bare, bareRep
		}
	}
	return a.reportHunt(ctx, plans, rep, f, end)
}

// withoutFaults is a hunt of one seed that has no faults. Its report is nil unless that fails the test.
func withoutFaults(ctx context.Context, s *subject.Subject, f *huntFlags) (*failure.Finds, *scenarios.HuntReport, error) {
	h := f.hunt(s)
	h.Scenario, h.From, h.To, h.For = s.WithoutFaults(), 1, 1, 0
	for _, k := range f.known {
		h.Known = append(h.Known, k.Name)
	}
	rep, err := h.Run(ctx)
	if err != nil {
		return nil, nil, fmt.Errorf("without any fault: %w", err)
	}
	if rep.Ran == 0 {
		return nil, nil, ctx.Err()
	}
	if len(rep.Failures) == 0 && rep.Coverage.Outcomes.OK > 0 { // a client without any success may be a standby
		return nil, nil, nil
	}
	rep.Test.WithoutFaults = true
	concludeTest(s, rep)
	if rep.Exit() != exitUnexpected {
		return nil, nil, nil
	}
	return f.finds(s, h), rep, nil
}
