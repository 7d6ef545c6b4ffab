package shard

import (
	"fmt"

	"distsim/internal/text/english"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Request asks the leader of a group to execute an operation on a shard.
type Request struct {
	Process int // the session
	N       int // the operation's number within it; a later attempt has the same
	Group   int
	Epoch   Epoch // of the shard, as far as the router knows
	Op      ops.Op
}

// Reply answers a Request. A refused one says what the server knows.
type Reply struct {
	Done   bool // executed; Result is the answer
	Result ops.Result
	Leader sim.NodeID // of the group; 0: unknown
	Term   raft.Term  // which it leads
	Owner  Shard      // the latest shard that holds the key, as far as the server knows
}

// MapRequest asks a member of the directory for its map. The answer is a *Map.
type MapRequest struct{}

// ChangeKind is how the map changes.
type ChangeKind uint8

const (
	Split ChangeKind = iota + 1 // the shard becomes two, in the same group
	Merge                       // with the next shard, if it is in the same group
	Move                        // to another group, which owns it once it says so
	Moved                       // the other group owns it
)

var changeNames = [...]string{"none", "split", "merge", "move", "moved"}

// String names the change in lower case.
func (k ChangeKind) String() string { return changeNames[k] }

// Change asks the directory to change the map. It has no answer: the map tells. One that does not
// fit the map does nothing, so it can be repeated until it is no longer needed.
type Change struct {
	Kind  ChangeKind
	Shard int
	Epoch Epoch  // of the shard; if it has another one by now, nothing changes
	At    string // Split: the first key of the upper half
	Group int    // Move, Moved: the new owner
}

// Copy brings a piece of a shard to the leader of the group that it moves to. The pieces of one
// attempt are taken in their order.
type Copy struct {
	Shard    Shard     // as its old owner holds it; To is the new one
	Attempt  raft.Term // of the old owner's leader, who begins from the start
	N        int       // of the piece, from 0
	Pairs    []kv.Pair // later ones replace earlier ones
	Last     bool      // the old owner has sealed the shard, and this is the rest
	Requests []byte    // with the last one: the table of requests
}

// CopyReply answers a Copy once the piece is in the log of the new owner.
type CopyReply struct {
	Shard   int
	Epoch   Epoch // of the Copy
	Attempt raft.Term
	Next    int        // the piece that is expected next
	Done    bool       // the new owner has all of the shard
	Refused bool       // the server does not lead the group
	Leader  sim.NodeID // refused: who does; 0: unknown
}

// tick is the timer at which servers repeat what was not answered.
type tick struct{}

// Summary describes the request in a transcript.
func (m *Request) Summary() string {
	return fmt.Sprintf("#%d %v for g%d at epoch %d", m.N, m.Op, m.Group, m.Epoch)
}

// Summary describes the answer in a transcript.
func (m *Reply) Summary() string {
	if m.Done {
		return m.Result.String()
	}
	return fmt.Sprintf("refused: %v leads, g%d owns %v", m.Leader, m.Owner.Group, m.Owner)
}

// Summary describes the question in a transcript.
func (m *MapRequest) Summary() string { return "which map do you have" }

// Summary describes the change in a transcript.
func (m *Change) Summary() string {
	switch what := fmt.Sprintf("%v shard %d of epoch %d", m.Kind, m.Shard, m.Epoch); m.Kind {
	case Split:
		return what + " at " + m.At
	case Merge:
		return what + " with the next one"
	case Moved:
		return fmt.Sprintf("shard %d of epoch %d has moved to g%d", m.Shard, m.Epoch, m.Group)
	default:
		return fmt.Sprintf("%s to g%d", what, m.Group)
	}
}

// Summary describes the piece in a transcript.
func (m *Copy) Summary() string {
	what := fmt.Sprintf("piece %d of %v for g%d: %s", m.N+1, m.Shard, m.Shard.To, english.Plural(len(m.Pairs), "key"))
	if m.Last {
		what += ", the last ones, and all requests"
	}
	return what
}

// Summary describes the acknowledgement in a transcript.
func (m *CopyReply) Summary() string {
	switch {
	case m.Refused:
		return fmt.Sprintf("I do not lead the group, %v does", m.Leader)
	case m.Done:
		return fmt.Sprintf("I have all of shard %d and own it", m.Shard)
	default:
		return fmt.Sprintf("I have %d pieces of shard %d", m.Next, m.Shard)
	}
}
