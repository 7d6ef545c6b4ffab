package engine

import (
	"context"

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

// decide runs the sample, if some doubt about a report needs it. Seeds of the sample that fail become failures of the report.
func (h *Hunt) decide(ctx context.Context, rep *HuntReport) error {
	sweep := rep.sweep()
	open := sweep.Open()
	if len(open) == 0 || ctx.Err() != nil {
		return nil
	}
	if h.Simctl.Notef != nil && sweep.Guests {
		h.Simctl.Notef("running up to %d fixed seeds to decide a doubt: %s", sweep.SampleSize(), open[0].Text)
	}
	sum := h.emptyReport()
	for _, seeds := range [][2]uint64{{1, firstOfSample}, {firstOfSample + 1, sweep.SampleSize()}} {
		sample := Hunt{Scenario: h.Scenario, Params: h.Params, From: seeds[0], To: seeds[1], Workers: h.Workers, Keep: h.Keep, Drawn: h.Drawn,
			BlackBox: h.BlackBox, Known: h.Known, Simctl: hunt.Options{Known: h.Simctl.Known}, deciding: true}
		part, err := sample.sweep(ctx)
		if err != nil || ctx.Err() != nil {
			rep.Interrupted = ctx.Err() != nil
			return err
		}
		sum.addCounts(part)
		more := false
		rep.proven, more = sum.sweep().Confirms(open)
		if len(part.Failures) > 0 {
			rep.Failures = append(rep.Failures, part.Failures...)
			rep.listCauses()
		}
		if !more || len(part.Failures) > 0 && !h.Keep {
			break
		}
	}
	return nil
}

// judgeDoubts sets the report's Doubts, and the line of a test on runs that prove nothing.
func (r *HuntReport) judgeDoubts() {
	sweep := r.sweep()
	r.Doubts = sweep.Doubts()
	if r.Test != nil {
		r.Test.Vacuous = sweep.WhyVacuous()
	}
}

// restore takes over what the samples of some stored reports have proven, and the doubts that no coverage shows.
func (r *HuntReport) restore(stored doubt.List) {
	r.final = true
	r.proven.Add(stored...)
	r.more.Add(stored.Only(func(d doubt.Doubt) bool { return d.Name == doubt.OtherCause })...)
}
