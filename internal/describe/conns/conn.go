package conns

import (
	"slices"

	"distsim/internal/describe/faultindex"
	"distsim/internal/guests"
	"distsim/sim"
)

// An Endpoint is a port of a node.
type Endpoint struct {
	Node sim.NodeID
	Port uint16
}

// A Conn is a connection of TCP, or the datagrams between two ports.
type Conn struct {
	Client, Server Endpoint
	Protocol       guests.Protocol
	Messages       []*Message // in the order of sending

	// Unpaired is set if nothing tells which reply is for which request. Its messages then have no exchanges.
	Unpaired bool

	Opened      *sim.Record // the first SYN; nil for UDP
	LastSyn     *sim.Record // the latest transmission of that
	Accepted    *sim.Record // the first SYN-ACK of the process that has the connection; nil: there is none
	Established bool        // the client has received a SYN-ACK
	LastData    *sim.Record // the latest first transmission of data by either end; nil: there is none
	Replaced    bool        // a later connection has its ports

	ClientClosed, ServerClosed *sim.Record       // the first FIN or RST that each has sent
	EndArrived                 *sim.Record       // at the client: the server's, or that of a fault
	Dropped                    *faultindex.Fault // the fault that has made its segments vanish for good

	switched  bool              // to TLS, or to a protocol that the decoder does not know
	exchanges map[int]*Exchange // by their numbers
	segments  map[segmentKey]*segment
}

// ClosedBefore reports whether either end has closed the connection before a record.
func (c *Conn) ClosedBefore(r *sim.Record) bool {
	return precedes(c.ClientClosed, r) || precedes(c.ServerClosed, r)
}

// precedes is false if the first record is nil.
func precedes(a, b *sim.Record) bool { return a != nil && a.Seq < b.Seq }

// Exchange is the one with a number that the decoder has given, or nil.
func (c *Conn) Exchange(number int) *Exchange { return c.exchanges[number] }

// Session is what the client holds by the latest word of a PostgreSQL server. It is empty for other protocols.
func (c *Conn) Session() guests.Session {
	for _, m := range slices.Backward(c.Messages) {
		if m.session != nil {
			return *m.session
		}
	}
	return guests.Session{}
}

// reaches reports whether a packet has arrived at the process that has an end, and not at a later one on its node.
func (c *Conn) reaches(arrival *sim.Record, toServer bool) bool {
	began := c.Opened
	if toServer {
		began = c.Accepted
	}
	return began == nil || began.Inc == arrival.Inc
}
