package raftmirror

import (
	"fmt"
	"slices"

	"distsim/nodes/raft/members"
	"distsim/sim"
)

// MostServers bounds a group whose voters change, as quorums-overlap tries every split of its servers.
const MostServers = 12

// NewChangingGroup returns a group whose states show their voters. With logged, a server uses a configuration
// as soon as its log has it, and its mirror needs VotersAt.
func NewChangingGroup(logged bool) *Group {
	g := NewGroup(nil)
	g.changing = true
	if logged {
		g.configs = map[logEntry]members.Config{}
	}
	return g
}

func configOf(voters, outgoing []sim.NodeID) members.Config {
	return members.Config{Voters: slices.Sorted(slices.Values(voters)), Outgoing: slices.Sorted(slices.Values(outgoing))}
}

func sameServers(a, b []sim.NodeID) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(id sim.NodeID) bool { return !slices.Contains(b, id) })
}

// followVoters comes before the log is read.
func (m *Mirror) followVoters(s State) {
	booted := m.shown.Configured == 0
	if booted || !sameServers(s.Voters, m.inUse.Voters) || !sameServers(s.Outgoing, m.inUse.Outgoing) {
		m.inUse = configOf(s.Voters, s.Outgoing)
		m.shown.Configured++
	}
	switch {
	case m.group.configs == nil:
	case s.SnapshotIndex > 0:
		m.initial = m.group.initial
	case booted:
		m.initial = configOf(m.VotersAt(0))
		if len(m.initial.Voters) > 0 { // a server that waits to be added may know of none
			m.group.initial = m.initial
		}
	}
}

// followEntry notes the configuration of an entry that the mirror has just got.
func (m *Mirror) followEntry(s State, e logEntry) {
	voters, outgoing := m.VotersAt(e.index)
	if _, known := m.group.configs[e]; known || len(voters) == 0 {
		return
	}
	next := configOf(voters, outgoing)
	m.group.configs[e] = next
	if s.Leader && s.Term == e.term && m.group.unsafe == nil {
		m.group.unsafe = m.checkOverlap(e.index, next, max(m.shown.Commit, s.CommitIndex, s.SnapshotIndex))
	}
}

// checkOverlap compares a leader's new configuration with those that other servers may still decide by: the
// earlier ones of its log, back to the latest that is committed (Ongaro's thesis, sections 4.1 and 4.3).
func (m *Mirror) checkOverlap(index uint64, next members.Config, commit uint64) error {
	for index > 0 {
		index--
		old, ok := m.Configuration(index)
		if !ok {
			continue
		}
		if a, b := disjointQuorums(old, next); a != nil {
			return fmt.Errorf("changes the voters to %s while others may still use %s, so %v and %v can each decide alone", next.String(), old.String(), b, a)
		}
		if index <= commit {
			break
		}
	}
	return nil
}

// disjointQuorums returns a quorum of each configuration without a common server, or nil.
func disjointQuorums(a, b members.Config) (ofA, ofB []sim.NodeID) {
	servers := a.All()
	for set := range 1 << len(servers) {
		ofA = ofA[:0]
		for i, id := range servers {
			if set>>i&1 == 1 {
				ofA = append(ofA, id)
			}
		}
		if !isQuorum(a, ofA) {
			continue
		}
		ofB = slices.DeleteFunc(b.All(), func(id sim.NodeID) bool { return slices.Contains(ofA, id) })
		if isQuorum(b, ofB) {
			return ofA, ofB
		}
	}
	return nil, nil
}

func isQuorum(c members.Config, servers []sim.NodeID) bool {
	return isMajority(c.Voters, servers) && (!c.Joint() || isMajority(c.Outgoing, servers))
}

func isMajority(voters, servers []sim.NodeID) bool {
	n := 0
	for _, id := range servers {
		if slices.Contains(voters, id) {
			n++
		}
	}
	return n > len(voters)/2
}

// overlap is the invariant quorums-overlap. It must follow those that read the servers.
type overlap struct{ group *Group }

func (overlap) Name() string { return "quorums-overlap" }

func (o overlap) Check(_ *sim.World, id sim.NodeID) *sim.Violation {
	if o.group.unsafe == nil {
		return nil
	}
	v := &sim.Violation{Nodes: []sim.NodeID{id}, Detail: fmt.Sprint(id, " ", o.group.unsafe)}
	return v.Titled("%v changes too many voters at once", id)
}

// These methods implement the interfaces joint and configured of package invariant.

func (m *Mirror) Outgoing() []sim.NodeID { return m.inUse.Outgoing }
func (m *Mirror) InUse() members.Config  { return m.inUse }

func (m *Mirror) Configuration(i uint64) (c members.Config, ok bool) {
	if i == 0 {
		return m.initial, true
	}
	c, ok = m.group.configs[logEntry{i, m.terms[i-1]}]
	return c, ok
}
