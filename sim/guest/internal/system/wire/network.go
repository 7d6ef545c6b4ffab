package wire

// An Addr is an IPv4 address<<16 | port.
type Addr int64

// Kinds about the network. ID is the connection.
const (
	Accepted  Kind = iota + 64 // event; Peer; Local: the port
	Connected                  // event
	Reset                      // event; Errno
	Data                       // both ways; Data
	Fin                        // both ways
	Datagram                   // both ways; Peer; Local: the port; Data
	Listen                     // effect; Local: the port; N: 1 to begin and 0 to end
	Connect                    // effect; Peer; Local: the port
	Close                      // effect
)

// OfNetwork reports whether a kind is about the network.
func (k Kind) OfNetwork() bool { return k >= 64 && k < 128 }
