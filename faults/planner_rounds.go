package faults

import (
	"math"
	"slices"

	"distsim/sim"
)

// Rounds are scenes for bugs of consensus. Those need quorums that barely overlap, and a protocol's own repairs hide
// them: after a partition, a heartbeat or a refusal tells a stale leader the truth. So rounds act on single types of
// messages between servers, whose fields they never read. The ingredients hinder each other, so each seed has only some.

// RoundMode says whether some seeds have rounds. A round is a short period in which the messages of single types
// between servers are dropped or repeated. See Model.RoundMode.
type RoundMode uint8

const (
	RoundsByDefault       RoundMode = iota // like RoundsOn in a Config from simtest.Standard, and otherwise like RoundsOff
	RoundsOn                               // rounds use every fault that the model allows
	RoundsWithinMost                       // like RoundsOn, but no message type is dropped for a whole run
	RoundsWithoutOmission                  // like RoundsOn, but no message is dropped because of its type
	RoundsOff
)

// roundStyle is the part of a style for rounds. Chances are in percent.
type roundStyle struct {
	optional  int // that a type of messages which operations do not need is omitted throughout the run
	link      int // that a round cuts one link
	omissions int // that a round omits one type on one link, for each type and link
	stale     int // that a round keeps a duplicate of a message, to deliver it just before a later one of its type
	replies   int // that servers restart right after they have sent a type of reply

	essential []string // the types that are not optional
}

// useRounds turns a style of scenes into one of rounds.
func (st *style) useRounds(m Model, w *sim.World) {
	r := &stream{seed: st.rand.seed, name: "round style"}
	st.rounds = &roundStyle{}
	st.steps = oneOf(r, 30, 60)
	st.calm = oneOf(r, 50, 50, 100)
	st.rounds.link = oneOf(r, 70, 100)
	if m.Rounds.Omission {
		st.rounds.omissions = oneOf(r, 0, 15)
	}
	if m.Rounds.Lasting {
		st.rounds.optional = oneOf(r, 0, 60, 100, 100)
	}
	if m.Rounds.Essential != nil {
		st.rounds.essential = m.Rounds.Essential()
	}
	if mayStraggle(m, w) && (Straggler{Duplicate: true}).within(m) == nil {
		st.rounds.stale = oneOf(r, 0, 0, 70)
	}
	if m.mayStop("crash") && m.MinDowntime == 0 {
		st.rounds.replies = oneOf(r, 0, 0, 50)
	}
	st.leader = oneOf(r, 0, 90)
	st.drawRecovery(r)
	st.drawWeights(m)
}

// roundState is what the planner has seen of the messages between servers.
type roundState struct {
	types []messageType
	heard sim.PerNode[sim.NodeID] // the sender of each server's latest message
	reply occasion                // that has ended the round; zero: none has
	due   []action                // to take at once, without ending the round
}

// messageType is one type of messages between servers.
type messageType struct {
	name     string
	omitted  bool // throughout the run
	restarts bool // its senders do
	replies  int  // so far
}

// forGood is the number of scenes of a fault that lasts for as long as there are any.
const forGood = math.MaxInt32 / 2

func (s *scenes) watchRounds() {
	s.w.AddInvariant(sim.ObserveSends(s.sentInRound))
	s.w.AddInvariant(sim.Observe(func(w *sim.World, id sim.NodeID) {
		if trigger, _ := w.Trigger(); id.IsServer() && trigger.Kind == sim.KindDeliver {
			*s.round.heard.Of(id) = trigger.Peer
		}
	}))
}

// sentInRound looks at a message that has just left.
func (s *scenes) sentInRound(w *sim.World, from, to sim.NodeID, _ sim.Message) {
	if !from.IsServer() || !to.IsServer() || s.in.over || s.playedAll() {
		return
	}
	r := &w.Trace().Last(1)[0]
	if r.Kind != sim.KindSend {
		return
	}
	t := s.typeNamed(w.Trace().NameOf(&r.Core))
	if t.omitted || r.Fate.Gone() || len(s.todo) > 0 {
		return
	}
	s.releaseDuplicates(t.name, to)
	if !t.restarts || !s.isReply(from, to) {
		return
	}
	const usually = 4 // so that a frequent type does not keep its senders down
	t.replies++
	if s.rand.below(t.replies) < usually {
		s.round.reply = occasion{from: from, to: to}
		s.steps.left = 0
	}
}

// isReply reports whether a message that is leaving goes to the server from which its sender has last heard.
func (s *scenes) isReply(from, to sim.NodeID) bool {
	trigger, _ := s.w.Trigger()
	if trigger.Kind == sim.KindDeliver || trigger.Kind == sim.KindTimer {
		return trigger.Peer == to
	}
	return *s.round.heard.Of(from) == to // it has waited for a sync
}

// typeNamed decides the fate of a type when it first appears. The draws depend on its name, so excerpts keep them.
func (s *scenes) typeNamed(name string) *messageType {
	x := &s.round
	if i := slices.IndexFunc(x.types, func(t messageType) bool { return t.name == name }); i >= 0 {
		return &x.types[i]
	}
	r := &stream{seed: s.rand.seed, name: "type " + name}
	t := messageType{name: name}
	t.omitted = r.chance(s.rounds.optional) && !slices.Contains(s.rounds.essential, name)
	t.restarts = r.chance(s.rounds.replies)
	if t.omitted {
		x.due = append(x.due, action{begin: Filter{Type: name, From: s.w.Servers(), To: s.w.Servers()}, lasts: forGood})
	}
	x.types = append(x.types, t)
	return &x.types[len(x.types)-1]
}

// releaseDuplicates lets some duplicates from earlier rounds overtake a new message of their type.
func (s *scenes) releaseDuplicates(name string, to sim.NodeID) {
	for _, o := range s.open {
		e := &s.in.entries[o.index]
		f, ok := e.Fault.(Straggler)
		if !ok || !f.Duplicate || f.Type != name || f.To[0] != to || e.At >= s.begun[len(s.begun)-1] {
			continue
		}
		ends := func(a action) bool { return a.begin == nil && a.end == o.index }
		if s.in.effects[o.index].hit && !slices.ContainsFunc(s.round.due, ends) && s.rand.chance(50) {
			s.round.due = append(s.round.due, action{end: o.index})
		}
	}
}

// interject plans the actions that are due within a round.
func (s *scenes) interject() {
	s.at = (s.w.Now()/tick + 1) * tick
	s.todo, s.round.due = s.round.due, nil
	s.midScene = true
}

// planRound plans the faults that begin with scene n.
func (s *scenes) planRound(n int) {
	if reply := s.round.reply; reply.from != 0 {
		s.round.reply = occasion{}
		s.rand.seek(n, "restarts")
		s.restartAfter(reply)
		return
	}
	s.planFaults(n)
	s.rand.seek(n, "link")
	if s.rand.chance(s.rounds.link) {
		a, b := s.link()
		s.plan(Partition{Groups: [][]sim.NodeID{a, b}}, 1)
	}
	types := slices.DeleteFunc(slices.Clone(s.round.types), func(t messageType) bool { return t.omitted })
	for _, t := range types {
		s.rand.seek(n, "omit "+t.name)
		s.omit(t.name)
	}
	s.rand.seek(n, "duplicates")
	for k := 0; k < 3 && len(types) > 0 && s.rand.chance(s.rounds.stale); k++ {
		to := sim.Server(1 + s.rand.below(s.model.Servers))
		s.plan(Straggler{Type: oneOf(&s.rand, types...).name, To: []sim.NodeID{to}, Duplicate: true}, oneOf(&s.rand, 2, 8))
	}
}

// link draws two disjoint minorities, which are single servers in a cluster of up to four.
func (s *scenes) link() (a, b []sim.NodeID) {
	rest := s.w.Servers()
	for range max(1, (len(rest)-1)/2) {
		a = append(a, s.rand.take(&rest))
		b = append(b, s.rand.take(&rest))
	}
	return sorted(a), sorted(b)
}

// omit drops a type of messages on some links for a round.
func (s *scenes) omit(name string) {
	for _, from := range s.w.Servers() {
		to := slices.DeleteFunc(s.w.Servers(), func(id sim.NodeID) bool { return id == from || !s.rand.chance(s.rounds.omissions) })
		if len(to) > 0 {
			s.plan(Filter{Type: name, From: []sim.NodeID{from}, To: to}, 1)
		}
	}
}

// restartAfter restarts the sender of a reply, which may forget what it has promised. For a round nobody hears the
// receiver, which would remind it.
func (s *scenes) restartAfter(reply occasion) {
	s.plan(s.restartEntry(reply.from).Fault, 0)
	if s.model.Allows("partition_one_way") {
		peers := without(s.w.Servers(), []sim.NodeID{reply.to})
		s.plan(PartitionOneWay{Scope: Scope{Target: On(reply.to), Way: Out, Peers: peers}}, 1)
	}
}
