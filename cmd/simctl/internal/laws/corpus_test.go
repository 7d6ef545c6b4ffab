//go:build linux

package laws

import (
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// noProbe is in the summary of a test whose seeds do not all have the checks of recovery.
const noProbe = "whether the service recovers"

func fromGo() []subject {
	return []subject{
		inGo("orders", orders("0s"),
			bug{Name: "gives-up", Cause: "exactly-once: missing charge", Site: "retry"},
			bug{Name: "new-key", Cause: "exactly-once: duplicate charge", Site: "retry"},
			bug{Name: "spins", Cause: "hang: services is in a busy loop, in main.orders", Site: "retry", Fatal: true},
			bug{Name: "two-receipts", Cause: "exactly-once: duplicate receipt", Always: true},
			bug{Name: "panics", Cause: "panic: out of stock, in main.orders, called by main.listen", Always: true, Fatal: true},
		),
		inGo("delayed orders", orders("12s"), bug{Name: "new-key", Cause: "exactly-once: duplicate charge"}),
		inGo("jobs", jobs, bug{Name: "idles-out", Cause: "at-least-once: missing run", Volatile: true, HiddenBy: noProbe}),
		inGo("replica", replica,
			bug{Name: "never-listens", Cause: "starts: services does not listen again", Site: "boot", Derived: "replica-reboots"},
			bug{Name: "quits", Cause: "starts: services exited with status …", Site: "boot", Derived: "replica-reboots"},
			bug{Name: "keeps-dying", Cause: "starts: services exited with status …", Site: "boot", Derived: "replica-reboots"},
			bug{Name: "keeps-quitting", Cause: "starts: services exited with status …", Site: "boot", Derived: "replica-reboots"},
		),
		inGo("pastes", pastes, bug{Name: "ignores-sync-error", Cause: "at-least-once: missing effect"}),
		inGo("mutex", mutex, bug{Name: "keeps-lock", Cause: "lock-available: stuck lock"}).without("client-crashes"),
		inGo("probed", fronts(true),
			bug{Name: "stops-polling", Cause: "keeps-working: ping is no longer sent", Fatal: true, Volatile: true},
			bug{Name: "leaks", Cause: "capacity: fewer connections at once", Fatal: true, Volatile: true},
			bug{Name: "forgets-call", Cause: "calls-end: GET /submit is never answered", Site: "error", Fatal: true, Exempt: "the handler ends when its caller gives up"},
			bug{Name: "gives-up", Cause: "recovers: the probe fails: cannot submit: … Service Unavailable", Fatal: true, Volatile: true},
			bug{Name: "panics", Cause: "exception: panic, in main.front.func1.1", Site: "error"},
		),
		inGo("browsed", fronts(false),
			bug{Name: "stops-polling", Cause: "keeps-working: ping is no longer sent", Fatal: true, Volatile: true, HiddenBy: noProbe},
			bug{Name: "gives-up", Cause: "recovers: submit: … Service Unavailable", Fatal: true, Volatile: true, HiddenBy: noProbe},
		),
		inGo("catalog", catalog, bug{Name: "keeps-mutex", Cause: "recovers: the probe fails: cannot submit: … Service Unavailable", Fatal: true, Volatile: true}),
		inGo("pricing", pricing,
			bug{Name: "keeps-partial", Cause: "recovers: the probe fails: cannot submit: … Internal Server Error", Fatal: true, Volatile: true},
			bug{Name: "loses-count", Cause: "recovers: the probe fails: cannot submit: … Conflict", Fatal: true, Exempt: "a restart of the journal repairs it"},
			bug{Name: "runs-out", Cause: "recovers: the probe fails: cannot submit: … Service Unavailable", Fatal: true, Volatile: true},
		),
		inGo("inbox", inbox,
			bug{Name: "awaits-reply", Cause: "calls-end: GET /submit is never answered", Fatal: true, Exempt: "a program cannot know that its connection is half-open"},
			bug{Name: "awaits-events", Cause: "recovers: the probe fails: cannot submit: … Not Found", Fatal: true, Exempt: "a program cannot know that its connection is half-open"},
			bug{Name: "drains-pool", Cause: "recovers: the probe fails: cannot submit: … Too Many Requests", Fatal: true, HiddenBy: "no pool with a constant size of 2 to 15 connections was found"},
			bug{Name: "adds-handler", Doubt: doubt.RepeatedWork},
		),
		inGo("queued", queued).without("client-crashes"),
		{name: "journal", audience: advice.GoTest, define: journal, Bugs: []bug{
			{Name: "no-sync", Cause: "at-least-once: missing effect", Derived: "lost-submission"},
		}},
	}
}

// A goTest is a service whose nodes run testdata/laws/services.
type goTest func(p guest.Program) (simtest.Config, func(*sim.World))

func inGo(name string, test goTest, bugs ...bug) subject {
	return subject{name: name, Bugs: bugs, audience: advice.GoTest, define: func(t *testing.T, on string) (simtest.Config, func(*sim.World)) {
		return test(services(t, on))
	}}
}

func services(t *testing.T, bugs string) guest.Program {
	t.Helper()
	p := guest.Build(t, "distsim/testdata/laws/services")
	p.Env, p.Hang = []string{"BUGS=" + bugs}, 400*time.Millisecond
	return p
}

func (s subject) without(settings ...string) subject {
	s.Intolerant = settings
	return s
}

// journal is a native server with clients in Go.
func journal(t *testing.T, bugs string) (simtest.Config, func(*sim.World)) {
	p, store := services(t, bugs), guest.Native(t, testdata+"/laws/common/store.py")
	store.Env = p.Env
	cfg := simtest.Standard()
	cfg.Judge, cfg.Audit = service.AtLeastOnce, p.Node("audit", "store", "")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("store", supervised(store).Node())
		w.AddClient(p.Node("customer", "store"))
	}
}

func supervised(p guest.Program) guest.Program {
	p.Restart = time.Second
	return p
}

func orders(args ...string) goTest {
	return func(p guest.Program) (simtest.Config, func(*sim.World)) {
		cfg := simtest.Standard().Protect(sim.Server(1), sim.Server(2))
		cfg.Judge, cfg.Audit = service.ExactlyOnce, p.Node("audit", "provider", "receipt", "charge")
		return cfg, func(w *sim.World) {
			w.AddNamedServer("orders", p.Node(append([]string{"orders"}, args...)...))
			w.AddNamedServer("provider", p.Node("provider"))
			w.AddClient(p.Node("customer", "orders"))
		}
	}
}

func jobs(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard().Protect(sim.Server(1))
	cfg.Judge, cfg.Audit, cfg.Settle = service.AtLeastOnce, p.Node("probe", "jobs", "run"), time.Minute
	return cfg, func(w *sim.World) {
		w.AddNamedServer("jobs", p.Node("jobs"))
		w.AddNamedServer("runner", p.Node("runner"))
		w.AddClient(p.Node("customer", "jobs"))
	}
}

// fronts has a probe, or else a client that runs again.
func fronts(probed bool) goTest {
	return func(p guest.Program) (simtest.Config, func(*sim.World)) {
		cfg := simtest.Standard()
		cfg.FailOnExceptions = true
		if probed {
			cfg.Probe = p.Node("smoke", "left")
		}
		front := supervised(p)
		front.RestartOnPanic = true
		return cfg, func(w *sim.World) {
			w.AddNamedServer("jobs", p.Node("jobs"))
			w.AddNamedServer("left", front.Node("front"))
			w.AddNamedServer("right", front.Node("front"))
			if !probed {
				w.AddClient(p.Node("browser", "left"))
			}
		}
	}
}

// catalog has many kinds of requests, and a worker that repeats one.
func catalog(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard()
	cfg.Probe = p.Node("smoke", "catalog")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("jobs", p.Node("jobs"))
		w.AddNamedServer("catalog", p.Node("catalog"))
	}
}

// pricing has a spare back end, which it asks only after an error.
func pricing(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard()
	cfg.Probe = p.Node("smoke", "pricing")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("tariffs", p.Node("tariffs"))
		w.AddNamedServer("spare", p.Node("tariffs"))
		w.AddNamedServer("pricing", p.Node("pricing", "tariffs", "spare"))
	}
}

// queued has three contenders that wait for a lock.
func queued(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard().Protect(sim.Server(1))
	cfg.Judge = service.OneHolder(0)
	return cfg, func(w *sim.World) {
		w.AddNamedServer("mutex", p.Node("mutex"))
		for range 3 {
			w.AddClient(p.Node("waiter"))
		}
	}
}

func replica(p guest.Program) (simtest.Config, func(*sim.World)) {
	return simtest.Standard().Protect(sim.Server(1)), func(w *sim.World) {
		w.AddNamedServer("jobs", p.Node("jobs"))
		w.AddNamedServer("replica", supervised(p).Node("replica"))
		correct := p
		correct.Env = nil
		w.AddNamedServer("retiring", correct.Node("replica", "2s"))
		w.AddClient(p.Node("customer", "jobs"))
	}
}

func pastes(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := withDiskErrors(simtest.Standard())
	cfg.Judge, cfg.Audit = service.AtLeastOnce, p.Node("audit-by-keys", "pastes")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("pastes", supervised(p).Node("pastes"))
		w.AddClient(p.Node("customer", "pastes"))
		w.AddClient(p.Node("customer", "pastes"))
	}
}

func mutex(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard().Protect(sim.Server(1))
	cfg.Judge, cfg.Audit = service.Leases, p.Node("try-once")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("mutex", p.Node("mutex"))
		w.AddClient(p.Node("holder"))
		w.AddClient(p.Node("holder"))
	}
}
