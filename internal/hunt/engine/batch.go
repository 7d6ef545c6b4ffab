package engine

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/sim"
)

// Batch is the result of consecutive seeds of a hunt. It travels and is stored as JSON, which later builds read.
type Batch struct {
	From   uint64   `json:"from"`
	Hashes []uint64 `json:"hashes"` // of each seed that ran; fewer than were asked for if the hunt ends here
	Hangs  int      `json:"hangs"`  // runs that still keep a processor busy

	// Parts are the sums. Each run that hangs ends one, as it may end the whole hunt.
	Parts []json.RawMessage `json:"parts"`

	// Plans are those of the failing seeds. They travel apart, as plan files.
	Plans map[uint64]faults.Plan `json:"-"`
}

// Batch runs the seeds from to to, inclusive, on one thread. It fails when the context ends.
func (h *Hunt) Batch(ctx context.Context, from, to uint64) (*Batch, error) {
	b := &Batch{From: from, Plans: map[uint64]faults.Plan{}}
	c := h.newChase()
	c.session.Known = nil // the process that adds up the batches counts those
	l := hunt.Loop[outcome]{From: from, To: max(from, to)}
	l.Worker = func() func(uint64) (outcome, error) {
		w := sim.New(sim.Config{})
		return func(seed uint64) (o outcome, err error) {
			if o, w, err = c.try(w, seed); err != nil {
				err = fmt.Errorf("seed %d: %w", seed, err)
			}
			return o, err
		}
	}
	l.Enter = func(seed uint64, o outcome) (more bool) {
		b.Hashes = append(b.Hashes, o.hash)
		more = c.enter(seed, o) && seed < to
		hangs := o.failure != nil && o.failure.hangsForGood()
		if hangs {
			b.Hangs++
		}
		if !more || hangs {
			b.endPart(c)
		}
		return more
	}
	if err := l.Run(ctx); err != nil {
		return nil, err
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return b, nil
}

func (b *Batch) endPart(c *chase) {
	for _, x := range c.rep.Failures {
		b.Plans[x.Seed] = x.Plan
	}
	b.Parts = append(b.Parts, c.state(false).Data)
	c.rep = c.hunt.emptyReport()
}

var errDamagedBatch = errors.New("the stored result is damaged")

// maxMeasures is far more than any scenario has.
const maxMeasures = 10_000

// reports decodes the parts, which must cover exactly the batch's seeds.
func (b *Batch) reports() (all []*HuntReport, err error) {
	left := uint64(len(b.Hashes))
	for _, data := range b.Parts {
		if !plausiblePart(data, left) {
			return nil, errDamagedBatch
		}
		part, err := readHuntData(data)
		if err != nil {
			return nil, errDamagedBatch
		}
		r := &part.Report
		if !b.complete(r.Failures) || !b.complete(r.Seen) || r.Missing > 0 && r.Lacking == nil {
			return nil, errDamagedBatch
		}
		all, left = append(all, r), left-r.Ran
	}
	if left > 0 {
		return nil, errDamagedBatch
	}
	return all, nil
}

// plausiblePart counts the long lists without allocating them: three bytes of JSON can become hundreds.
func plausiblePart(data []byte, seeds uint64) bool {
	var counted struct {
		Report struct {
			Ran                               uint64
			Failures, Measures, Causes, Known []struct{}
			Seen                              []struct{} `json:"declared_runs"`
		}
	}
	r := &counted.Report
	return json.Unmarshal(data, &counted) == nil && 0 < r.Ran && r.Ran <= seeds &&
		uint64(len(r.Failures)+len(r.Seen)) <= r.Ran && len(r.Causes)+len(r.Known) == 0 && len(r.Measures) <= maxMeasures
}

// complete gives finds their plans and hashes, and reports whether they are of this batch, in order.
func (b *Batch) complete(finds []Failure) bool {
	for i := range finds {
		x := &finds[i]
		if x.Seed-b.From >= uint64(len(b.Hashes)) || i > 0 && x.Seed <= finds[i-1].Seed || len(x.Replay) == 1 {
			return false
		}
		x.Plan, x.hash, x.Artifact, x.Small = b.Plans[x.Seed], b.Hashes[x.Seed-b.From], "", nil
	}
	return true
}

// reproduces reports whether a run has the trace and the violation of a find from a batch.
func (o outcome) reproduces(x *Failure) bool {
	violates := func(p PropertyReport) bool { return p.Name == x.Property && p.IsViolated() }
	return slices.ContainsFunc(o.report.Properties, violates) && o.hash == x.hash
}
