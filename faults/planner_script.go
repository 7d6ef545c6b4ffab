package faults

import (
	"cmp"
	"math"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/plan/schedule"
	"distsim/sim"
)

// A script repeats a few stages, each of which is a scene that ends when the guests have reacted to it: a server has won
// an election, or has acknowledged a write. planner_elections.go, planner_leases.go, planner_handovers.go and
// planner_short.go have the stages.
type script struct {
	*scenes
	cluster *cluster

	repeats  bool          // the first round is over
	done     func() bool   // ends the stage
	patience time.Duration // after which it ends anyway
	planned  sim.Time      // the start of the stage, before its faults
	booted   sim.Time      // when the latest restarts are over
	chosen   sim.Time      // since when the holder of a lease has a slow clock

	lead    sim.NodeID   // the latest leader, candidate or holder that a stage has aimed at
	away    []sim.NodeID // are cut off from the other servers
	deposed []sim.NodeID // were away before those, and still are
	wait    []sim.NodeID // the clients that are held back

	turn    handover // only for planner_handovers.go
	lasting []Fault  // only for planner_short.go: the faults that last until its end
}

// A stage plans the faults of one scene, and calls until. An excerpt plays stages in any order.
type stage func(*script)

// startScript begins with a scene without faults, in which the clients find the leader.
func (s *scenes) startScript() {
	p := &script{scenes: s, cluster: watchCluster(s.w, sim.Time(s.timeout()/50))}
	s.script = p
	if s.facts.Handovers || s.theme == string(schedule.ClockHandovers) {
		p.watchHandovers()
	}
	s.steps.left = math.MaxInt
	p.serve()
	if s.once { // its first stage does the waiting
		p.lastFor(0)
	}
	s.w.AddInvariant(sim.Observe(func(_ *sim.World, id sim.NodeID) {
		if id != 0 && len(s.todo) == 0 && !s.in.over && p.done() {
			s.steps.left = 0
		}
	}))
}

// play plans scene n.
func (p *script) play(n int) {
	p.rand.seek(n, "stage")
	p.planned = p.at
	p.repeats = n > len(p.stages)
	p.stages[(n-1)%len(p.stages)](p)
}

// began is when the faults of the stage were all in place, and its restarts were over.
func (p *script) began() sim.Time { return max(p.at, p.booted) }

func (p *script) until(patience time.Duration, done func() bool) { p.patience, p.done = patience, done }

func (p *script) lastFor(d time.Duration) { p.until(d, func() bool { return false }) }

// failoverTime is the patience of a stage that needs an election, and clients that give up on the old leader.
func (p *script) failoverTime() time.Duration { return 3 * p.timeout() }

// served counts the operations of this stage that have succeeded on the servers that are present.
func (p *script) served() int {
	since := max(p.planned, p.booted)
	return p.cluster.count(since, func(r result) bool {
		return r.ok && r.began >= since && !slices.Contains(p.away, r.server)
	})
}

// untilServed ends the stage after so many successes, right at the acknowledgement of a write.
// A probe makes no writes, so with only that it ends with an election, or soon if none is due.
func (p *script) untilServed(n int) {
	if p.hasOnlyProbe() {
		p.untilElected()
		p.patience = p.timeout() / 2
		return
	}
	p.until(p.failoverTime(), func() bool { return p.hasJustWritten() && p.served() >= n })
}

func (p *script) untilElected() {
	p.until(p.failoverTime(), func() bool { return p.cluster.winner(p.present(), p.began()) != 0 })
}

func (p *script) present() []sim.NodeID { return without(p.w.Servers(), p.away) }

// leader returns that of the servers that are present. If it is unknown, the servers take turns.
func (p *script) leader() sim.NodeID {
	return cmp.Or(p.cluster.leader(p.present()), sim.Server(1+p.lead.Ordinal()%p.model.Servers))
}

// minority is a server with as many others as leave a bare majority. Those are neither away nor spared.
func (p *script) minority(id, spared sim.NodeID) []sim.NodeID {
	group, rest := []sim.NodeID{id}, without(p.present(), []sim.NodeID{id, spared})
	for len(group) < (p.model.Servers-1)/2 && len(rest) > 0 {
		group = append(group, p.rand.take(&rest))
	}
	return sorted(group)
}

// keep has a fault in force during this stage. If the last stage has had it too, it goes on without a break.
func (p *script) keep(f Fault) {
	if f.validate() != nil || p.model.alone(Entry{Fault: f}) != nil {
		return
	}
	for _, o := range p.open {
		e := p.in.entries[o.index]
		if e.Fault.String() == f.String() && p.at-e.At < p.longest() {
			p.todo = slices.DeleteFunc(p.todo, func(a action) bool { return a.begin == nil && a.timed == nil && a.end == o.index })
			return
		}
	}
	p.plan(f, 1)
}

// cut separates some nodes from the other servers. Clients reach both sides.
func (p *script) cut(away []sim.NodeID) {
	p.away = away
	if len(away) == 0 || len(p.present()) == 0 {
		return
	}
	if p.delays && away[0].IsServer() {
		p.keep(Hold{Scope{Target: On(away...), Peers: p.present()}})
		return
	}
	p.keep(Partition{Groups: [][]sim.NodeID{away, p.present()}})
}

// pauseClients leaves out those that have ended, or that the model protects.
func (p *script) pauseClients(clients []sim.NodeID) {
	for _, id := range clients {
		if slices.Contains(p.working(), id) {
			p.keep(Pause{Target: On(id)})
		}
	}
}

// reboot restarts some servers quickly, if the model allows that. The first round does so whatever it costs.
func (p *script) reboot(ids []sim.NodeID) {
	if p.model.mayStop("crash") {
		p.booted = p.restartInGroups(ids, p.timeout()/200, !p.repeats)
	}
}

// working lists the clients that have not ended.
func (p *script) working() []sim.NodeID {
	return slices.DeleteFunc(workload(p.w), func(id sim.NodeID) bool {
		process, isGuest := p.w.Node(id).(guests.Process)
		return isGuest && !process.Running()
	})
}

// allServed reports whether each working client has had a success in this stage, and so knows the leader.
func (p *script) allServed() bool {
	return !slices.ContainsFunc(p.working(), func(id sim.NodeID) bool {
		return p.cluster.count(p.planned, func(r result) bool { return r.ok && r.client == id }) == 0
	})
}

// hasJustWritten reports whether a write has been acknowledged at this instant.
func (p *script) hasJustWritten() bool {
	return p.cluster.count(p.w.Now(), func(r result) bool { return r.ok && r.writes }) > 0
}

// serve is a stage without faults.
func (p *script) serve() {
	p.away = nil
	if p.hasOnlyProbe() {
		p.lastFor(p.timeout() / 5)
		return
	}
	p.until(p.failoverTime(), func() bool { return p.hasJustWritten() && p.served() >= 2*len(p.working()) && p.allServed() })
	if p.model.Busy > 0 && len(p.begun) == 0 { // the clients may have fewer operations, or only reads
		p.patience = min(p.patience, p.model.Busy/4)
	}
}
