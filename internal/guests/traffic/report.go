package traffic

import "distsim/internal/guests"

// A Reporter refines the payloads of a Conn for reports. It decodes the protocols of Go programs, and leaves out noise.
// Saved plans select requests by what the Conn says of them, so faults and checks never see the refined payload.
type Reporter struct {
	protocol protocol // nil: none is recognized
	halves   [2]half
	ledger
}

// Refine takes each segment once, with what Conn.Decode has returned for it.
func (r *Reporter) Refine(from Side, data []byte, p guests.Payload) guests.Payload {
	if r.protocol == nil && p.Protocol == "" && !r.untracked {
		r.protocol = goProtocol(from, data)
	}
	if r.protocol != nil {
		t := title{ledger: &r.ledger}
		if len(r.halves[from].decode(r.protocol, &t, from, data)) == 0 {
			return t.payload(r.protocol.name())
		}
		*r = Reporter{ledger: ledger{untracked: true}}
	}
	for _, x := range p.Parts { // such as the CONNECT before net/rpc
		r.asked = max(r.asked, x.Number)
	}
	p.Untracked = p.Untracked || r.untracked
	return withoutNoise(p, data)
}

// goProtocol recognizes the start of a stream, which may follow a handshake. It returns nil for any other segment.
func goProtocol(from Side, data []byte) protocol {
	switch {
	case from == Client && beginsRaft(data):
		return &raftTransport{}
	case beginsGob(data):
		return newGob()
	}
	return nil
}
