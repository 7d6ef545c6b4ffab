package cluster

import (
	"time"

	"distsim/internal/check/raftmirror"
	"distsim/internal/guests/observed"
	"distsim/sim"
)

// A monitor shows the states of a group to Raft's invariants. Those need a world, so it has one with a stand-in for each member.
type monitor struct {
	world    *sim.World
	fields   raftmirror.Fields
	states   []*observed.State // by member
	complete bool              // it is shown each state of each member
	rejected string            // why a state does not fit its names
}

// In each round every stand-in takes a step, after which the invariants read it.
const round = time.Millisecond

type standIn struct {
	*monitor
	member int
}

type roundDue struct{}

func (*standIn) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) { env.Arm(roundDue{}, round) }

// These methods implement observed.Node.

func (s *standIn) StateFields() []string  { return s.fields }
func (s *standIn) State() *observed.State { return s.states[s.member] }
func (s *standIn) RejectState(why string) { s.rejected = why }

func newMonitor(members int, fields ...string) *monitor {
	m := &monitor{world: sim.New(sim.Config{}), fields: append([]string{"role", "term"}, fields...), states: make([]*observed.State, members)}
	for i := range members {
		m.world.AddServer(func() sim.Node { return &standIn{m, i} })
	}
	raftmirror.Observe(m.world, m.world.Servers(), m.fields)
	m.world.RunUntil(0)
	return m
}

// show takes the next state of a member, and returns the first violation or nil.
func (m *monitor) show(member int, fields map[string]any) *sim.Violation {
	m.states[member] = &observed.State{Fields: fields}
	if !m.complete {
		return m.runRound()
	}
	m.confirm(member)
	m.runRound()
	if fields["role"] == true { // a new leader or commit outdates all earlier states
		for i := range m.states {
			m.confirm(i)
		}
	}
	return m.runRound()
}

// confirm says that a member has its latest state now. Only such states count for what a majority remembers.
func (m *monitor) confirm(member int) {
	if s := m.states[member]; s != nil {
		m.states[member] = &observed.State{At: time.Duration(m.world.Now()), Fields: s.Fields}
	}
}

func (m *monitor) runRound() *sim.Violation {
	m.world.RunUntil(m.world.Now() + sim.Time(round))
	if found := m.world.Violations(); len(found) > 0 {
		return &found[0]
	}
	return nil
}

// forget ends the incarnation of a member. The monitor may be nil.
func (m *monitor) forget(member int) {
	if m != nil {
		m.states[member] = nil
		m.world.Terminate(sim.Server(member + 1))
		m.world.Restart(sim.Server(member + 1))
		m.runRound()
	}
}
