package served

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"

	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/hunt/remote"
	"distsim/internal/run"
	"distsim/scenarios"
)

// mostOpen is how many builds have a process at a time.
const mostOpen = 4

// builds starts the process of a build when it is needed, and again after it has ended.
type builds struct {
	ctx    context.Context
	env    *subject.Env
	folder Folder
	ref    subject.Ref

	running sync.Mutex // shrinking runs plans in parallel
	opened  []build    // the most recently used last
	hung    []int      // the builds in which a run of the current request has hung
}

type build struct {
	number int
	plan   *subject.Plan // with an Env of its own
}

// rebuild compiles the current sources, and returns the number of that build.
func (b *builds) rebuild() (int, error) {
	n, err := b.folder.reserve()
	if err != nil {
		return 0, err
	}
	_, err = b.open(n)
	if err != nil {
		os.RemoveAll(b.folder.Build(n))
	}
	return n, err
}

func (b *builds) open(n int) (p *subject.Plan, err error) {
	p = b.take(n)
	if p == nil {
		p, err = b.start(n)
	}
	if err != nil {
		return nil, err
	}
	if len(b.opened) == mostOpen { // every path begins at build 1, so that stays
		oldest := slices.IndexFunc(b.opened, func(x build) bool { return x.number != 1 })
		b.take(b.opened[oldest].number).Env.Close()
	}
	b.opened = append(b.opened, build{n, p})
	return p, nil
}

// take removes a build from the open ones; nil if it is not among them.
func (b *builds) take(n int) *subject.Plan {
	for i, x := range b.opened {
		if x.number == n {
			b.opened = slices.Delete(b.opened, i, i+1)
			return x.plan
		}
	}
	return nil
}

func (b *builds) start(n int) (*subject.Plan, error) {
	env := &subject.Env{Program: b.env.Program, Invoked: b.env.Invoked, Known: b.env.Known, Notes: b.env.Notes}
	ref := b.ref
	ref.Kept = b.folder.Build(n)
	p, err := env.Open(b.ctx, ref)
	if err == nil {
		err = b.folder.identify(n, p)
	}
	if err != nil {
		env.Close()
	}
	return p, err
}

// scenario is that of a build.
func (b *builds) scenario(n int) (*scenarios.Scenario, error) {
	p, err := b.open(n)
	if err != nil {
		return nil, err
	}
	if p.Scenario.Elsewhere == nil {
		return p.Scenario, nil
	}
	elsewhere := func(plan faults.Plan, o run.Options) (*run.Result, error) { return b.run(n, plan, o) }
	return &scenarios.Scenario{Name: p.Scenario.Name, Elsewhere: elsewhere}, nil
}

// run closes a process that has ended. One in which a run hangs stays until closeHung, because a new process would wait
// for Config.Hang again.
func (b *builds) run(n int, plan faults.Plan, o run.Options) (*run.Result, error) {
	b.running.Lock()
	defer b.running.Unlock()
	p, err := b.open(n)
	if err != nil {
		return nil, err
	}
	r, err := p.Scenario.Elsewhere(plan, o)
	hang := handlerHang(r)
	if hang != nil {
		b.hung = append(b.hung, n)
	}
	if errors.Is(err, remote.ErrLost) {
		b.take(n).Env.Close()
	}
	if hang != nil && o.Records && len(r.Trace.Records()) == 0 { // there is no run to show
		return nil, fmt.Errorf("the test hangs: %s\n%s", hang.Detail, hang.Stack)
	}
	return r, err
}

// closeHung ends the processes in which a run has hung. That run keeps a processor busy, and has shortened the limit
// of later runs, which would mistake a slow step for a hang.
func (b *builds) closeHung() {
	b.running.Lock()
	defer b.running.Unlock()
	for _, n := range b.hung {
		if p := b.take(n); p != nil {
			p.Env.Close()
		}
	}
	b.hung = nil
}

// handlerHang is the finding of a run without guests that hangs, or nil.
func handlerHang(r *run.Result) *run.Finding {
	if r == nil || !r.Evidence().Memory {
		return nil
	}
	for _, f := range r.Findings {
		if f.Property == run.HangProperty {
			return &f
		}
	}
	return nil
}
