package host

import (
	"distsim/internal/guests/network"
	"distsim/internal/guests/system/wire"
	"distsim/sim"
)

// A client without an image stands for a program on Docker's host, where servers publish ports on localhost.

// A flow is the datagrams between a port of the node and a server.
type flow struct {
	port   uint16
	server wire.Addr
}

// publishPorts precedes the boot.
func (n *node) publishPorts() {
	for _, p := range n.settings.Ports {
		m := wire.Message{Kind: wire.Divert, Local: wire.Addr(p.Published)}
		if p.UDP {
			m.N = 1
		}
		n.tell(&m)
	}
}

// destination is the Peer of an effect, as the network knows it.
func (n *node) destination(m *wire.Message) wire.Addr {
	if !m.Peer.IsLoopback() || m.Kind == wire.TimeWait || n.isQuery(m) {
		return n.fromProgram(m.Peer)
	}
	for _, p := range n.settings.Ports {
		if p.Published != m.Peer.Port() || p.UDP == (m.Kind == wire.Connect) {
			continue
		}
		server := network.Address(sim.NodeID(p.Node)) | wire.Addr(p.Target)
		if p.UDP {
			n.rememberFlow(flow{m.Local.Port(), server}, m.Peer)
		}
		return server
	}
	return m.Peer
}

func (n *node) rememberFlow(f flow, published wire.Addr) {
	if n.flows == nil {
		n.flows = map[flow]wire.Addr{}
	}
	n.flows[f] = published
}

// source is the Peer of an event, as the program sees it.
func (n *node) source(m *wire.Message) wire.Addr {
	published, isReply := n.flows[flow{m.Local.Port(), m.Peer}]
	if isReply && m.Kind != wire.Accepted {
		return published
	}
	return n.toProgram(m.Peer)
}
