//go:build linux && (amd64 || arm64)

package linux

import (
	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// The simulator keeps the connections in TIME-WAIT, as they outlive the process.
// It must be told of those within the machine.

func (v *optionValues) reuse() wire.Reuse { return wire.Reuse(v[optReuseAddr] | v[optReusePort]<<1) }

// checkTimeWait returns EADDRINUSE if a closed connection keeps the socket from an address.
func (t *stream) checkTimeWait(a wire.Addr) errno {
	if !t.s.rules.Has(semantics.TimeWait) || a.Port() == 0 || t.local.inet.Port() != 0 {
		return 0
	}
	for _, covered := range [...]wire.Addr{withPort(loopbackIPv6, a.Port()), wire.At(a.IP(), a.Port())} {
		if !t.covers(a, covered) {
			continue
		}
		t.s.emit(&wire.Message{Kind: wire.Bind, Local: covered, N: int64(t.options.reuse()), Time: hooks.Mono})
		if e := t.s.ask(); e != 0 {
			return e
		}
	}
	return 0
}

// enterTimeWait precedes the end of what a socket sends to its twin.
func (t *stream) enterTimeWait() {
	matters := t.accepted || !wire.IsEphemeral(t.local.inet.Port())
	if t.s.rules.Has(semantics.TimeWait) && t.isTCP() && !t.writeShut && !t.eof && matters {
		t.timeWait = true
		t.s.emit(&wire.Message{
			Kind: wire.TimeWait, Local: t.local.inet, Peer: t.peer.inet, N: int64(t.options.reuse()), Time: hooks.Mono,
		})
	}
}

// leaveTimeWait follows a reset.
func (t *stream) leaveTimeWait() {
	if t != nil && t.timeWait {
		t.timeWait = false
		t.s.emit(&wire.Message{Kind: wire.TimeWait, Local: t.local.inet, Peer: t.peer.inet})
	}
}
