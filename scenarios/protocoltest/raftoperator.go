package protocoltest

import (
	"slices"

	"distsim/sim"
)

// These coverage points are required. A Raft that refuses all its operators' requests violates no property.
const (
	votersChanged         = "voters changed"
	leadershipTransferred = "leadership transferred"
)

// leastVoters is how many the operators mean to keep.
const leastVoters = 3

// An operator is a client that reconfigures a Raft. The history has only the operations of the store, so it records none.
type operator struct {
	*sim.Proc
	raft  Raft
	group *raftGroup
	world *sim.World
}

func (r Raft) addOperators(w *sim.World, g *raftGroup) {
	add := func(requests int, pauses sim.Dist, request func(*operator)) {
		w.AddClient(sim.Go(func(p *sim.Proc) {
			o := &operator{Proc: p, raft: r, group: g, world: w}
			for range requests {
				p.NextOp() // so that a plan can limit them
				p.Sleep(p.Duration("think", pauses))
				request(o)
			}
		}))
	}
	if r.changesVoters() {
		for range 2 { // one may reach a new leader while the other waits for the old one
			add(12, sim.Uniform(0, r.Timeout*3/4), (*operator).changeVoters)
		}
	}
	if r.TransferLeadership != nil {
		add(3, sim.Uniform(0, 3*r.Timeout), (*operator).transferLeadership)
	}
}

func (o *operator) changeVoters() {
	before := o.group.voters
	if o.raft.SetVoters == nil || o.raft.ChangeVoter != nil && o.Intn("single", 2) == 0 {
		o.changeOne()
	} else {
		o.changeMany()
	}
	if len(before) > 0 && !slices.Equal(before, o.group.voters) {
		o.Reached(votersChanged)
	}
}

// changeOne decides anew for each attempt, since the other operator may have changed the voters.
func (o *operator) changeOne() {
	servers := o.shuffledServers()
	o.request(func(to sim.NodeID) bool {
		for _, server := range servers {
			votes := slices.Contains(o.group.voters, server)
			if !votes || len(o.group.voters) > leastVoters {
				return o.raft.ChangeVoter(o.Proc, to, server, !votes)
			}
		}
		return false
	})
}

func (o *operator) changeMany() {
	size := leastVoters + o.Intn("voters", o.raft.Servers-leastVoters+1)
	voters := o.shuffledServers()[:size]
	slices.Sort(voters)
	o.request(func(to sim.NodeID) bool { return o.raft.SetVoters(o.Proc, to, slices.Clone(voters)) })
}

func (o *operator) transferLeadership() {
	servers := o.shuffledServers()
	var target sim.NodeID
	var asked sim.Time
	accepted := o.request(func(to sim.NodeID) bool {
		eligible := func(id sim.NodeID) bool {
			return id != to && id != o.group.leader && slices.Contains(o.group.voters, id)
		}
		i := slices.IndexFunc(servers, eligible)
		if i < 0 {
			return false
		}
		target, asked = servers[i], o.world.Now()
		return o.raft.TransferLeadership(o.Proc, to, target)
	})
	o.Sleep(o.raft.Timeout / 2)
	// After a recent fault, the target could have won an ordinary election.
	calm := o.world.HealthySince(servers...) <= max(0, asked-sim.Time(2*o.raft.Timeout))
	if accepted && calm && o.group.leader == target {
		o.Reached(leadershipTransferred)
	}
}

// request reports whether a server has accepted. It mostly asks the latest leader, so as to reach one that has just been elected.
func (o *operator) request(attempt func(to sim.NodeID) bool) bool {
	deadline := o.Elapsed() + 5*o.raft.Timeout
	for o.Elapsed() < deadline {
		to := o.group.leader
		if to == 0 || o.Intn("any server", 4) == 0 {
			to = sim.Server(1 + o.Intn("server", o.raft.Servers))
		}
		if o.group.led && attempt(to) {
			return true
		}
		o.Sleep(o.raft.Timeout / 15)
	}
	return false
}

func (o *operator) shuffledServers() (servers []sim.NodeID) {
	for n := range o.raft.Servers {
		servers = slices.Insert(servers, o.Intn("server", n+1), sim.Server(n+1))
	}
	return servers
}
