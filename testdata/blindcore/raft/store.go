package raft

import (
	"maps"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// command is a client's request. The zero command is a new leader's no-op.
type command struct {
	ID history.ID
	Op ops.Op
}

// session is a client's latest command and its result.
type session struct {
	N      int
	Result ops.Result
}

// store is the replicated state machine.
type store struct {
	Data     map[string]string
	Sessions map[int]session
}

func newStore() store { return store{map[string]string{}, map[int]session{}} }

func (s store) clone() store { return store{maps.Clone(s.Data), maps.Clone(s.Sessions)} }

// apply executes a command at most once.
func (s store) apply(c command) {
	if c.ID.N > s.Sessions[c.ID.Client].N {
		s.Sessions[c.ID.Client] = session{c.ID.N, s.execute(c.Op)}
	}
}

func (s store) execute(op ops.Op) ops.Result {
	value, found := s.Data[op.Key]
	switch op.Kind {
	case ops.Get:
		return ops.Result{Value: value, Found: found}
	case ops.Put:
		s.Data[op.Key] = op.Value
	case ops.Append:
		s.Data[op.Key] += op.Value
	case ops.Delete:
		delete(s.Data, op.Key)
	case ops.CAS:
		if value != op.Expect {
			return ops.Result{Value: value, Found: found}
		}
		s.Data[op.Key] = op.Value
	}
	return ops.Result{OK: true}
}
