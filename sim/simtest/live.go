package simtest

import (
	"fmt"
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// Live is a liveness check, for Config.Live. After the faults have healed, it keeps Servers
// servers healthy, stops the others permanently (by a crash, a pause or isolation), and then
// starts Probe. A run whose probe does not complete within Bound violates the property "progress".
type Live struct {
	Servers int               // how many stay healthy, such as a majority; the seed chooses which
	Bound   time.Duration     // time limit for the probe, after faults have stopped
	Probe   func(p *sim.Proc) // a client that retries one operation until it completes

	// Exempt lists servers that the check never stops, such as a master that the service
	// cannot do without. They count towards Servers. Config.Faults can still hit them earlier.
	Exempt []sim.NodeID
}

// groups says which servers stay healthy.
func (l *Live) groups() []faults.Group {
	if len(l.Exempt) == 0 {
		return faults.AnyOf(l.Servers)
	}
	return []faults.Group{{Members: l.Exempt, Well: len(l.Exempt)}, {Well: l.Servers - len(l.Exempt)}}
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
