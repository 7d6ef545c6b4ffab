package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"distsim/internal/hunt"
)

// Crew has the seeds of a hunt run elsewhere, by Hunt.Batch. It enters the batches in order and without
// gaps, until enter wants no more, the context ends, or the time of Hunt.For is up.
// However the seeds are divided, the report is
// that of a hunt without a crew. An error that is a *Setback goes into the report, and
// context.Canceled marks it as interrupted.
type Crew func(ctx context.Context, enter func(*Batch) (more bool, err error)) error

// Setback is a fault of the code under test that no run can report, and that ends a hunt.
type Setback struct {
	Kind   string `json:"kind"` // fatal: its process dies; nondeterministic: two processes disagree; frozen: nodes share a message
	From   uint64 `json:"from"` // the seeds
	To     uint64 `json:"to"`
	Detail string `json:"detail"`
}

// Error is the detail.
func (s *Setback) Error() string { return s.Detail }

// delegate lets the crew do the hunt.
func (c *chase) delegate(ctx context.Context) {
	c.loop.Lock()
	c.before += c.hunt.Spent
	c.loop.Unlock()
	var hashes []uint64 // of the first seeds
	err := c.hunt.Crew(ctx, func(b *Batch) (bool, error) {
		hashes = append(hashes, b.Hashes[:min(len(b.Hashes), hunt.RepeatedSeeds-len(hashes))]...)
		return c.enterBatch(b)
	})
	if err == nil && c.session.WantsRepeat() && !c.hunt.OtherBuild {
		err = c.runFirstHere(hashes)
	}
	if c.rep.Interrupted = errors.Is(err, context.Canceled); !c.rep.Interrupted && !errors.As(err, &c.rep.Setback) {
		c.err = err
	}
}

// runFirstHere gives the session the first seeds to repeat. They must have the hashes that they had elsewhere.
func (c *chase) runFirstHere(hashes []uint64) error {
	for i, there := range hashes {
		seed := c.hunt.From + uint64(i)
		if slices.ContainsFunc(c.rep.Failures, func(x Failure) bool { return x.Seed == seed }) {
			continue
		}
		o, _, err := c.try(nil, seed)
		if err != nil {
			return err
		}
		c.session.Enter(ofSeeds, hunt.Result{Size: hunt.Size{Seed: seed}, Plan: o.asked, Run: o.first, Further: true})
		if o.hash != there && c.differs == nil {
			c.differs = &Setback{"nondeterministic", seed, seed, fmt.Sprintf(
				"seed %d is not deterministic: its trace hash was %016x, but a rerun gives %016x", seed, there, o.hash)}
		}
	}
	return nil
}

func (c *chase) enterBatch(b *Batch) (more bool, err error) {
	defer c.tell()
	c.loop.Lock()
	defer c.loop.Unlock()
	if due := c.hunt.From + c.rep.Ran; b.From != due {
		return false, fmt.Errorf("got the batch that starts at seed %d, but the next seed is %d", b.From, due)
	}
	parts, err := b.reports()
	if err != nil {
		return false, err
	}
	more = true
	for i := 0; i < len(parts) && more; i++ {
		c.rep.merge(parts[i])
		c.session.Skip(parts[i].Ran, 0)
		for _, x := range parts[i].Failures {
			c.enterFailure(x)
		}
		more = c.rep.Ran-1 != c.hunt.To-c.hunt.From && !c.session.Stopped()
	}
	if c.hunt.Progress != nil {
		c.hunt.Progress(c.rep.Ran)
	}
	return more, nil
}

// merge is enter for the sums of the next seeds.
func (r *HuntReport) merge(next *HuntReport) {
	r.AddCounts(next)
	r.Seen = append(r.Seen, next.Seen[:min(len(next.Seen), max(0, r.listed-len(r.Seen)))]...)
	both := min(len(r.Measures), len(next.Measures))
	for i := range both {
		r.Measures[i].merge(&next.Measures[i])
	}
	r.Measures = slices.Concat(r.Measures, next.Measures[both:])
}
