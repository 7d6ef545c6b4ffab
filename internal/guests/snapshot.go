package guests

import "time"

// Deadlock is the property that a guest violates if some of its threads can be seen to wait for ever.
const Deadlock = "deadlock"

// A Snapshot is what the running guests wait for at one instant. Taking it does not change a run.
type Snapshot struct {
	Record uint64        // the latest of the trace
	At     time.Duration // in virtual time, like all times in it
	Final  bool          // it is that of a liveness violation; the others are of Go guests as a fault begins
	Nodes  []State
}

// State is one node's part of a snapshot.
type State struct {
	ID      uint32 // a sim.NodeID
	Native  bool
	Partial bool          // some threads are not listed
	Timer   time.Duration // when its earliest timer is due; 0: it has none
	Threads []Thread      // the oldest first
	Sockets []Socket

	Loopback []uint16 `json:",omitempty"` // the TCP ports that are open only on localhost
}

// A Thread is a goroutine, or a thread of a native program.
type Thread struct {
	ID     int64
	Name   string  // goroutine 7, or thread 101 (postgres)
	State  string  // as in its stack: chan receive, or futex
	Parent int64   // the goroutine that has started it
	Frames []Frame // outside the standard library and distsim, the innermost first
	Within string  // the innermost function, if that is not among Frames: net/http.(*persistConn).roundTrip
	Stack  string  // for a report

	Operations []int // that it has open

	Since time.Duration // when it began to wait; 0: unknown, as for a channel
	Due   time.Duration // when its wait times out; 0: never, or unknown
	Sleep time.Duration // the argument of time.Sleep; 0: unknown

	// Of a wait for a mutex.
	Holder   int64 // 0: unknown
	LockedAt Frame // zero: unknown
}

// A Frame is a call on a stack.
type Frame struct {
	Function string // with the last element of its package: store.(*Pool).Get; "": unknown
	Place    string // pool.go:41, or the file name of a native program or library
}

// A Socket is the end of a TCP connection with another node that the program has not closed.
type Socket struct {
	Peer           uint32
	Port, PeerPort uint16
	KeepAlive      time.Duration // the idle time before its first probe; 0: it is off
	Unread         int           // bytes
	Queued         bool          // the program has not accepted it

	// Threads; 0: none.
	Reader, Writer int64 // are blocked on it, or poll it
	LastReader     int64 // has read its latest data
}

// An Inspected is a Node that can tell its State.
type Inspected interface {
	// Inspect reports false if the program is not running.
	Inspect() (State, bool)

	// LastTimer is when the latest of its timers up to a limit is due. It is 0 if there is none, and for a native program.
	LastTimer(limit time.Duration) time.Duration
}

// Node returns the state of a node, or nil if it was not running.
func (s *Snapshot) Node(id uint32) *State {
	for i := range s.Nodes {
		if s.Nodes[i].ID == id {
			return &s.Nodes[i]
		}
	}
	return nil
}

// Thread returns the one with an ID, or nil.
func (s *State) Thread(id int64) *Thread {
	for i := range s.Threads {
		if s.Threads[i].ID == id {
			return &s.Threads[i]
		}
	}
	return nil
}
