package protocoltest

import (
	"cmp"
	"time"

	"distsim/checker/service"
	"distsim/internal/plan/settings"
	"distsim/nodes/lock/invariant"
	"distsim/sim"
	"distsim/sim/simtest"
)

// Lock adapts a lock with leases and fencing tokens. Servers and MaxStall are optional.
type Lock struct {
	Server  func() sim.Node              // called at every boot
	Servers int                          // 0 means 1
	Lease   time.Duration                // how long a lease lasts; the clients' timing is based on it
	Client  func(p *sim.Proc) LockClient // called at every boot of a client

	// MaxStall is the longest time that a service without faults may go without granting the lock, while clients ask
	// for it. 0 means 30 times Lease.
	MaxStall time.Duration

	// Sizes lists numbers of servers, and each seed chooses one. It has no effect if Servers is set.
	Sizes []int
}

// LockClient is the client side of one lock. Acquire, Renew and Release may block the client's Proc for a limited
// time. They return false after a refusal or a timeout.
type LockClient interface {
	// Acquire tries to take the lock. Tokens begin at 1, and each new holder must get a larger one. A [GuestLock]
	// without fencing tokens may always return 0.
	Acquire() (token uint64, ok bool)

	// Renew tries to extend the lease, with the same token. If the lock has no renewals, it returns false.
	Renew() bool

	// Release tries to give the lock back, and is not retried. The test may or may not call Release after Valid has
	// become false. A client that crashes does not call it.
	Release() bool

	// Valid reports whether the client may rely on its lease now, by its own clock. An invariant calls it too,
	// even while the client is paused or waits in Renew, so it must not block or change anything.
	Valid() bool
}

// Config returns [simtest.Standard] with checks that tokens increase, and that the lock becomes available again, both
// while the clients run and after they have ended. Clocks are exact; use [simtest.Config.WithClockSkew] to add the skew
// that your leases tolerate.
func (l Lock) Config() simtest.Config {
	sizing := l.sizing()
	l = l.complete()
	cfg := audited(l.holder((*holder).audit))
	cfg.Judge = service.Fencing
	cfg.Kit = sizing.kit(1, l.Servers)
	if l.Servers == 1 && len(l.Sizes) == 0 { // such a service has no other size
		cfg.Kit.NotTested = ""
	}
	cfg.Faults.Long = 3 * l.Lease // a lease is often no timer, so Standard cannot measure it
	return cfg
}

// Build adds the servers, clients and invariants to a world.
func (l Lock) Build(w *sim.World) {
	w.Internals().State().Kit = true
	settings.Of(w).Optional = optionalOfLocks
	l.Servers = l.sizing().in(w)
	l = l.complete()
	for range l.Servers {
		w.AddServer(l.Server)
	}
	for _, rule := range invariant.All(invariant.System{}) {
		if rule.Name() == "lock.one-holder" { // the others read the servers
			w.AddInvariant(oneHolder{rule})
		}
	}
	stalls := watchStalls(w, l.MaxStall, "no client got the lock")
	for range clients {
		var token uint64
		w.AddClient(l.holder(func(h *holder) { h.compete(&token, stalls) }))
	}
}

// optionalOfLocks names the renewals, which the history has as tries.
var optionalOfLocks = map[string]string{"try": "renew"}

// oneHolder gives the invariant the name that package service has for the property.
type oneHolder struct{ sim.Invariant }

func (oneHolder) Name() string { return "one-holder" }

func (l Lock) complete() Lock {
	l.Servers = cmp.Or(l.Servers, 1)
	l.MaxStall = cmp.Or(l.MaxStall, 30*l.Lease)
	require(l.Server != nil, "set Lock.Server to the constructor of a server")
	require(l.Servers > 0, "Lock.Servers must not be negative")
	require(l.Lease > 0, "set Lock.Lease to how long a lease lasts")
	require(l.MaxStall >= 10*l.Lease, "Lock.MaxStall must be at least 10 leases, as a holder keeps the lock for several")
	require(l.Client != nil, "set Lock.Client to the constructor of a LockClient")
	return l
}

func (l Lock) holder(work func(*holder)) func() sim.Node {
	return func() sim.Node {
		h := &holder{lease: l.Lease}
		h.Proc = sim.NewProc(func(p *sim.Proc) {
			h.lock = l.Client(p)
			require(h.lock != nil, "Lock.Client returned nil")
			work(h)
		})
		return h
	}
}

func (l Lock) sizing() sizing { return sizing{"Lock", "Servers", l.Servers, l.Sizes} }
