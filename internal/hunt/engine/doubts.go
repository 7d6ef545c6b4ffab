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

// firstOfSample is how many seeds of the sample run before the others. They dispel most doubts.
const firstOfSample = 2

// Accepted are the names that Accepting has added.
func (s *Scenario) Accepted() doubt.Accepted { return s.accepted }

// counts reports whether a failure decides the verdict.
func (h *Hunt) counts(x Failure) bool { return h.Simctl.Counts == nil || h.Simctl.Counts(x.Property) }

// decide runs the sample, if some doubt needs it. No failure of the report counts, and the first of the sample that does
// becomes one of the report.
func (h *Hunt) decide(ctx context.Context, rep *HuntReport) error {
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
	for _, seeds := range [][2]uint64{{1, firstOfSample}, {firstOfSample + 1, sweep.SampleSize()}} {
		sample := Hunt{Scenario: h.Scenario, Params: h.Params, From: seeds[0], To: seeds[1], Workers: h.Workers, Keep: h.Simctl.Counts != nil, Drawn: h.Drawn,
			BlackBox: h.BlackBox, Known: h.Known, Simctl: hunt.Options{Known: h.Simctl.Known}, deciding: true}
		part, err := sample.sweep(ctx)
		if err != nil || ctx.Err() != nil {
			rep.Interrupted = ctx.Err() != nil
			return err
		}
		sum.AddCounts(part)
		more := false
		rep.proven, more = sum.Sweep().Confirms(open)
		if i := slices.IndexFunc(part.Failures, h.counts); i >= 0 {
			h.notef("seed %d has failed; it ran beside the chosen seeds, to decide a doubt", part.Failures[i].Seed)
			rep.Failures = append(rep.Failures, part.Failures[i])
			rep.ListCauses()
			break
		}
		if !more {
			break
		}
	}
	return nil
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
