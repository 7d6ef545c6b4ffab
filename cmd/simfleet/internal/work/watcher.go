package work

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/cmd/internal/projects"
	"distsim/cmd/simfleet/internal/broker"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

const (
	overtime = 2 * run.DefaultHang // for the last ranges, beyond a lease
	farewell = 10 * time.Second    // for ending a round
)

// Watcher drives a hunt. Watch and Read are each an engine.Crew.
type Watcher struct {
	Broker *broker.Broker
	Hunt   *Hunt
	Lease  time.Duration
	Note   func(string)

	enter    func(*engine.Batch) (bool, error)
	supply   supply
	over     bool   // the hunt wants no more results
	unusable bool   // the result that is due cannot be entered
	lacking  string // the last note about workers

	Projects projects.Opener // may be nil; it is not part of the API
}

// Read enters the results that there are, and changes nothing. It reports an unfinished hunt as
// interrupted.
func (w *Watcher) Read(ctx context.Context, enter func(*engine.Batch) (bool, error)) error {
	h, recorded := w.Hunt, w.Hunt.Ran
	w.enter, h.Ran, h.Failures = enter, 0, 0
	err := w.collect(ctx)
	if h.State == Done && h.Ran < recorded { // the server has lost some
		h.State = Stopped
	}
	if err == nil {
		err = w.disagreement(ctx)
	}
	if err == nil && !w.over && h.State != Done {
		return context.Canceled
	}
	return err
}

// Watch begins a round, and offers work and enters results until the hunt is over or stopped.
func (w *Watcher) Watch(ctx context.Context, enter func(*engine.Batch) (bool, error)) error {
	err := w.Read(ctx, enter)
	if w.Hunt.State == Done || ctx.Err() != nil {
		return err
	}
	w.Hunt.Watched = time.Now()
	if errors.Is(err, context.Canceled) || w.unusable {
		err = w.round(ctx)
	}
	state := Stopped
	if err == nil || !w.unusable && errors.As(err, new(*engine.Setback)) {
		state = Done
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), farewell)
	defer cancel()
	if failed := w.end(ctx, state); failed != nil && !errors.Is(err, broker.ErrFull) {
		w.Note(fmt.Sprintf("cannot record on the server that the hunt is %s: %v", state, failed))
	}
	return err
}

func (w *Watcher) round(ctx context.Context) error {
	if err := w.begin(ctx); err != nil {
		return err
	}
	if h := w.Hunt; h.baseline != nil {
		if err := w.Broker.PutObject(ctx, h.Baseline, h.baseline); err != nil {
			return err
		}
	}
	for !w.over {
		if err := w.supply.refill(ctx); err != nil {
			return err
		}
		if w.supply.open == 0 { // time is up, and all that was begun is entered
			break
		}
		if time.Since(w.Hunt.Watched) > broker.Heartbeat {
			if err := w.review(ctx); err != nil {
				return err
			}
		}
		broker.Sleep(ctx, w.supply.pause())
		if err := w.collect(ctx); err != nil {
			return err
		}
	}
	return w.disagreement(ctx)
}

// begin ends the last round, whose watcher may still be there, and claims the next.
func (w *Watcher) begin(ctx context.Context) (err error) {
	h := w.Hunt
	if h.Round > 0 {
		err = h.End(ctx, w.Broker, Stopped)
	}
	for err == nil && h.State != Running {
		h.Round++
		h.State, err = h.state(ctx, w.Broker)
	}
	if err == nil && w.unusable { // what killed its workers may have been mended
		w.unusable, err = false, errors.Join(w.Broker.Purge(ctx, h.key("tries.>")), w.Broker.Purge(ctx, h.key("result", h.From+h.Ran)))
	}
	if err != nil {
		return err
	}
	w.supply.moved, w.supply.stall = time.Now(), firstStall
	w.supply.broker, w.supply.hunt, w.supply.next = w.Broker, h, h.From+h.Ran
	if w.supply.queue, err = w.Broker.Queue(ctx, h.Build, w.Lease); err != nil {
		return err
	}
	return w.save(ctx)
}

// collect enters the results that continue those entered so far.
func (w *Watcher) collect(ctx context.Context) error {
	for h := w.Hunt; !w.over; {
		r, err := broker.Get[result](ctx, w.Broker, h.key("result", h.From+h.Ran))
		if r == nil {
			return err
		}
		var more bool
		batch, err := r.unpack(ctx, w.Broker)
		if err == nil {
			more, err = w.enter(batch)
		}
		if w.unusable = err != nil; w.unusable {
			return fmt.Errorf("hunt %s, seeds from %d on: %w", h.ID, h.From+h.Ran, err)
		}
		w.over, h.Ran, h.Failures = !more, h.Ran+uint64(len(batch.Hashes)), h.Failures+len(batch.Plans)
		w.supply.finished(len(batch.Hashes), r.Took)
	}
	return nil
}

// review is what a watcher does once a second.
func (w *Watcher) review(ctx context.Context) (err error) {
	if w.Hunt.State, err = w.Hunt.state(ctx, w.Broker); err != nil {
		return err
	}
	if w.Hunt.State != Running {
		w.Note("another simfleet has stopped or resumed the hunt")
		return context.Canceled
	}
	if trouble, _ := broker.Get[string](ctx, w.Broker, w.Hunt.key("trouble", w.Hunt.Round)); trouble != nil {
		return errors.New(*trouble)
	}
	if wait := w.Lease + overtime; w.Hunt.timeLeft() < -wait && time.Since(w.supply.moved) > wait {
		return fmt.Errorf("time is up, and seed %d has had no result for %v; check that workers are running", w.Hunt.From+w.Hunt.Ran, wait)
	}
	if w.supply.lanes == 0 {
		w.missWorkers(ctx)
	}
	if err := w.disagreement(ctx); err != nil {
		return err
	}
	return w.save(ctx)
}

// disagreement is the setback that a second delivery has shown, if one has.
func (w *Watcher) disagreement(ctx context.Context) error {
	setback, err := broker.Get[engine.Setback](ctx, w.Broker, w.Hunt.key("differs"))
	if setback != nil {
		return setback
	}
	return err
}

// missWorkers says once which build is lacking, and which there are instead.
func (w *Watcher) missWorkers(ctx context.Context) {
	members, err := w.Broker.RollCall(ctx)
	var builds []string
	for _, m := range members {
		builds = append(builds, m.Build)
	}
	slices.Sort(builds)
	text := "waiting for a worker of build " + w.Hunt.Build
	if len(builds) > 0 {
		text += "; the workers have " + strings.Join(slices.Compact(builds), ", ")
	}
	if test, ok := strings.CutPrefix(w.Hunt.Scenario, projects.TestPrefix); ok {
		text += "; run this binary with 'worker --test " + test + "', in an equal copy of the sources and with the same version of Go"
	} else if len(builds) > 0 {
		text += ", so deploy this binary to them"
	}
	if err == nil && !slices.Contains(builds, w.Hunt.Build) && text != w.lacking {
		w.lacking = text
		w.Note(text)
	}
}

func (w *Watcher) save(ctx context.Context) error {
	h := w.Hunt
	h.Spent, h.Watched = h.Spent+time.Since(h.Watched), time.Now()
	return w.Broker.Put(ctx, huntKeys+h.ID, h)
}

// end closes the round. One that another process has stopped is left alone: the record may be its by now.
func (w *Watcher) end(ctx context.Context, as State) error {
	if w.Hunt.State == Stopped && as == Stopped {
		return nil
	}
	w.Hunt.State = as
	if err := w.save(ctx); err != nil {
		return err
	}
	return w.Broker.Put(ctx, w.Hunt.key("over", w.Hunt.Round), as)
}
