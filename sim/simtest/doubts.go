package simtest

import (
	"fmt"
	"math"
	"testing"

	"distsim/internal/doubt"
	"distsim/internal/hunt"
	"distsim/internal/plan/recovery"
	"distsim/internal/run"
	"distsim/sim"
)

// Package hunt judges the doubts about a test. This file gives it those that only a runner knows, and runs its sample.

// sweep completes the sums of the runner's runs.
func (r *runner) sweep(sums *hunt.Sweep) *hunt.Sweep {
	sweep := r.hunt.End(sums)
	sweep.Coverage.Accepted = sweep.Coverage.Accepted.With(r.cfg.accepted...) // also without any run
	switch {
	case r.order.isReplay():
	case r.seen.Coverage.Runs > 0:
		sweep.More = r.unusedChoices()
	case r.seen.skipped > 0:
		sweep.More.Add(doubt.New(doubt.SkippedRuns, "to skip the whole test, call t.Skip before simtest", "the test has skipped every run, so nothing was checked"))
	}
	return sweep
}

// isReplay reports whether the environment asks for one seed, or for no faults.
func (o order) isReplay() bool { return o.chosen && o.from == o.to || o.noFaults }

func (r *runner) isWrong() bool { return r.hunt.Mistakes(&r.seen.Coverage).Standing != nil }

// isHopeless reports whether nothing has succeeded in a test whose operations all give one error even without faults.
func (r *runner) isHopeless() bool {
	if r.order.chosen || !r.cfg.hopeless() {
		return false
	}
	_, vacuous := r.seen.Coverage.Vacuous()
	return vacuous
}

// decide runs the sample, if some doubt needs it. A seed of the sample that fails is reported like any other.
func (r *runner) decide(t *testing.T, sweep *hunt.Sweep) {
	t.Helper()
	open := sweep.Open()
	if len(open) == 0 {
		return
	}
	s := &runner{cfg: r.cfg, build: r.build, root: r.root, site: r.site, order: r.order, meter: r.meter, deciding: true, actions: r.actions}
	s.hunt = hunt.Begin(hunt.Settings{Known: r.hunt.Known, From: 1, To: math.MaxUint32, FailsUndecided: true})
	s.watchesMessages = open.Has(doubt.SharedMessage)
	stride := uint64(1)
	if r.cfg.input != nil && r.cfg.input.act == nil { // each seed needs another input
		stride = seedsPerInput + 1
	}
	passed := t.Run("sample", func(t *testing.T) {
		t.Helper()
		sweep.Proven = sweep.Decide(open, hunt.Sampler{Helper: t.Helper, Run: func(place, _ uint64) *hunt.Sweep {
			t.Helper()
			if !s.seed(t, hunt.Job{Kind: hunt.Seeds}, 1+(place-1)*stride) {
				return nil
			}
			return s.sweep(s.seen.sweep(r.cfg))
		}})
	})
	sweep.Failed, sweep.Slow = !passed, s.hunt.IsSlow()
}

// tellOfControl says at once what is wrong with the run of guests that had no faults, as the seeds take long.
func (r *runner) tellOfControl() {
	m := r.cfg.measured
	if m == nil || m.control.Coverage == nil {
		return
	}
	m.told.Do(func() {
		for _, d := range r.cfg.remarksOfControl() {
			fmt.Print(printable("simtest: %s: note: without any fault, %v\n", r.site.test, d))
		}
	})
}

// remarksOfControl are those of the run of guests that had no faults, which has been made.
func (c resolved) remarksOfControl() doubt.List {
	if c.measured.control.Coverage == nil {
		return nil
	}
	control := *c.measured.control.Coverage
	explained := c.measured.control.Failed && c.Judge == nil                 // the failure is why nothing has succeeded
	control.NeedsSuccess = !c.AllowNoSuccess && !explained && c.Probe == nil // a probe that never passes is a violation
	return control.Remarks().Only(func(d doubt.Doubt) bool { return !c.accepted.Has(d.Name) })
}

// doubtsOfControl are those that only the runs without faults can raise, for each seed. The baseline may be nil.
func (c resolved) doubtsOfControl(build func(*sim.World), baseline *recovery.Baseline) (all doubt.List) {
	if control := c.measure(build).control.Coverage; control != nil {
		all = control.Doubts.Only(run.NeedsCalm)
	}
	if c.Probe != nil && baseline != nil && baseline.Unfit == "" && baseline.End == 0 {
		all.Add(doubt.New(doubt.NoBaseline, "make the service work for longer without faults",
			"background work and health checks were not compared, as the baseline is incomplete: without faults, %s", baseline.Ended))
	}
	return all
}
