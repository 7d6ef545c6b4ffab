package wire

// An Addr is an IPv4 address<<16 | port.
type Addr int64

// IP is the address without the port.
func (a Addr) IP() uint32 { return uint32(a >> 16) }

// Port is the port without the address.
func (a Addr) Port() uint16 { return uint16(a) }

// At joins an address and a port.
func At(ip uint32, port uint16) Addr { return Addr(ip)<<16 | Addr(port) }

// Kinds about the network between nodes. Only the port of Local counts. ID is the connection: odd if the guest
// has opened it, even if a peer has, and never used again.
const (
	Accepted    Kind = iota + 64 // event; Peer; Local
	Connected                    // event
	Reset                        // both ways: the connection is aborted; Errno of the event: why
	Data                         // both ways; Data
	Fin                          // both ways: no more Data follows
	Credit                       // both ways; N: how many more bytes of Data have left the buffer
	Datagram                     // both ways; Peer; Local; Data; N: 1 if the sender wants to know of Unreachable
	Unreachable                  // both ways: no socket took a Datagram; Peer; Local
	Listen                       // effect; Local; N: PortClosed, PortOpen or PortFull
	Connect                      // effect; Peer; Local
	Close                        // effect: Fin, and nothing more will be read
	Configure                    // effect; N and Time: see Timeouts
	Taken                        // effect: the program has accepted it; N: the bytes that it has read; Time: 1 if SO_LINGER is 0
)

// OfNetwork reports whether a kind is about the network.
func (k Kind) OfNetwork() bool { return k >= 64 && k < 128 }

// The states of a TCP port.
const (
	PortClosed = iota
	PortOpen
	PortFull // the backlog of its listener is
)

const (
	// SocketBuffer is the size of the send buffer and of the receive buffer of a connection.
	SocketBuffer = 256 << 10

	// CreditStep is the least Credit that is worth a message.
	CreditStep = SocketBuffer / 4

	// MaxDatagram is the largest payload of UDP.
	MaxDatagram = 65507

	// The range of the ports that are assigned automatically.
	FirstEphemeral, LastEphemeral = 32768, 60999
)

// Timeouts are the socket options that say when a connection gives up.
type Timeouts struct {
	Idle, Interval uint16 // of keep-alive, in seconds; Idle is 0 if that is off
	Probes         uint16
	User           uint32 // TCP_USER_TIMEOUT, in milliseconds
}

// Message is the effect that gives a connection these timeouts.
func (t Timeouts) Message(id int64) *Message {
	return &Message{Kind: Configure, ID: id, N: int64(t.Idle) | int64(t.Interval)<<16 | int64(t.Probes)<<32, Time: int64(t.User)}
}

// Timeouts decodes a Configure.
func (m *Message) Timeouts() Timeouts {
	return Timeouts{Idle: uint16(m.N), Interval: uint16(m.N >> 16), Probes: uint16(m.N >> 32), User: uint32(m.Time)}
}
