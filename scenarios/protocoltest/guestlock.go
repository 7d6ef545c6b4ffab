package protocoltest

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/internal/plan/settings"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// GuestLock adapts an existing lock service with leases. It needs no guest.State: its properties are about the clients.
type GuestLock struct {
	Servers []func() sim.Node                    // n1, n2 and so on, from guest.Program.Node
	Client  func(args ...string) func() sim.Node // the Node method of guest.Func(GuestLockClient(…))
	Lease   time.Duration                        // how long a lease lasts; the clients' timing is based on it
}

const lockMaker = "GuestLockClient"

// workloadLeases is for how many leases the clients compete.
const workloadLeases = 10

// pollsPerLease is how often a holder asks whether its lease is valid.
const pollsPerLease = 100

// Config returns [simtest.Standard] with checks that the lock has at most one holder, that tokens increase, and that
// the lock becomes available again. Clocks are exact; use [simtest.Config.WithClockSkew] to add the skew that your
// leases tolerate.
func (l GuestLock) Config() simtest.Config {
	s := l.settings()
	cfg := audited(s.node(l.Client, auditing))
	cfg.Live = &simtest.Live{Servers: len(l.Servers), Bound: l.bound(), Client: s.node(l.Client, probing)}
	cfg.Judge = simtest.Judges(fencingIfAny, service.OneHolder(l.tolerance()))
	return cfg
}

// bound is that of the liveness check.
func (l GuestLock) bound() time.Duration { return max(100*l.Lease, reconnectTime) }

// tolerance is two polls of a holder, whose clock may be slow.
func (l GuestLock) tolerance() time.Duration { return 2 * l.Lease / pollsPerLease }

// fencingIfAny checks the tokens of a lock that has them.
func fencingIfAny(h []history.Op) ([]checker.Result, error) {
	for _, op := range h {
		if granted, _ := op.Output.(ops.LockResult); granted.Token != 0 {
			return service.Fencing(h)
		}
	}
	return nil, nil
}

// Build adds the servers and clients to a world.
func (l GuestLock) Build(w *sim.World) {
	w.Internals().State().Kit = true
	settings.Of(w).Optional = optionalOfLocks
	s := l.settings()
	for _, server := range l.Servers {
		w.AddServer(server)
	}
	watchAudit(w, l.bound())
	for range clients {
		w.AddClient(s.node(l.Client, writing))
	}
	facts := settings.Of(w)
	facts.Unchecked = append(facts.Unchecked, fmt.Sprintf("two holders for up to %v, which one-holder tolerates, so a clock drift of up to 1%% cannot show; "+
		"a drift of 5%% can", l.tolerance()))
}

func (l GuestLock) settings() clientSettings {
	require(len(l.Servers) > 0, "GuestLock.Servers must have a server")
	requireGuests("each of GuestLock.Servers", l.Servers...)
	require(l.Client != nil, "set GuestLock.Client to the Node method of guest.Func(protocoltest.GuestLockClient(…))")
	require(l.Lease >= time.Millisecond, "set GuestLock.Lease to how long a lease lasts, such as 2 * time.Second")
	return clientSettings{Maker: lockMaker, Timeout: l.Lease}
}

// GuestLockClient returns the main function of the clients of a [GuestLock], for guest.Func.
//
// For each attempt to take the lock, open is called with a unique owner name, and returns a new client. A client that
// is an io.Closer is closed when the next one replaces it, or at the end. A lock without fencing tokens returns the
// token 0. Valid may be called while another goroutine waits in Renew.
func GuestLockClient(open func(owner string) LockClient) func() {
	return func() {
		h := guestHolder{process: startProcess(lockMaker), open: open}
		h.lease = h.Timeout
		switch h.Task {
		case writing:
			h.compete()
		case probing:
			for !h.takeOnce() {
				time.Sleep(time.Since(h.began) / 4)
			}
		case auditing:
			h.takeOnce()
		}
		linger(h.lock)
	}
}

// A guestHolder does what a holder does. Invariants cannot call into its process, so it records when it stops
// relying on its lease.
type guestHolder struct {
	*process
	open  func(owner string) LockClient
	lease time.Duration
	lock  LockClient
	token uint64
}

var errNotAnswered = errors.New("refused, or no answer in time")

func (h *guestHolder) compete() {
	for time.Since(h.began) < workloadLeases*h.lease {
		sleepUpTo(h.lease / 2)
		if h.acquire(5 * h.lease) {
			h.hold()
		}
	}
}

func (h *guestHolder) takeOnce() bool {
	granted := h.acquire(8 * h.lease)
	if granted {
		h.release(func() bool { return true }) // every operation of an audit must succeed
		h.lock.Release()
	}
	return granted
}

// acquire polls often, so that it gets the lock right after a server has freed it.
func (h *guestHolder) acquire(wait time.Duration) bool {
	_, err := record(ops.Lock{Kind: ops.Acquire, Name: lockName, Wait: wait}, func() (any, error) {
		why := "not granted in time"
		for began := time.Now(); time.Since(began) < wait; sleepUpTo(h.lease / 10) {
			h.reopen()
			token, ok := h.lock.Acquire()
			if ok && h.lock.Valid() {
				h.token = token
				return ops.LockResult{Answer: ops.Granted, Token: token}, nil
			}
			if ok {
				why = "Acquire succeeded, but Valid returned false"
				h.lock.Release()
			}
		}
		return nil, errors.New(why)
	})
	return err == nil
}

func (h *guestHolder) reopen() {
	if old, ok := h.lock.(io.Closer); ok {
		old.Close()
	}
	h.lock = h.open(uniqueValue(h.nextID()))
	require(h.lock != nil, "the function of GuestLockClient returned nil")
}

// hold is the critical section. Half of the sections last until the lease expires, and half of those release late.
func (h *guestHolder) hold() {
	renewed := make(chan bool, 1) // empty while a renewal is under way
	renewed <- true
	valid := true
	for renewals := 0; valid && renewals < 3 && rand.N(3) == 0; renewals++ {
		valid = h.work(rand.N(h.lease)) && h.renew(renewed)
	}
	if rand.N(2) == 0 {
		valid = valid && h.work(3*h.lease)
	}
	valid = valid && h.work(rand.N(h.lease/4))
	h.release(func() bool {
		<-renewed
		if !valid {
			sleepUpTo(h.lease / 4)
		}
		return (h.lock.Valid() || rand.N(2) == 0) && h.lock.Release()
	})
}

// work ends early, with false, if the lease does.
func (h *guestHolder) work(d time.Duration) bool {
	began := time.Now()
	return h.relyUntil(func() bool { return time.Since(began) >= d })
}

func (h *guestHolder) relyUntil(done func() bool) (valid bool) {
	for h.lock.Valid() {
		if done() {
			return true
		}
		time.Sleep(h.lease / pollsPerLease)
	}
	return false
}

// renew reports whether the lease has lasted until the answer.
func (h *guestHolder) renew(renewed chan bool) (valid bool) {
	<-renewed
	_, _ = record(ops.Lock{Kind: ops.Try, Name: lockName}, func() (any, error) {
		go func() { renewed <- h.lock.Renew() }()
		valid = h.relyUntil(func() bool { return len(renewed) > 0 })
		if !valid {
			return nil, errors.New("the lease ended before the answer")
		}
		ok := <-renewed
		renewed <- ok
		if !ok {
			return nil, errNotAnswered
		}
		return ops.LockResult{Answer: ops.Renewed, Token: h.token}, nil
	})
	return valid
}

func (h *guestHolder) release(call func() bool) {
	_, _ = record(ops.Lock{Kind: ops.Release, Name: lockName, Token: h.token}, func() (any, error) {
		if !call() {
			return nil, errors.New("left to expire, refused, or no answer in time")
		}
		return ops.LockResult{Answer: ops.Released}, nil
	})
}
