//go:build linux

package laws

import (
	"fmt"
	"time"

	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// durable lists the services in Go whose servers save their state.
func durable() []subject {
	return []subject{
		inGo("leases", leases,
			bug{Name: "no-fence", Cause: "no-stale-write: stale write"},
			bug{Name: "forgets-lease", Cause: "exclusive-leases: double grant across clients", Exempt: "the overlap ends within a term"},
			bug{Name: "never-expires", Cause: "lock-available: stuck lock", Fatal: true, Volatile: true},
		),
		inGo("tickets", tickets,
			bug{Name: "saves-start", Cause: "unique-ids: repeated id", Derived: "repeated-id"},
			bug{Name: "overruns", Cause: "unique-ids: repeated id", Derived: "repeated-id"},
		),
		inGo("twophase", twoPhase,
			bug{Name: "aborts-alone", Cause: "atomic-commit: disagreement", Derived: "split-decision"},
			bug{Name: "no-recovery", Cause: "atomic-commit: in doubt"},
		),
		inGo("outbox", outbox,
			bug{Name: "skips-errors", Cause: "exactly-once: missing mail"},
			bug{Name: "random-key", Cause: "exactly-once: duplicate mail"},
		),
		inGo("chain", chain,
			bug{Name: "acks-alone", Cause: "linearizable: stale read", Exempt: "later writes repair the key"},
			bug{Name: "forgets-versions", Cause: "linearizable: stale read", Exempt: "later writes repair the key"},
		),
		inGo("quorum", quorum, bug{Name: "forgets-ballot", Cause: "linearizable: stale read", Exempt: "later writes repair the key"}),
	}
}

func leases(p guest.Program) (simtest.Config, func(*sim.World)) {
	const shortestTerm = 980 * time.Millisecond // on a clock that runs fast
	cfg := simtest.Standard()
	cfg.Judge = simtest.Judges(service.Leases, service.ExclusiveFor(shortestTerm), service.OneHolder(10*time.Millisecond))
	cfg.Audit = p.Node("audit-leases")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("leases", supervised(p).Node("leases"))
		w.AddNamedServer("fenced", supervised(p).Node("fenced"))
		w.AddClient(p.Node("tenant"))
		w.AddClient(p.Node("tenant"))
	}
}

func tickets(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard()
	cfg.Judge = service.IncreasingIDsPerClient
	return cfg, func(w *sim.World) {
		w.AddNamedServer("blocks", supervised(p).Node("blocks"))
		w.AddNamedServer("east", p.Node("tickets"))
		w.AddNamedServer("west", p.Node("tickets"))
		w.AddClient(p.Node("visitor", "east"))
		w.AddClient(p.Node("visitor", "west"))
	}
}

func twoPhase(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard()
	cfg.Judge, cfg.Audit = service.AtomicCommit, p.Node("audit-decisions", "debit", "credit")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("coordinator", supervised(p).Node("coordinator", "debit", "credit"))
		w.AddNamedServer("debit", supervised(p).Node("participant"))
		w.AddNamedServer("credit", supervised(p).Node("participant"))
		w.AddClient(p.Node("teller"))
	}
}

func outbox(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard().Protect(sim.Server(2))
	cfg.Judge, cfg.Audit = service.ExactlyOnce, p.Node("audit", "provider", "mail")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("outbox", supervised(p).Node("outbox", "2m"))
		w.AddNamedServer("provider", p.Node("provider"))
		w.AddClient(p.Node("customer", "outbox"))
	}
}

func chain(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.KV())
	return cfg, func(w *sim.World) {
		w.AddNamedServer("primary", supervised(p).Node("primary"))
		w.AddNamedServer("backup", supervised(p).Node("backup"))
		w.AddClient(p.Node("editor"))
		w.AddClient(p.Node("editor"))
	}
}

// quorum has three replicas.
func quorum(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.KV())
	return cfg, func(w *sim.World) {
		for i := range 3 {
			w.AddNamedServer(fmt.Sprint("m", i), supervised(p).Node("member", fmt.Sprint(i)))
		}
		w.AddClient(p.Node("voter"))
		w.AddClient(p.Node("voter"))
	}
}
