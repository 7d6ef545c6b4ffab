package wire

// An Addr is an IPv4 address<<16 | port. Within a machine, a bit above those marks an address of IPv6.
type Addr int64

// IP is the address without the port.
func (a Addr) IP() uint32 { return uint32(a >> 16) }

// Port is the port without the address.
func (a Addr) Port() uint16 { return uint16(a) }

// IsLoopback reports whether the address is in 127.0.0.0/8, or is ::1.
func (a Addr) IsLoopback() bool { return a.IP()>>24 == 127 }

// WithIP keeps the port and the mark of IPv6.
func (a Addr) WithIP(ip uint32) Addr { return a ^ At(a.IP()^ip, 0) }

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
	Datagram                     // both ways; Peer; Local; Data; ID: its TOS byte; N: 1 if the sender wants to know of Unreachable
	Unreachable                  // both ways: no socket took a Datagram; Peer; Local
	Listen                       // effect; Local; N: PortClosed, PortOpen or PortFull; ID: the receive buffer, or 0; Time: its Reuse; Peer: a listener on loopback, or 0
	Connect                      // effect; Peer; Local; N: its Reuse
	Close                        // effect: Fin, and nothing more will be read; with N 1 it comes back as an event when all is acknowledged or lost
	Configure                    // effect; N and Time: see Timeouts
	Taken                        // effect: the program has accepted it; N: the bytes that it has read; Time: 1 if SO_LINGER is 0
	Buffers                      // effect; N and Time: the sizes of the send and the receive buffer; 0 is SocketBuffer
	Bind                         // effect; Local, with its address; N: a Reuse; Time: the monotonic clock. Ask follows
	TimeWait                     // effect: Local was first to close its connection to Peer within the machine; N and Time as in Bind, or Time 0 after a reset
)

// OfNetwork reports whether a kind is about the network.
func (k Kind) OfNetwork() bool { return k >= 64 && k < 128 }

// Reuse has a bit for SO_REUSEADDR, and one for SO_REUSEPORT.
type Reuse int64

// IsEphemeral reports whether a port is among those that are assigned automatically.
func IsEphemeral(port uint16) bool { return port >= FirstEphemeral && port <= LastEphemeral }

// The states of a TCP port.
const (
	PortClosed = iota
	PortOpen
	PortFull // the backlog of its listener is
)

const (
	// SocketBuffer is the size of the send buffer and of the receive buffer of a connection, unless the program lowers it.
	SocketBuffer = 256 << 10

	// MaxDatagram is the largest payload of UDP.
	MaxDatagram = 65507

	// The range of the ports that are assigned automatically.
	FirstEphemeral, LastEphemeral = 32768, 60999
)

// A Buffer is the size of one of a connection's buffers in bytes; 0 is SocketBuffer.
type Buffer int64

// Size is in bytes.
func (b Buffer) Size() int64 {
	if b <= 0 || b > SocketBuffer {
		return SocketBuffer
	}
	return int64(b)
}

// Step is the least Credit that is worth a message.
func (b Buffer) Step() int64 { return (b.Size() + 3) / 4 }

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
