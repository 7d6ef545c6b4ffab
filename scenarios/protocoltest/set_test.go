package protocoltest_test

import (
	"slices"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/nodes/wal"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const gossipInterval = 100 * time.Millisecond

type (
	setRequest struct {
		ID history.ID
		Op ops.CRDT
	}
	setWrite struct {
		setRequest
		Replaces []history.ID // the writes of the item that its server had
	}
	setGossip struct{ Writes []setWrite }
	gossipDue struct{}
)

// setServer keeps all writes. Those of an item that no other has replaced are concurrent.
type setServer struct {
	removeWins bool
	bug        string
	disk       wal.Journal[setWrite]
	writes     []setWrite
	known      map[history.ID]bool
	replaced   map[history.ID]bool
}

func (s *setServer) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		s.known = map[history.ID]bool{}
		s.replaced = map[history.ID]bool{}
		s.disk.Open(env, "log", s.apply)
		env.Arm(gossipDue{}, gossipInterval)
	case gossipDue:
		env.Send(sim.Server(env.ID().Ordinal()%3+1), setGossip{slices.Clip(s.writes)})
		env.Arm(m, gossipInterval)
	case setGossip:
		for _, w := range m.Writes {
			s.save(w)
		}
	case setRequest:
		if m.Op.Kind == ops.Members {
			env.Reply(env.ReplyTo(), ops.CRDTValue{Kind: ops.Members, Items: s.members()})
			return
		}
		w := setWrite{setRequest: m}
		for _, old := range s.writes {
			if old.Op.Item == m.Op.Item {
				w.Replaces = append(w.Replaces, old.ID)
			}
		}
		s.save(w)
		env.Reply(env.ReplyTo(), ops.CRDTValue{Kind: m.Op.Kind})
	}
}

func (s *setServer) save(w setWrite) {
	if !s.known[w.ID] {
		write(&s.disk, w, s.bug != "unsynced remove" || w.Op.Kind != ops.Remove)
		s.apply(w)
	}
}

func (s *setServer) apply(w setWrite) {
	s.writes = append(s.writes, w)
	s.known[w.ID] = true
	for _, id := range w.Replaces {
		s.replaced[id] = true
	}
}

func (s *setServer) members() []string {
	items := map[ops.CRDTKind][]string{}
	for _, w := range s.writes {
		if !s.replaced[w.ID] {
			items[w.Op.Kind] = append(items[w.Op.Kind], w.Op.Item)
		}
	}
	inserted := slices.Compact(slices.Sorted(slices.Values(items[ops.Insert])))
	return slices.DeleteFunc(inserted, func(item string) bool { return s.removeWins && slices.Contains(items[ops.Remove], item) })
}

func setWith(removeWins bool, bug string) protocoltest.Set {
	s := mySet
	s.RemoveWins = removeWins
	s.Server = func() sim.Node { return &setServer{removeWins: removeWins, bug: bug} }
	return s
}

func TestSet(t *testing.T) {
	for _, s := range []protocoltest.Set{mySet, setWith(true, "")} {
		t.Run("", func(t *testing.T) { passes(t, s.Config().WithClientCrashes(), s.Build) })
	}
}

func TestSetMutants(t *testing.T) {
	testlevel.Costly(t)
	s := setWith(false, "unsynced remove")
	mutant{"unsynced remove", "no-resurrection"}.detect(t, s.Config(), s.Build)

	s = setWith(false, "")
	s.RemoveWins = true
	mutant{"insert wins", "no-resurrection"}.detect(t, s.Config(), s.Build)

	s = setWith(true, "")
	s.RemoveWins = false
	mutant{"remove wins", "no-lost-write"}.detect(t, s.Config(), s.Build)
	s.InsertOnce = true // leaves no conflicts
	passes(t, s.Config(), s.Build)
}
