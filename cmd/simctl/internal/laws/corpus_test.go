//go:build linux

package laws

import (
	"strings"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/internal/advice"
	"distsim/internal/hunt"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// A subject is a service of the corpus.
type subject struct {
	name string
	open func(t *testing.T, bugs ...string) hunt.Test
	bugs []bug

	// mask is a bug that shows in every seed. It must hide none of the others.
	mask *bug
}

type bug struct{ name, cause string }

func corpus() []subject {
	return []subject{
		{
			name: "orders", open: inGo(orders("0s")),
			mask: &bug{"two-receipts", "exactly-once: duplicate receipt"},
			bugs: []bug{
				{"gives-up", "exactly-once: missing charge"},
				{"new-key", "exactly-once: duplicate charge"},
				{"spins", "hang: services is in a busy loop, in main.orders"},
			},
		},
		{name: "delayed orders", open: inGo(orders("12s")), bugs: []bug{{"new-key", "exactly-once: duplicate charge"}}},
		{name: "jobs", open: inGo(jobs), bugs: []bug{{"idles-out", "at-least-once: missing run"}}},
		{name: "replica", open: inGo(replica), bugs: []bug{
			{"never-listens", "starts: services does not listen again"},
			{"quits", "starts: services exited with status …"},
			{"keeps-dying", "starts: services exited with status …"},
			{"keeps-quitting", "starts: services exited with status …"},
		}},
		{name: "pastes", open: inGo(pastes), bugs: []bug{{"ignores-sync-error", "at-least-once: missing effect"}}},
		{name: "mutex", open: inGo(mutex), bugs: []bug{{"keeps-lock", "lock-available: stuck lock"}}},
	}
}

// A goTest is a service whose nodes run testdata/laws/services.
type goTest func(p guest.Program) (simtest.Config, func(*sim.World))

func inGo(test goTest) func(*testing.T, ...string) hunt.Test {
	return func(t *testing.T, bugs ...string) hunt.Test {
		t.Helper()
		p := guest.Build(t, "distsim/testdata/laws/services")
		p.Env, p.Hang = []string{"BUGS=" + strings.Join(bugs, " ")}, 400*time.Millisecond
		cfg, build := test(p)
		opened, err := simtest.ForSimctl(cfg, build, advice.GoTest)
		if err != nil {
			t.Fatal(err)
		}
		return opened
	}
}

func supervised(p guest.Program) guest.Program {
	p.Restart = time.Second
	return p
}

func orders(delay string) goTest {
	return func(p guest.Program) (simtest.Config, func(*sim.World)) {
		cfg := simtest.Standard().Protect(sim.Server(1), sim.Server(2))
		cfg.Judge, cfg.Audit = service.ExactlyOnce, p.Node("audit", "provider", "receipt", "charge")
		return cfg, func(w *sim.World) {
			w.AddNamedServer("orders", p.Node("orders", delay))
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
	cfg := simtest.Standard()
	cfg.Faults.Kinds = append(cfg.Faults.Kinds, "sync_fail", "disk_full", "read_error")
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
