package engine

import (
	"cmp"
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
	Kind   string `json:"kind"` // fatal: its process dies; nondeterministic: two processes disagree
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
	if err == nil && c.repeats() && !c.hunt.OtherBuild {
		err = c.repeatHere(ctx, hashes)
	}
	if c.rep.Interrupted = errors.Is(err, context.Canceled); !c.rep.Interrupted && !errors.As(err, &c.rep.Setback) {
		c.err = err
	}
}

// repeatHere is repeat for first seeds that ran elsewhere. If they are steady here, they must still have
// the hashes that they had there.
func (c *chase) repeatHere(ctx context.Context, hashes []uint64) (differs error) {
	for i, there := range hashes {
		seed := c.hunt.From + uint64(i)
		if slices.ContainsFunc(c.rep.Failures, func(x Failure) bool { return x.Seed == seed }) {
			continue
		}
		o, _, err := c.hunt.try(nil, seed)
		if err != nil {
			return err
		}
		c.first.Keep(o.first)
		c.theirs[seed] = o.report
		if o.hash != there && differs == nil {
			differs = &Setback{"nondeterministic", seed, seed, fmt.Sprintf(
				"seed %d is not deterministic: its trace hash was %016x, but a rerun gives %016x", seed, there, o.hash)}
		}
	}
	before := len(c.rep.Failures)
	if c.repeat(ctx); c.err != nil || len(c.rep.Failures) > before {
		return c.err
	}
	return differs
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
	for i := 0; i < len(parts) && !c.over; i++ {
		for _, x := range parts[i].Failures {
			if x.hangsForGood() {
				c.hangs++
			}
		}
		c.rep.merge(parts[i])
		c.over = c.rep.Ran-1 == c.hunt.To-c.hunt.From || c.hangs == mostHangs || len(c.rep.Failures) > 0 && !c.hunt.Keep
	}
	if c.hunt.Progress != nil {
		c.hunt.Progress(c.rep.Ran)
	}
	return !c.over, nil
}

// merge is enter for the sums of the next seeds.
func (r *HuntReport) merge(next *HuntReport) {
	r.Ran += next.Ran
	r.Events += next.Events
	r.VirtualNS += next.VirtualNS
	r.Declared, r.FirstSeen = r.Declared+next.Declared, cmp.Or(r.FirstSeen, next.FirstSeen)
	r.Undecided, r.Doubtful = r.Undecided+next.Undecided, cmp.Or(r.Doubtful, next.Doubtful)
	r.Reason = cmp.Or(r.Reason, next.Reason)
	r.Missing, r.Lacking = r.Missing+next.Missing, cmp.Or(r.Lacking, next.Lacking)
	for _, x := range next.Failures {
		r.admit(x)
	}
	r.Seen = append(r.Seen, next.Seen[:min(len(next.Seen), max(0, r.listed-len(r.Seen)))]...)
	r.promise = r.promise.or(next.promise)
	r.Coverage.Add(&next.Coverage)
	r.addTotals(next.Test)
	both := min(len(r.Measures), len(next.Measures))
	for i := range both {
		r.Measures[i].merge(&next.Measures[i])
	}
	r.Measures = slices.Concat(r.Measures, next.Measures[both:])
}
