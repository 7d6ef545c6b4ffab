package host

import (
	"distsim/sim"
	pb "go.etcd.io/raft/v3/raftpb"
)

// The kernel names, counts and filters messages by their Go types, and the library has
// one type for all. Each kind gets one here.
type (
	msgApp           struct{ *Message }
	msgAppResp       struct{ *Message }
	msgVote          struct{ *Message }
	msgVoteResp      struct{ *Message }
	msgPreVote       struct{ *Message }
	msgPreVoteResp   struct{ *Message }
	msgHeartbeat     struct{ *Message }
	msgHeartbeatResp struct{ *Message }
	msgSnap          struct{ *Message }
	msgTimeoutNow    struct{ *Message }
	msgReadIndex     struct{ *Message }
	msgReadIndexResp struct{ *Message }
)

// packet is any of them.
type packet interface{ message() *Message }

func (m *Message) message() *Message { return m }

// typed gives a message the type of its kind. Others than these stay in a machine.
func typed(m *Message) sim.Message {
	switch m.Kind {
	case pb.MsgApp:
		return msgApp{m}
	case pb.MsgAppResp:
		return msgAppResp{m}
	case pb.MsgVote:
		return msgVote{m}
	case pb.MsgVoteResp:
		return msgVoteResp{m}
	case pb.MsgPreVote:
		return msgPreVote{m}
	case pb.MsgPreVoteResp:
		return msgPreVoteResp{m}
	case pb.MsgHeartbeat:
		return msgHeartbeat{m}
	case pb.MsgHeartbeatResp:
		return msgHeartbeatResp{m}
	case pb.MsgSnap:
		return msgSnap{m}
	case pb.MsgTimeoutNow:
		return msgTimeoutNow{m}
	case pb.MsgReadIndex:
		return msgReadIndex{m}
	case pb.MsgReadIndexResp:
		return msgReadIndexResp{m}
	default:
		panic("host: the library sends a " + m.Kind.String() + " to another node")
	}
}
