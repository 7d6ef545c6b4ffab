package network

import (
	"maps"
	"time"

	"distsim/internal/guests/system/wire"
	"distsim/sim"
)

// waitTime is for how long Linux keeps the end of a connection that has closed first.
const waitTime = time.Minute

// TimeWait has those ends of one machine, which keep a socket from being bound to their addresses. They outlive
// the process. Ephemeral ports of outgoing connections are left out. A nil table stays empty.
type TimeWait struct {
	ends    map[addresses]closedEnd
	pruneAt int // the number of ends at which those that have expired are removed
}

type addresses struct{ local, peer wire.Addr }

type closedEnd struct {
	reuse wire.Reuse
	since time.Duration
}

func (w *TimeWait) add(a addresses, reuse wire.Reuse, now time.Duration) {
	if w == nil {
		return
	}
	if w.ends == nil {
		w.ends = map[addresses]closedEnd{}
	}
	if len(w.ends) > w.pruneAt {
		maps.DeleteFunc(w.ends, func(_ addresses, e closedEnd) bool { return now-e.since >= waitTime })
		w.pruneAt = 2 * len(w.ends)
	}
	w.ends[a] = closedEnd{reuse, now}
}

func (w *TimeWait) remove(a addresses) {
	if w != nil {
		delete(w.ends, a)
	}
}

// blocks reports whether an end keeps a socket from an address. An option lets it pass only if both have that.
func (w *TimeWait) blocks(at wire.Addr, reuse wire.Reuse, now time.Duration) bool {
	if w == nil {
		return false
	}
	for a, e := range w.ends { //simlint:allow maprange it only asks whether any end matches
		overlaps := a.local == at || at.IP() == 0 && a.local == wire.At(a.local.IP(), at.Port()) // 0.0.0.0 does not cover ::1
		if overlaps && e.reuse&reuse == 0 && now-e.since < waitTime {
			return true
		}
	}
	return false
}

// ApplyTimeWait carries out wire.Bind or wire.TimeWait, and returns its errno. now is the effect's time on the node's clock.
func (s *Stack) ApplyTimeWait(m *wire.Message, now time.Duration) (errno int64) {
	switch a, reuse := (addresses{m.Local, m.Peer}), wire.Reuse(m.N); {
	case m.Kind == wire.Bind && s.TimeWait.blocks(m.Local, reuse, now):
		return errAddressInUse
	case m.Kind == wire.Bind:
	case m.Time == 0:
		s.TimeWait.remove(a)
	default:
		s.TimeWait.add(a, reuse, now)
	}
	return 0
}

func (s *Stack) addresses(port uint16, peer sim.NodeID, peerPort uint16) addresses {
	return addresses{Address(s.env.ID()) | wire.Addr(port), Address(peer) | wire.Addr(peerPort)}
}

// shutDown ends what the connection sends.
func (c *conn) shutDown() {
	if !c.shut {
		c.shut, c.closedFirst = true, !c.finReceived
	}
	c.holdPort()
}

// holdPort starts the connection's time in the table anew, if it belongs there.
func (c *conn) holdPort() {
	accepted := c.id%2 == 0
	if s := c.stack; c.closedFirst && (accepted || !wire.IsEphemeral(c.port)) {
		s.TimeWait.add(s.addresses(c.port, c.peer, c.peerPort), c.reuse, s.now())
	}
}
