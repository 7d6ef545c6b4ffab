package remote

import (
	"context"
	"sync"
	"time"

	"distsim/faults"
	"distsim/internal/run"
)

// Patience is for how long a test runs in one process before further ones are started. Tests of this module lower it.
var Patience = time.Second

// mostConnections of a pool are in use.
const mostConnections = 4096

// A Pool has several processes of one test. Unlike goroutines, those share no package variables, so any test can run in parallel.
type Pool struct {
	ctx    context.Context // ends with Close
	cancel context.CancelFunc
	idle   chan *Host // once for each free connection
	starts sync.WaitGroup

	mu    sync.Mutex
	hosts []*Host

	// Run starts copies of the first host, up to a limit.
	copies      *Command
	size, limit int
	firstRun    func() time.Time
}

// NewPool returns one without processes.
func NewPool() *Pool {
	p := &Pool{idle: make(chan *Host, mostConnections), firstRun: sync.OnceValue(time.Now)}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	return p
}

// Pool returns one that owns the host, and has up to so many processes. A test that runs plans in parallel needs only one.
func (h *Host) Pool(limit int) *Pool {
	p := NewPool()
	p.add(h, len(h.all))
	p.size, p.limit = 1, limit
	if len(h.all) == 1 {
		p.copies = h.all[0].said.Copy
	}
	return p
}

// SetLimit replaces the limit of [Host.Pool].
func (p *Pool) SetLimit(limit int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.limit = limit
}

// Grow starts one more process in the background. If that fails, the pool goes on without it. A host that comes with
// an error is never lent, but ends only with the pool, since its TestMain may then remove something that the others need.
func (p *Pool) Grow(start func(context.Context) (*Host, error)) {
	p.starts.Go(func() {
		switch h, err := start(p.ctx); {
		case err == nil:
			p.add(h, len(h.all))
		case h != nil:
			p.add(h, 0)
		}
	})
}

// add lends so many connections of a host.
func (p *Pool) add(h *Host, connections int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.hosts, h.isLent = append(p.hosts, h), connections > 0
	for range min(connections, cap(p.idle)-len(p.idle)) {
		p.idle <- h
	}
}

// Borrow waits for a host that is idle. It returns nil once the pool is closed.
func (p *Pool) Borrow() *Host {
	select {
	case h := <-p.idle:
		return h
	case <-p.ctx.Done():
		return nil
	}
}

// Return lets others borrow a host.
func (p *Pool) Return(h *Host) { p.idle <- h }

// Run is [Host.Run] on any idle host. If it has to wait for one, it also starts a further process.
func (p *Pool) Run(plan faults.Plan, opt run.Options) (*run.Result, error) {
	patience, cancel := context.WithDeadline(p.ctx, p.firstRun().Add(Patience))
	defer cancel()
	h := p.TryBorrow(patience)
	if h == nil {
		if p.mayCopy() {
			p.Grow(p.copies.Start)
		}
		h = p.Borrow()
	}
	if h == nil {
		return nil, ErrLost
	}
	defer p.Return(h)
	return h.Run(plan, opt)
}

// TryBorrow returns nil if no host is idle, now or before the context ends.
func (p *Pool) TryBorrow(ctx context.Context) *Host {
	select {
	case h := <-p.idle:
		return h
	default:
	}
	select {
	case h := <-p.idle:
		return h
	case <-ctx.Done():
		return nil
	}
}

// mayCopy counts the copy that it allows.
func (p *Pool) mayCopy() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.copies == nil || p.size >= p.limit {
		return false
	}
	p.size++
	return true
}

// CPUTime is the sum of [Host.CPUTime].
func (p *Pool) CPUTime() (sum time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, h := range p.hosts {
		sum += h.CPUTime()
	}
	return sum
}

// Close ends all processes. The first ends last, since go test then removes the binary and the temporary folder of the others.
func (p *Pool) Close() {
	p.cancel()
	p.starts.Wait()
	if len(p.hosts) == 0 {
		return
	}
	var others sync.WaitGroup
	for _, h := range p.hosts[1:] {
		others.Go(h.Close)
	}
	if p.copies != nil {
		others.Wait()
	}
	p.hosts[0].Close()
	others.Wait()
}

// Failure is the first [Host.Failure] of the hosts that were lent. It is asked after Close.
func (p *Pool) Failure() error {
	for _, h := range p.hosts {
		if err := h.Failure(); err != nil && h.isLent {
			return err
		}
	}
	return nil
}
