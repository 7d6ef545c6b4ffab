package scenarios

import (
	"context"
	"encoding/json"
	"fmt"

	"distsim/faults"
	"distsim/sim"
)

// Batch is the result of consecutive seeds of a hunt. It travels as JSON, between equal builds only.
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
	c := &chase{hunt: h, rep: h.emptyReport(), stopAt: to}
	w := sim.New(sim.Config{})
	for seed, last := from, false; !last && ctx.Err() == nil; seed++ {
		o, next, err := h.try(w, seed)
		if err != nil {
			return nil, fmt.Errorf("seed %d: %w", seed, err)
		}
		w, b.Hashes = next, append(b.Hashes, o.hash)
		c.rep.enter(o)
		c.note(o)
		last = seed >= c.stopAt || len(c.rep.Failures) > 0 && !h.Keep
		if last || c.hangs > b.Hangs {
			b.endPart(c)
		}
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
	b.Parts, b.Hangs = append(b.Parts, c.state(false).Data), c.hangs
	c.rep = c.hunt.emptyReport()
}
