package remote

import (
	"encoding/gob"
	"errors"
	"net"
	"os"
	"sync"
	"time"

	"distsim/faults"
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

// ServeSubject answers requests on so many connections at once, until the other side hangs up.
func ServeSubject(connections int, decode Decode, s reduce.Subject) error {
	return ServeExperiment(connections, decode, s, experiment.Runner{})
}

// ServeExperiment is ServeSubject for a test that may be an experiment.
func ServeExperiment(connections int, decode Decode, s reduce.Subject, x experiment.Runner) error {
	conns := make([]net.Conn, connections)
	for i := range conns {
		c, err := net.Dial("unix", os.Getenv(AddressVariable))
		if err != nil {
			return err
		}
		defer c.Close()
		conns[i] = c
	}
	errs := make([]error, connections)
	var wg sync.WaitGroup
	for i, c := range conns {
		wg.Go(func() { errs[i] = serve(c, connections, decode, s, x) })
	}
	wg.Wait()
	return errors.Join(errs...)
}

// serve answers one connection.
func serve(c net.Conn, connections int, decode Decode, s reduce.Subject, x experiment.Runner) error {
	gob.Register(value{})
	in, out := gob.NewDecoder(c), gob.NewEncoder(c)
	if err := out.Encode(hello{version, connections, s.Sizes != nil, x.Param}); err != nil {
		return err
	}
	requests, over := make(chan request), make(chan struct{})
	defer close(over)
	go func() {
		defer close(requests)
		for {
			var q request
			if in.Decode(&q) != nil { // the other side has hung up
				go exitUnless(over)
				return
			}
			requests <- q
		}
	}()
	for q := range requests {
		if q.Version != version { // a simctl that has not checked the hello may decode only this part of a reply
			if err := out.Encode(struct{ Problem *problem }{&problem{Text: (&VersionError{version, q.Version}).Error()}}); err != nil {
				return err
			}
			continue
		}
		var r *reply
		if q.Experiment != nil {
			r = q.Experiment.answer(x)
		} else {
			r = q.answer(decode, s)
		}
		r.CPU = hunt.CPUTime()
		if err := out.Encode(r); err != nil {
			return err
		}
	}
	return nil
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

// exitUnless ends the process if the run under way does not end soon: nobody waits for it any
// more, and one that hangs would go on for ever.
func exitUnless(over <-chan struct{}) {
	select {
	case <-over:
	case <-time.After(time.Second):
		os.Exit(1)
	}
}
