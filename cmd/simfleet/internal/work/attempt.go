package work

import (
	"context"
	"errors"
	"fmt"
	"time"

	"distsim/cmd/simfleet/internal/broker"
	"distsim/internal/hunt/engine"
	"distsim/internal/hunt/remote"
)

const (
	suspectAfter = 2 // lost workers: the range then runs alone, so that no other shares the blame
	fatalAfter   = 5
)

// attempt runs a range and writes its result.
func (w *Worker) attempt(ctx context.Context, it *item) error {
	if state, err := it.Hunt.state(ctx, w.Broker); state != Running || err != nil {
		return err
	}
	tries := it.Hunt.key("tries", it.From)
	lost, err := broker.First(ctx, w.Broker, tries, 0)
	if err != nil {
		return err
	}
	r := result{Worker: w.Name}
	if *lost >= fatalAfter {
		r.Fatal = &engine.Setback{Kind: "fatal", From: it.From, To: it.To, Detail: fmt.Sprintf(
			"seeds %d-%d have killed %d workers; see their logs, or run 'simctl hunt' with these seeds", it.From, it.To, *lost)}
		return w.write(ctx, it, r, nil)
	}
	share := w.process.RLocker()
	if *lost >= suspectAfter {
		share = &w.process
	}
	share.Lock()
	defer share.Unlock()
	if err = w.Broker.Put(ctx, tries, *lost+1); err == nil {
		err = w.run(ctx, it, r)
	}
	if errors.Is(err, remote.ErrLost) {
		return err
	}
	// This worker has survived. If it cannot say so, the count is one too high.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), broker.MinLease)
	defer cancel()
	_ = w.Broker.Put(ctx, tries, *lost)
	return err
}

func (w *Worker) run(ctx context.Context, it *item, r result) error {
	var batch *engine.Batch
	if it.Hunt.Baseline != "" {
		it.Hunt.baseline, _ = w.Broker.Object(ctx, it.Hunt.Baseline) // without it, this worker makes the same one
	}
	start := time.Now()
	hunt, err := it.Hunt.Open(w.Scenarios, w.Projects)
	if err == nil {
		batch, err = hunt.Batch(ctx, it.From, it.To)
	}
	switch r.Took = time.Since(start); {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.Is(err, remote.ErrLost):
		return err
	case err != nil:
		r.Error = err.Error()
		return w.write(ctx, it, r, nil)
	}
	w.hangs.Add(int64(batch.Hangs))
	return w.write(ctx, it, r, batch)
}

// write stores a result, or compares it with the one that an earlier delivery has left.
func (w *Worker) write(ctx context.Context, it *item, r result, batch *engine.Batch) error {
	if batch != nil {
		if err := r.pack(ctx, w.Broker, &it.Hunt, batch); err != nil {
			return err
		}
	}
	first, err := broker.First(ctx, w.Broker, it.Hunt.key("result", it.From), r)
	if err != nil || batch == nil || first.Fatal != nil || first.Error != "" || first.Worker == r.Worker && first.Took == r.Took {
		return err
	}
	earlier, err := first.unpack(ctx, w.Broker)
	if err != nil {
		return err
	}
	if setback := compare(earlier, batch, first.Worker, r.Worker); setback != nil {
		_, err = broker.First(ctx, w.Broker, it.Hunt.key("differs"), setback)
	}
	return err
}

// compare finds the first seed on whose trace two workers disagree.
func compare(a, b *engine.Batch, workerA, workerB string) *engine.Setback {
	for i := range min(len(a.Hashes), len(b.Hashes)) {
		if seed := a.From + uint64(i); a.Hashes[i] != b.Hashes[i] {
			return &engine.Setback{Kind: "nondeterministic", From: seed, To: seed, Detail: fmt.Sprintf(
				"seed %d is not deterministic: its trace hash is %016x on %s and %016x on %s", seed, a.Hashes[i], workerA, b.Hashes[i], workerB)}
		}
	}
	return nil
}
