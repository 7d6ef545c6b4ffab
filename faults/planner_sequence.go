package faults

import (
	"math"
	"slices"
	"time"

	"distsim/sim"
	"distsim/sim/history"
)

// Some bugs of replicas need several faults in a certain order, with progress between them. For example, servers that do
// not persist their term start again from 0 after a restart of all. A member that has missed this then seems to have
// the newest log, and wins the next election. Random scenes hardly ever have that order, so a sequence plays it:
//
//  1. The leader changes a few times.
//  2. One member goes away, and may fall behind.
//  3. All servers restart, and serve without that member.
//  4. The member returns just as the leader goes away, so the next quorum must include it.
//
// The scenes planner plays each stage as a scene, which ends when some operations have succeeded. Then it starts over.

// A sequence is the state of a run that plays one.
type sequence struct {
	failovers int // at the start of each round

	away   sim.NodeID // the latest server that was sent away; it may still believe that it leads
	wanted int        // successes that end the scene
	from   sim.Time   // operations that begin earlier do not count
}

// The stages that follow the failovers of a round.
const (
	leaveStage = iota
	restartStage
	returnStage
	calmStage
	laterStages // their number
)

// stagePatience is how many timeouts a stage waits for its successes. Replicas may need several to reconnect and elect.
const stagePatience = 8

func drawSequence(r *stream) *sequence {
	return &sequence{failovers: oneOf(r, 2, 2, 3), wanted: 1}
}

// watchSequence ends each scene once it has had its successes.
func (s *scenes) watchSequence() {
	s.steps.left = math.MaxInt
	s.w.AddInvariant(sim.Observe(func(_ *sim.World, id sim.NodeID) {
		if id.IsClient() && len(s.todo) == 0 && !s.in.over && s.successes() >= s.sequence.wanted {
			s.steps.left = 0
		}
	}))
}

// stageBegan is when the faults of the scene were all in place, and its restarts were over.
func (s *scenes) stageBegan() sim.Time { return max(s.at, s.sequence.from) }

// successes counts the operations that have begun and succeeded in this scene.
func (s *scenes) successes() (n int) {
	h := s.w.PeekHistory()
	for i := len(h) - 1; i >= 0 && sim.Time(h[i].InvokedAt) >= s.stageBegan(); i-- {
		if h[i].Outcome == history.OK && !h[i].Setup {
			n++
		}
	}
	return n
}

// planStage plans scene n.
func (s *scenes) planStage(n int) {
	q := s.sequence
	s.rand.seek(n, "stage")
	length := q.failovers + laterStages
	firstRound := n <= length
	q.wanted = oneOf(&s.rand, 1, 2)
	switch (n-1)%length - q.failovers {
	case leaveStage:
		s.sendAway(oneOf(&s.rand, s.present()...), returnStage-leaveStage)
	case restartStage:
		q.from = s.restartInGroups(s.w.Servers(), s.timeout()/10, firstRound) // a long outage would use up the clients' operations
		q.wanted = oneOf(&s.rand, 3, 4)                                       // enough for a write, and few enough to leave the clients some operations
	case returnStage:
		s.sendAway(s.presentLeader(), 1)
		q.wanted = oneOf(&s.rand, 4, 6)
	case calmStage:
	default:
		s.sendAway(s.presentLeader(), 1)
	}
}

// present lists the servers that have not been away in the last scene.
func (s *scenes) present() []sim.NodeID {
	return without(s.w.Servers(), []sim.NodeID{s.sequence.away})
}

// presentLeader returns the leader among those. If that is unknown, it draws one.
func (s *scenes) presentLeader() sim.NodeID {
	servers := s.present()
	if id := leader(s.w, s.in.stage.up(servers)); id != 0 {
		return id
	}
	if id := s.steps.leader(&s.in.stage); slices.Contains(servers, id) {
		return id
	}
	return oneOf(&s.rand, servers...)
}

// sendAway separates a server from the others for some scenes. It prefers a partition, which costs no boot. It stops no
// server if MaxDown is a limit, since the restarts need all of that.
func (s *scenes) sendAway(id sim.NodeID, scenes int) {
	m, one := s.model, []sim.NodeID{id}
	s.sequence.away = id
	mayStop := m.MaxDown >= m.Servers
	switch {
	case m.Allows("partition"):
		s.plan(Partition{Groups: [][]sim.NodeID{one, others(s.w, one, true)}}, scenes)
	case m.Allows("isolate"):
		s.plan(Isolate{Target: On(id), Clients: true}, scenes)
	case mayStop && m.MinDowntime == 0:
		s.plan(s.crash(id), scenes)
	}
}

// restartInGroups restarts those of some servers that are up, as many at a time as the model allows, and returns when
// that will be over. Free restarts do not wait for the budget of boots.
func (s *scenes) restartInGroups(ids []sim.NodeID, longest time.Duration, free bool) (over sim.Time) {
	members := without(s.in.stage.up(ids), s.model.Protected)
	var wait sim.Time
	over = s.at
	for group := range slices.Chunk(members, s.model.MaxDown) {
		e := s.restartEntry(group...)
		e.For = max(min(e.For, longest), s.model.MinDowntime)
		s.todo = append(s.todo, action{timed: &e, wait: wait, free: free})
		wait = sim.Time(e.For) + sim.Time(time.Millisecond)
		over += wait
	}
	return over
}

// hasLongAbsence reports whether a member has been away for longer than the model's Most. A replay lets such a fault heal
// before it ends the fault phase, so the seed must do the same.
func (s *scenes) hasLongAbsence() bool { return s.isStaged() && slices.ContainsFunc(s.open, s.isLong) }

func (s *scenes) isLong(o openFault) bool {
	_, most := s.model.lengths()
	return o.ages() && s.w.Now()-s.in.entries[o.index].At >= sim.Time(most)
}
