package remote

import (
	"context"
	"encoding/gob"
	"errors"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"distsim/faults"
	"distsim/internal/child"
	"distsim/internal/hunt"
	"distsim/internal/hunt/experiment"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// Serves reports whether a test, by its full name, is to answer another process instead of
// running by itself; asked is whether any test is.
func Serves(test string) (this, asked bool) {
	address := os.Getenv(AddressVariable)
	return address != "" && os.Getenv(TestVariable) == test, address != ""
}

// ServesPage reports whether a user waits for each run of this process, at the page of simctl serve.
func ServesPage() bool { return os.Getenv(pageVariable) != "" }

// Decode reads a plan that came as YAML, and Run runs it: what a test does with a request.
type (
	Decode func(data []byte) (faults.Plan, error)
	Run    func(plan faults.Plan, opt run.Options) (*run.Result, error)
)

// A Server is a test that answers another process.
type Server struct {
	Connections int // on so many at once
	Decode      Decode
	Subject     reduce.Subject
	Experiment  experiment.Runner // zero unless the test is one
	Copy        *Command          // see hello

	// Task answers [Host.Do] of another process of the same binary. Both its types must be registered with package gob.
	// The context ends when the other side cancels the task, or hangs up.
	Task func(ctx context.Context, task any) (answer any)

	// Rerun replaces Subject.Run for [Host.Rerun].
	Rerun Run

	hasWorked atomic.Bool // it has got a task
}

// Serve answers requests until the other side hangs up.
func (s *Server) Serve() error {
	conns := make([]net.Conn, s.Connections)
	for i := range conns {
		c, err := net.Dial("unix", os.Getenv(AddressVariable))
		if err != nil {
			return err
		}
		defer c.Close()
		conns[i] = c
	}
	errs := make([]error, len(conns))
	var wg sync.WaitGroup
	for i, c := range conns {
		wg.Go(func() { errs[i] = s.serve(c) })
	}
	wg.Wait()
	return errors.Join(errs...)
}

// serve answers one connection.
func (s *Server) serve(c net.Conn) error {
	gob.Register(value{})
	in, out := gob.NewDecoder(c), gob.NewEncoder(c)
	if err := out.Encode(hello{version, s.Connections, s.Subject.Sizes != nil, s.Experiment.Param, s.Copy}); err != nil {
		return err
	}
	requests, over := make(chan received), make(chan struct{})
	defer close(over)
	go func() {
		defer close(requests)
		receive(in, requests)
		go s.exitUnless(over)
	}()
	for q := range requests {
		if q.Version != version { // a simctl that has not checked the hello may decode only this part of a reply
			if err := out.Encode(struct{ Problem *problem }{&problem{Text: (&VersionError{version, q.Version}).Error()}}); err != nil {
				return err
			}
			continue
		}
		var r *reply
		switch {
		case q.Task != nil:
			s.hasWorked.Store(true)
			r = &reply{Answer: s.Task(q.ctx, q.Task)}
		case q.Rerun:
			s.hasWorked.Store(true)
			r = q.answer(s.Decode, reduce.Subject{Run: s.Rerun})
		case q.Experiment != nil:
			r = q.Experiment.answer(s.Experiment)
		default:
			r = q.answer(s.Decode, s.Subject)
		}
		r.CPU = hunt.CPUTime()
		err := out.Encode(r)
		if _, hungUp := errors.AsType[*net.OpError](err); hungUp && s.hasWorked.Load() { // a worker runs ahead, so its last answer may be needless
			return nil
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// A received request has a context, which the next message ends.
type received struct {
	request
	ctx context.Context
}

// receive passes requests on until the other side hangs up.
func receive(in *gob.Decoder, requests chan<- received) {
	var q request
	for err := in.Decode(&q); err == nil; {
		ctx, cancel := context.WithCancel(context.Background())
		if !q.Cancel {
			requests <- received{q, ctx}
		}
		q = request{}
		err = in.Decode(&q)
		cancel()
	}
}

// answer carries out a request.
func (r *request) answer(decode Decode, s reduce.Subject) *reply {
	if r.Sizes != nil {
		return &reply{Sizes: r.Sizes.answer(s.Sizes)}
	}
	plan, err := decode(r.Plan)
	if err != nil {
		return replyOf(nil, err)
	}
	if r.Rank != nil {
		return r.Rank.answer(s, plan, r.Property)
	}
	if r.Read != nil {
		return r.read(s.Run, plan)
	}
	if r.Draw {
		return drawingOf(s.Run(plan, r.options()))
	}
	result, err := s.Run(plan, r.options())
	out := replyOf(result, err)
	if err == nil && r.Types != nil {
		out.Operations = pack(result.Operations, r.Types)
	}
	return out
}

// abandonedStatus is the exit status of a worker that was still in a run when its test ended.
const abandonedStatus = 75

// exitUnless ends the process if the run under way does not end soon: nobody waits for it any
// more, and one that hangs would go on for ever. A worker is usually in a run then, so it gets more time to reach
// the end of TestMain.
func (s *Server) exitUnless(over <-chan struct{}) {
	limit, status := time.Second, 1
	if s.hasWorked.Load() {
		limit, status = grace-time.Second, abandonedStatus
	}
	select {
	case <-over:
	case <-time.After(limit):
		child.Exit(status)
	}
}
