package wire

// Kinds about what a guest that is alone finds outside its process.
const (
	Forward Kind = iota + 62 // event, after Alone: the TCP port Local of the guest's machine, and of the server's, leads to the server at Peer
	Missed                   // effect: nothing is where it has tried to reach; N: one of the constants below
)

// What a guest has missed.
const (
	MissedTCP  = iota // Peer
	MissedUDP         // Peer
	MissedUnix        // Name: the path
	MissedName        // Data: the DNS query
)

// NameServer is where such a guest sends its DNS queries: 127.0.0.53.
const NameServer = Addr(127<<24|53)<<16 | 53
