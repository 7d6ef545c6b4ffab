package network

import (
	"slices"

	"distsim/internal/guests/system/wire"
	"distsim/sim"
)

func (s *Stack) sendDatagram(m *wire.Message) {
	if len(m.Data) > wire.MaxDatagram {
		return
	}
	p := &packet{name: unreachable, udp: true, seq: m.ID, from: m.Local.Port(), to: m.Peer.Port()}
	if m.Kind == wire.Datagram {
		p.name, p.data, p.asks = s.name("udp", servicePort(p.from, p.to)), slices.Clone(m.Data), m.N == 1
		p.blanked = s.blank(p.data)
	}
	s.Flush() // what was written before leaves before
	s.send(s.nodeAt(m.Peer), p)
}

// servicePort guesses which of two ports is the server's.
func servicePort(from, to uint16) uint16 {
	if wire.IsEphemeral(to) && !wire.IsEphemeral(from) {
		return from
	}
	return to
}

func (s *Stack) onDatagram(from sim.NodeID, p *packet) {
	if s.exited {
		if p.asks {
			s.send(from, &packet{name: unreachable, udp: true, from: p.to, to: p.from})
		}
		return
	}
	m := wire.Message{Kind: wire.Datagram, ID: p.seq, Peer: Address(from) | wire.Addr(p.from), Local: wire.Addr(p.to), Data: p.data}
	if p.name == unreachable {
		m.Kind = wire.Unreachable
	}
	if p.asks {
		m.N = 1
	}
	s.tell(&m)
}
