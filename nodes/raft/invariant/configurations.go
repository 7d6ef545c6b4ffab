package invariant

import (
	"slices"

	"distsim/nodes/raft/members"
	"distsim/sim"
)

// configured is a Node that uses a configuration as soon as it is in its log (dissertation §4.1).
type configured interface {
	Node
	Configuration(i uint64) (c members.Config, ok bool) // that entry i holds, Compacted < i ≤ Last; of 0 the initial one
	InUse() members.Config                              // whose votes it counts
}

// configuration is an entry that holds one.
type configuration struct {
	index uint64
	members.Config
}

// before are the configurations with an index below i.
func before(all []configuration, i uint64) []configuration {
	n := len(all)
	for n > 0 && all[n-1].index >= i {
		n--
	}
	return all[:n]
}

// followConfigurations copies those among the new entries of the node's log. A snapshot holds the
// committed ones up to its last entry.
func (m *member) followConfigurations(k *knowledge, fromSnapshot bool) {
	node, ok := m.node.(configured)
	if !ok {
		return
	}
	kept := before(m.configurations, m.fresh)
	if fromSnapshot {
		kept = slices.Clone(before(k.configurations, m.fresh))
	}
	m.reconfigured = m.reconfigured || fromSnapshot || len(kept) != len(m.configurations)
	m.configurations = kept
	for i := m.fresh; i <= m.now.Last; i++ {
		if c, ok := node.Configuration(i); ok {
			m.configurations, m.reconfigured = append(m.configurations, configuration{i, c}), true
		}
	}
}

// commitConfiguration notes the configuration of an entry that m is the first to commit, if it holds one.
func (k *knowledge) commitConfiguration(m *member, i uint64) {
	if upTo := before(m.configurations, i+1); len(upTo) > 0 && upTo[len(upTo)-1].index == i {
		k.configurations = append(k.configurations, upTo[len(upTo)-1])
	}
}

// R14: a node uses the latest configuration of its log, or else that of its snapshot. What a snapshot
// must hold is known only while all nodes commit the same entries.
func (k *knowledge) membersInForce(m *member) *sim.Violation {
	if !m.reconfigured && m.now.Configured == m.was.Configured || k.broken&(1<<stateMachineSafety) != 0 {
		return nil
	}
	m.reconfigured = false
	node, ok := m.node.(configured)
	if !ok {
		return nil
	}
	want, source := configuration{}, "initial configuration"
	if n := len(m.configurations); n == 0 {
		want.Config, _ = node.Configuration(0)
	} else {
		want, source = m.configurations[n-1], "log"
	}
	if m.now.Compacted > 0 && want.index <= m.now.Compacted {
		source = "snapshot"
	}
	got := node.InUse()
	if sameServers(got.Voters, want.Voters) && sameServers(got.Outgoing, want.Outgoing) {
		return nil
	}
	return k.violation([]string{"members", "log.last"}, []sim.NodeID{m.id},
		"%v uses the voters %s, but its %s has %s", m.id, got.String(), source, want.String()).
		Titled("%v uses other voters than its %s has", m.id, source)
}

func sameServers(a, b []sim.NodeID) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(id sim.NodeID) bool { return !slices.Contains(b, id) })
}
