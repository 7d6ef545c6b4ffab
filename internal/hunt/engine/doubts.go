package engine

import (
	"context"
	"slices"

	"distsim/internal/doubt"
	"distsim/internal/hunt"
)

// Accepting returns a copy whose hunts also accept some doubts. It is for simctl, and not part of the API.
func (s *Scenario) Accepting(names doubt.Accepted) *Scenario {
	other := *s
	other.accepted = s.accepted.With(names...)
	return &other
}

// Accepted are the names that Accepting has added.
func (s *Scenario) Accepted() doubt.Accepted { return s.accepted }

// counts reports whether a failure decides the verdict.
func (h *Hunt) counts(x Failure) bool { return h.Simctl.Counts == nil || h.Simctl.Counts(x.Property) }

// decide runs the sample, if some doubt needs it. No failure of the report counts, and the first of the sample that does
// becomes one of the report.
func (h *Hunt) decide(ctx context.Context, rep *HuntReport) (err error) {
	sweep := rep.Sweep()
	sweep.Failed = false
	open := sweep.Open()
	if len(open) == 0 {
		return nil
	}
	if sweep.Coverage.Guests {
		h.notef("running up to %d fixed seeds to decide a doubt: %s", sweep.SampleSize(), open[0].Text)
	}
	sum := h.emptyReport()
	rep.proven = sweep.Decide(open, hunt.Sampler{Parallel: true, Run: func(from, to uint64) *hunt.Sweep {
		var part *HuntReport
		if part, err = h.sample(from, to).sweep(ctx); err != nil || ctx.Err() != nil {
			rep.Interrupted = ctx.Err() != nil
			return nil
		}
		if i := slices.IndexFunc(part.Failures, h.counts); i >= 0 {
			h.notef("seed %d has failed; it ran beside the chosen seeds, to decide a doubt", part.Failures[i].Seed)
			rep.Failures = append(rep.Failures, part.Failures[i])
			rep.ListCauses()
			return nil
		}
		sum.AddCounts(part)
		return sum.Sweep()
	}})
	return err
}

// sample is a hunt of some seeds of the sample. It has no limits, so that its result does not depend on the machine.
func (h *Hunt) sample(from, to uint64) *Hunt {
	return &Hunt{Scenario: h.Scenario, Params: h.Params, From: from, To: to, Workers: h.Workers, Keep: h.Simctl.Counts != nil, Drawn: h.Drawn,
		BlackBox: h.BlackBox, Known: h.Known, Simctl: hunt.Options{Known: h.Simctl.Known}, deciding: true}
}

func (h *Hunt) notef(format string, args ...any) {
	if h.Simctl.Notef != nil {
		h.Simctl.Notef(format, args...)
	}
}

// JudgeDoubts sets the report's Doubts, and the line of a test on runs that prove nothing.
func (r *HuntReport) JudgeDoubts() {
	sweep := r.Sweep()
	r.Doubts = sweep.Doubts()
	if r.Test != nil {
		r.Test.Vacuous = sweep.WhyVacuous()
	}
}

// Restore marks the report as stored. It takes over what the sample of this report or of another shard has decided, and the
// doubts that no coverage shows.
func (r *HuntReport) Restore(stored doubt.Verdict) {
	r.final = true
	r.proven.Add(stored.Standing...)
	r.dispelled.Add(stored.Notes...)
	r.more.Add(stored.Standing.Only(func(d doubt.Doubt) bool { return d.Name == doubt.OtherCause })...)
}
