package work

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"distsim/cmd/internal/projects"
	"distsim/cmd/simfleet/internal/broker"
	"distsim/internal/hunt/remote"
	"distsim/scenarios"
)

const (
	lookAround = 10 * time.Second // between two looks for work of other builds
	mostHangs  = 3                // runs that never end, each of which keeps a processor busy
)

// Worker runs the items of its build, one on each of its lanes.
type Worker struct {
	broker.Member
	Broker    *broker.Broker
	Scenarios []*scenarios.Scenario
	Projects  projects.Opener // may be nil; it is not part of the API
	Note      func(string)

	// Standing is set for a worker that outlives hunts. It names the builds that it lacks, and ends
	// after some runs that hang, to be started again.
	Standing bool

	process sync.RWMutex // a range that may be what kills workers has it alone
	hangs   atomic.Int64
}

// Work goes on until the context ends, and hands back what it has not finished.
func (w *Worker) Work(ctx context.Context) error {
	debug.SetGCPercent(400) // as in every hunt
	queue, err := w.Broker.Queue(ctx, w.Build, 0)
	if err != nil {
		return err
	}
	if err := w.Broker.Enrol(w.Member); err != nil {
		return err
	}
	lanes, ctx := errgroup.WithContext(ctx)
	if w.Standing {
		lanes.Go(func() error { return w.nameOtherBuilds(ctx) })
	}
	for range w.Lanes {
		lanes.Go(func() error { return w.lane(ctx, queue) })
	}
	return lanes.Wait()
}

func (w *Worker) lane(ctx context.Context, queue *broker.Queue) error {
	for !w.Standing || w.hangs.Load() < mostHangs {
		lease, err := queue.Take(ctx)
		if err != nil {
			return err
		}
		if err := w.handle(ctx, lease); err != nil {
			return err
		}
	}
	return fmt.Errorf("%d runs hang and cannot be stopped from within this process; restart the worker", w.hangs.Load())
}

// errRoundOver ends the work on an item that is no longer wanted.
var errRoundOver = errors.New("the round is over")

// handle settles a lease. What it tells the server may get lost: then the item comes again.
// It fails if this worker can run no further item.
func (w *Worker) handle(ctx context.Context, lease broker.Lease) error {
	it, err := parseItem(lease.Data())
	if err != nil {
		w.Note(fmt.Sprintf("dropped a message that is not a work item: %v", err))
		_ = lease.Term()
		return nil
	}
	working, stop := context.WithCancelCause(ctx)
	var beats sync.WaitGroup
	beats.Go(func() { w.keep(working, lease, &it.Hunt, stop) })
	err = w.attempt(working, it)
	stop(err)
	beats.Wait()
	switch {
	case err == nil || context.Cause(working) == errRoundOver:
		_ = lease.Ack()
	case ctx.Err() != nil:
		_ = lease.Nak()
	case errors.Is(err, remote.ErrLost):
		_ = lease.Nak()
		return err
	default:
		_ = lease.NakWithDelay(broker.DefaultLease)
		w.complain(ctx, it, err)
	}
	return nil
}

// complain tells the watcher, too. If only results cannot be stored, it would wait for ever.
func (w *Worker) complain(ctx context.Context, it *item, err error) {
	text := fmt.Sprintf("worker %s cannot store seeds %d-%d of hunt %s: %v", w.Name, it.From, it.To, it.Hunt.ID, err)
	w.Note(text)
	ctx, cancel := context.WithTimeout(ctx, broker.MinLease)
	defer cancel()
	_ = w.Broker.Put(ctx, it.Hunt.key("trouble", it.Hunt.Round), text) // if this fails, the watcher's writes fail too
}

// keep renews a lease, and stops the work when its round is over.
func (w *Worker) keep(ctx context.Context, lease broker.Lease, h *Hunt, stop context.CancelCauseFunc) {
	for broker.Sleep(ctx, broker.Heartbeat) {
		_ = lease.InProgress()
		brief, cancel := context.WithTimeout(ctx, broker.Heartbeat/2) // the next beat must not wait
		if state, _ := h.state(brief, w.Broker); state != Running {
			stop(errRoundOver)
		}
		cancel()
	}
}

func (w *Worker) nameOtherBuilds(ctx context.Context) error {
	named := map[string]bool{w.Build: true}
	for goOn := true; goOn; goOn = broker.Sleep(ctx, lookAround) {
		builds, err := w.Broker.Builds(ctx)
		if err != nil {
			return err
		}
		for _, build := range builds {
			if !named[build] {
				named[build] = true
				w.Note(fmt.Sprintf("there is work for build %s, but this worker is build %s", build, w.Build))
			}
		}
	}
	return ctx.Err()
}
