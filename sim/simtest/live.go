package simtest

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// Live is a liveness check, for Config.Live. After the faults have healed, it keeps Servers
// servers healthy, stops the others permanently (by a crash, a pause or isolation), and then
// starts Probe. A run whose probe does not complete within Bound violates the property "progress".
// If Config.Faults lists faults but rules out a power loss, the check stops servers without crashing them.
type Live struct {
	Servers int               // how many stay healthy, such as a majority; the seed chooses which
	Bound   time.Duration     // time limit for the probe, after faults have stopped
	Probe   func(p *sim.Proc) // a client that retries one operation until it completes

	// Exempt lists servers that the check never stops, such as a master that the service
	// cannot do without. They count towards Servers. Config.Faults can still hit them earlier.
	Exempt []sim.NodeID

	// ServersOf, if set, takes the place of Servers. It gets the number of servers in the run, which
	// [CheckWith] may have drawn. For a majority, return n/2 + 1. If it returns 0, Servers applies.
	ServersOf func(n int) int

	// Client, if set, takes the place of Probe. It can be a guest.
	Client func() sim.Node
}

// client is nil if there is none.
func (l *Live) client() func() sim.Node {
	if l.Client != nil || l.Probe == nil {
		return l.Client
	}
	return sim.Go(l.Probe)
}

// nominal is the number of healthy servers until there is a world. Without Servers, it leaves room for a weakening.
func (l *Live) nominal() int { return cmp.Or(l.Servers, len(l.Exempt)+2) }

// fit adapts the check to the size of a world.
func (l Live) fit(w *sim.World) error {
	n, facts := w.ServerCount(), settings.Of(w)
	switch {
	case l.ServersOf != nil:
		healthy := cmp.Or(l.ServersOf(n), l.Servers)
		if healthy < 1 {
			return fmt.Errorf("Config.Live.ServersOf(%d) returned %d; at least one server must stay healthy", n, healthy)
		}
		facts.MoreHealthy = healthy - l.nominal()
		l.Servers = healthy
	case l.Servers <= n/2:
		facts.StallHint = "Config.Live.Servers is less than a majority, so if the size of the cluster is drawn, set Config.Live.ServersOf instead"
	}
	return l.checkExempt(n)
}

// groups says which servers stay healthy.
func (l *Live) groups() []faults.Group {
	if len(l.Exempt) == 0 {
		return faults.AnyOf(l.nominal())
	}
	return []faults.Group{{Members: l.Exempt, Well: len(l.Exempt)}, {Well: l.nominal() - len(l.Exempt)}}
}

// checkExempt validates Exempt for a world with the given number of servers.
func (l *Live) checkExempt(servers int) error {
	if len(l.Exempt) > l.Servers {
		return fmt.Errorf("Config.Live.Exempt lists %d servers, but Servers is %d; Servers includes the exempt ones", len(l.Exempt), l.Servers)
	}
	for i, id := range l.Exempt {
		switch {
		case !id.IsServer():
			return fmt.Errorf("Config.Live.Exempt lists %v, which is not a server", id)
		case id.Ordinal() > servers:
			return fmt.Errorf("Config.Live.Exempt lists %v, but the test has %s", id, count(servers, "server"))
		case slices.Contains(l.Exempt[:i], id):
			return fmt.Errorf("Config.Live.Exempt lists %v twice", id)
		}
	}
	return nil
}

// excludesPowerLoss reports whether the test has a fault model in which no crash loses all unsynced data.
func (c Config) excludesPowerLoss() bool {
	m := c.Faults
	return len(m.Kinds) > 0 && (!m.Allows("crash") || faults.Within(faults.Crash{Model: sim.LoseAll}, m) != nil)
}
