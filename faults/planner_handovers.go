package faults

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/plan/schedule"
	"distsim/sim"
)

// A bug of clocks shows only for about as long as two clocks differ, around the moment at which one node takes over from
// another. So this script needs a network that is far faster than that, and repeats these stages:
//
//  1. The clocks go to their bounds, with that of the holder on one side. Some clients are held back.
//  2. Right after a write, the holder is cut off, stopped or restarted, or the clocks jump.
//  3. Once there is a successor, the held clients resume one by one, each after the response to the one before.
//
// The holder is a client with a lock, the leader, or else the server that has answered last. The script serves handlers and guests.
func handovers() []stage {
	return []stage{
		(*script).prepareHandover, (*script).restClients, (*script).handOver, (*script).awaitTakeover,
		(*script).releaseClient, (*script).releaseClient, (*script).releaseClient, (*script).finishHandover,
	}
}

// useHandovers gives a style that script. Its clocks have no other faults.
func (st *style) useHandovers(m Model, w *sim.World) {
	st.stages, st.ownSkew = handovers(), true
	st.drawRecovery(&stream{seed: st.rand.seed, name: "patterns"})
	if m.hasThemes(w) {
		st.theme = string(schedule.ClockHandovers)
	}
}

// A handover is the state of one round of the script.
type handover struct {
	direction int64 // of the holder's clock: 1 is ahead and fast, -1 is behind and slow; 0: the clocks are exact
	outage    Fault // of the holder; nil: there is none any more

	lastSeen map[stepKind]sim.Time
	changed  sim.Time // when a server other than the holder has last taken a step of a kind that is new in this round
}

// A stepKind is what the steps of a server have in common while its role stays the same.
type stepKind struct {
	node, peer sim.NodeID
	trigger    int32
	effects    uint64
}

// watchHandovers counts the readings of clocks, and notices a takeover that no view shows.
func (p *script) watchHandovers() {
	for _, id := range others(p.w, nil, true) {
		p.w.Activity(id)
	}
	p.turn.lastSeen = map[stepKind]sim.Time{}
	p.w.AddInvariant(sim.Observe(func(w *sim.World, id sim.NodeID) {
		trigger, seq := w.Trigger()
		if !id.IsServer() || trigger.Peer.IsClient() {
			return
		}
		kind := stepKind{id, trigger.Peer, trigger.Type, w.Trace().Len - seq}
		if last, seen := p.turn.lastSeen[kind]; id != p.lead && (!seen || last < p.chosen) {
			p.turn.changed = w.Now()
		}
		p.turn.lastSeen[kind] = w.Now()
	}))
}

// prepareHandover waits until the service works, so that it shows its holder and who reads a clock.
func (p *script) prepareHandover() {
	p.away, p.wait, p.turn.outage = nil, nil, nil
	p.until(p.failoverTime(), func() bool { return p.hasJustWritten() && p.served() > 0 })
	if p.hasOnlyProbe() {
		p.lastFor(p.timeout())
	}
}

// restClients sets the clocks. A client that it holds back ends its sleep meanwhile, and then asks as soon as it resumes.
func (p *script) restClients() {
	p.lead, p.chosen = cmp.Or(p.holder(), p.leader()), p.at
	if p.turn.direction == 0 || p.rand.chance(50) {
		p.setClocks(oneOf[int64](&p.rand, -1, -1, 1))
	}
	p.wait = p.clientsToHold()
	p.pauseClients(p.wait)
	rested := p.at + sim.Time(p.length(p.timeout()/64, p.timeout()/4))
	if p.wait != nil {
		rested = p.at + sim.Time(p.length(p.timeout()/8, p.timeout()))
	}
	p.until(2*p.timeout(), func() bool { return p.w.Now() >= rested && p.hasJustWritten() })
}

// clientsToHold leaves at least one client free. Clients that compete for a lock are not held, since they must keep asking.
func (p *script) clientsToHold() []sim.NodeID {
	share := 75
	if p.facts.Protocol { // the clients of a test kit follow each write with reads by themselves
		share = 25
	}
	all := p.working()
	takeLocks := p.cluster.count(0, func(r result) bool { return r.locks }) > 0
	if takeLocks || len(all) < 2 || !p.model.aimsAtClients("pause") || !p.rand.chance(share) {
		return nil
	}
	writers := slices.DeleteFunc(slices.Clone(all), func(id sim.NodeID) bool { return !p.hasWritten(id) })
	if len(writers) == 0 {
		writers = all
	}
	rest := without(all, []sim.NodeID{oneOf(&p.rand, writers...)})
	var held []sim.NodeID
	for len(rest) > 0 {
		held = append(held, p.rand.take(&rest))
	}
	if i := slices.IndexFunc(held, p.hasWritten); i > 0 { // the reads are to follow a write
		held[0], held[i] = held[i], held[0]
	}
	return held
}

func (p *script) hasWritten(client sim.NodeID) bool {
	return p.cluster.count(0, func(r result) bool { return r.client == client && r.writes }) > 0
}

// setClocks puts the clock of the holder at its bounds in one direction, and most others at the opposite ones.
func (p *script) setClocks(direction int64) {
	for _, o := range p.open {
		if !o.ages() {
			p.todo = append(p.todo, action{end: o.index})
		}
	}
	p.turn.direction = direction
	with, against := []sim.NodeID{p.lead}, others(p.w, []sim.NodeID{p.lead}, true)
	for mixes := p.rand.chance(30); mixes && len(against) > 1; mixes = p.rand.chance(50) {
		with = append(with, p.rand.take(&against))
	}
	mayOffset := true
	for _, f := range slices.Concat(p.model.skewOf(sorted(with), direction), p.model.skewOf(against, -direction)) {
		f = p.onReaders(f)
		_, isOffset := f.(ClockOffset)
		if f.validate() != nil || p.model.alone(Entry{Fault: f}) != nil || isOffset && !mayOffset {
			continue
		}
		p.plan(f, forGood)
		if isOffset {
			mayOffset = p.model.ClockSkew // otherwise the offsets of both sides add up
		}
	}
}

// onReaders leaves out the servers or the clients of a fault, if the model spares them or if it would have no effect on any
// of them. One node stands for its class, since a follower may read its clock only when it leads.
func (p *script) onReaders(f Fault) Fault {
	_, isDrift := f.(ClockDrift) // it moves timers too
	reads := func(id sim.NodeID) bool { return isDrift || p.w.Activity(id).WallReads > 0 }
	servers := slices.ContainsFunc(p.w.Servers(), reads)
	clients := slices.ContainsFunc(p.w.Clients(), reads) && p.model.aimsAtClients(f.Kind())
	servers = servers || !clients // some read their clocks only at a boot
	target, _ := onlyTarget(f)
	nodes := slices.DeleteFunc(slices.Clone(target.Known()), func(id sim.NodeID) bool { return !either(id.IsServer(), servers, clients) })
	return aimingAt(f, On(nodes...))
}

// handOver lasts until there is a successor, if the holder needs one.
func (p *script) handOver() {
	p.pauseClients(p.wait)
	if holder := p.holder(); holder != 0 {
		p.lead = holder
	}
	outages := p.outagesOfHolder()
	kind := oneOf(&p.rand, outages...)
	if kind == "" || p.rand.chance(25) {
		p.jumpClocks()
	}
	p.lastFor(0)
	switch one := []sim.NodeID{p.lead}; kind {
	case "partition":
		p.away = one
		p.turn.outage = Partition{Groups: [][]sim.NodeID{one, p.present()}}
	case "pause":
		p.away, p.turn.outage = one, Pause{Target: On(p.lead)}
	case "freeze":
		p.away, p.turn.outage = one, Freeze{Target: On(p.lead)}
	case "crash":
		p.restartHolder()
	}
	if p.turn.outage == nil {
		return
	}
	if p.wait != nil && p.rand.chance(75) { // otherwise one client goes on, since only a request may start a takeover
		writer := without(p.working(), p.wait)
		p.pauseClients(writer)
		p.wait = append(writer, p.wait...)
	}
	p.keep(p.turn.outage)
	p.untilSuccessor()
}

// awaitTakeover gives a successor a few round trips to get ready.
func (p *script) awaitTakeover() {
	p.pauseClients(p.wait)
	p.lastFor(0)
	if latency := p.w.Net().Latency.Usual(); p.turn.outage != nil {
		p.keep(p.turn.outage)
		p.lastFor(p.length(2*latency, 16*latency))
	}
}

// outagesOfHolder lists the kinds that the model allows, by their weights. With "", only the clocks jump.
func (p *script) outagesOfHolder() []Kind {
	hasPeers := p.lead.IsClient() || p.model.Servers > 1
	isProtected := slices.Contains(p.model.Protected, p.lead)
	return slices.DeleteFunc([]Kind{"", "partition", "partition", "crash", "crash", "pause", "freeze"}, func(k Kind) bool {
		switch {
		case k == "":
			return false
		case k == "partition":
			return !p.model.Allows(k) || !hasPeers
		case p.lead.IsClient():
			return !p.model.aimsAtClients(k) || isProtected
		}
		return !p.model.mayStop(k) || isProtected
	})
}

// jumpClocks mostly sets the holder's wall clock back, and the others ahead. Half of the time it swaps the two sides instead.
func (p *script) jumpClocks() {
	if p.model.offsets() {
		p.setClocks(oneOf(&p.rand, -1, -p.turn.direction))
	}
	if !p.model.Allows("clock_step") || p.model.Step <= 0 {
		return
	}
	nodes := []sim.NodeID{p.lead}
	if rest := without(p.w.Servers(), nodes); len(rest) > 0 && p.rand.chance(50) {
		nodes = rest
	}
	p.then(0, Entry{Fault: ClockStep{On(nodes...), oneOf(&p.rand, p.model.Step, -p.model.Step)}})
}

// restartHolder is mostly quicker than any message, so that no client waits for a lost one.
func (p *script) restartHolder() {
	latency := p.w.Net().Latency.Usual()
	e := p.restartEntry(p.lead)
	e.For = max(oneOf(&p.rand, latency/8, latency/8, 8*latency).Truncate(time.Duration(tick)), time.Duration(tick), p.model.MinDowntime)
	p.todo = append(p.todo, action{timed: &e, free: !p.repeats})
	p.booted = p.at + sim.Time(len(p.todo))*tick + sim.Time(e.For)
}

// untilSuccessor ends the stage when another node leads or has the lock, or a write has succeeded all the same. Without roles,
// a server seems to take over when it does something new, after the messages that were under way have arrived.
func (p *script) untilSuccessor() {
	p.until(stagePatience*p.timeout(), func() bool {
		hasWritten := p.cluster.count(p.began(), func(r result) bool { return r.ok && r.writes && r.began > p.began() && r.client != p.lead }) > 0
		switch {
		case hasWritten || p.lead.IsClient():
			return hasWritten
		case p.cluster.hasRoles():
			return p.cluster.leader(p.present()) != 0
		case p.elects():
			return p.cluster.winner(p.present(), p.began()) != 0
		}
		return p.turn.changed > p.began()+sim.Time(p.timeout()/16)
	})
}

// releaseClient resumes the next held client. A stopped holder resumes with the second, after the first write of its successor.
func (p *script) releaseClient() {
	p.wait = p.wait[min(1, len(p.wait)):]
	p.pauseClients(p.wait)
	if p.turn.outage != nil {
		p.keep(p.turn.outage)
	}
	if _, stops := p.turn.outage.(stopper); stops {
		p.turn.outage = nil
	}
	latency := p.w.Net().Latency.Usual()
	p.until(p.length(16*latency, 64*latency), func() bool { return p.cluster.count(p.began(), func(result) bool { return true }) > 0 })
}

// finishHandover keeps the old holder cut off for a while, since its lease may outlast the takeover.
func (p *script) finishHandover() {
	if p.turn.outage != nil {
		p.keep(p.turn.outage)
	}
	p.lastFor(p.timeout() / 8)
}
