//go:build linux && (amd64 || arm64)

package linux

import "distsim/internal/guests/system/hooks"

// lingerOn ends a call of close. Under SO_LINGER it waits, even on a socket that does not block, until the peer has
// acknowledged everything or the time is up. d is nil if the descriptor was not open.
func (s *system) lingerOn(d *description) {
	if d == nil {
		return
	}
	t, ok := d.resource.(*stream)
	if !ok || t.undelivered == 0 {
		return
	}
	deadline := after(t.options[optLinger], 0)
	s.net.closing = append(s.net.closing, t)
	for t.undelivered != 0 && hooks.Mono < deadline && !s.interrupted() {
		s.wait(&t.closer, deadline)
	}
	s.net.closing = without(s.net.closing, t)
}

// endLinger wakes the call that waits for a connection, if there is one.
func (n *network) endLinger(id int64) {
	for _, t := range n.closing {
		if t.undelivered == id {
			t.undelivered = 0
			t.closer.wake()
		}
	}
}
