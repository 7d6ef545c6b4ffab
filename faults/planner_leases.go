package faults

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/plan/schedule"
	"distsim/sim"
)

// slowHolder is the script that cuts the holder of a lease off with a slow clock, while all other clocks run fast.
// Without a margin for drift, the holder then still trusts its lease when a successor has it.
//
// That overlap is too short for clients to meet by chance. So if the holder is a server, the clients are paused until
// it has a successor. Those that write resume first, and the others after the first write.
func slowHolder() []stage {
	return []stage{
		(*script).awaitHolder, (*script).slowDown,
		(*script).divertWriter, (*script).divertWriter, (*script).divertWriter, (*script).divertWriter,
		(*script).expireLease, (*script).resumeWriters, (*script).resumeReaders,
	}
}

// holder is the node that shows or has just been granted a lock, or else the leader, or else the server in use. It may be 0.
func (p *script) holder() sim.NodeID {
	for _, id := range Holder.among(p.w) {
		if holds(p.w, id) {
			return id
		}
	}
	last := p.cluster.lastSuccess()
	switch {
	case last.locks:
		return last.client
	case p.cluster.count(0, func(r result) bool { return r.locks }) > 0:
		return 0
	case p.cluster.hasRoles() || p.elects():
		return p.cluster.leader(p.w.Servers())
	}
	return last.server
}

func (p *script) elects() bool {
	return p.facts.Test.Kind == schedule.Consensus || p.hasOnlyProbe()
}

// hasOnlyProbe reports whether the servers elect a leader, and no client writes to them.
func (p *script) hasOnlyProbe() bool { return p.facts.Test.Elections }

func (p *script) awaitHolder() {
	p.away = nil
	p.until(p.failoverTime(), func() bool {
		last := p.cluster.lastSuccess()
		return last.ended == p.w.Now() && (last.locks || p.allServed()) && p.holder() != 0
	})
}

func (p *script) slowDown() {
	p.lead = cmp.Or(p.holder(), p.leader())
	p.wait = p.readers()
	p.skewAgainst(p.lead, "clock_drift")
	p.chosen = p.at
	p.lastFor(0)
}

// divertWriter cuts the writers off from a leader until one more has given up on it, and pauses those that have.
// Otherwise they would wait for it throughout the overlap. Once all are paused, their own sleeps run out.
func (p *script) divertWriter() {
	p.lead = cmp.Or(p.lead, p.leader())
	p.skewAgainst(p.lead, "clock_drift")
	writers := without(p.working(), p.wait)
	if !p.elects() || p.lead.IsClient() || len(writers) == 0 {
		p.lastFor(0)
		return
	}
	gaveUp := func(id sim.NodeID) bool {
		failures := p.cluster.count(p.chosen, func(r result) bool { return r.client == id && !r.ok })
		return failures > 0 || *p.cluster.repliers.Of(id) != p.lead
	}
	trying := slices.DeleteFunc(slices.Clone(writers), gaveUp)
	p.pauseClients(without(workload(p.w), trying))
	p.keep(Partition{Groups: [][]sim.NodeID{{p.lead}, writers}})
	if len(trying) == 0 {
		p.lastFor(p.timeout() / 8)
		return
	}
	left := p.failoverTime() - time.Duration(p.at-p.chosen)
	p.until(max(left, 0), func() bool { return slices.ContainsFunc(trying, gaveUp) })
}

// readers lists the clients that have only read. If there is none, it draws one. It never lists all.
func (p *script) readers() []sim.NodeID {
	all := p.working()
	readers := slices.DeleteFunc(slices.Clone(all), func(id sim.NodeID) bool {
		return p.cluster.count(0, func(r result) bool { return r.client == id && r.writes }) > 0
	})
	switch {
	case len(readers) == len(all):
		return nil
	case len(readers) == 0 && len(all) > 1:
		return []sim.NodeID{oneOf(&p.rand, all...)}
	}
	return readers
}

// skewAgainst makes one clock slow or sets it back, and does the opposite to the others that the model lets it.
func (p *script) skewAgainst(id sim.NodeID, kind Kind) {
	one := []sim.NodeID{id}
	all := p.model.skewOf(one, -1)
	if kind == "clock_drift" || p.model.ClockSkew || id.IsClient() && !p.model.aimsAtClients(kind) { // otherwise offsets add up
		all = append(all, p.model.skewOf(others(p.w, one, p.model.aimsAtClients(kind)), 1)...)
	}
	for _, f := range all {
		if f.Kind() == kind {
			p.keep(f)
		}
	}
}

func (p *script) cutHolder() {
	p.lead = cmp.Or(p.lead, p.leader())
	p.skewAgainst(p.lead, "clock_drift")
	p.skewAgainst(p.lead, "clock_offset")
	p.cut([]sim.NodeID{p.lead})
}

// expireLease lasts until there is a successor.
func (p *script) expireLease() {
	p.cutHolder()
	switch {
	case p.lead.IsClient():
		p.until(time.Duration(p.longest()), func() bool {
			return p.cluster.count(p.began(), func(r result) bool { return r.locks && r.client != p.lead }) > 0
		})
	case p.elects():
		p.pauseClients(workload(p.w))
		p.untilElected()
	case p.syncs() > 0:
		p.pauseClients(workload(p.w))
		p.untilSynced()
	default:
		p.untilServed(1)
	}
}

// syncs counts those of the servers that are present.
func (p *script) syncs() (n uint64) {
	for _, id := range p.present() {
		n += p.w.Syncs(id)
	}
	return n
}

// untilSynced ends the stage when a grantor saves its new holder. The first syncs may be for requests that were under way.
func (p *script) untilSynced() {
	before := p.syncs()
	p.until(p.failoverTime(), func() bool {
		if p.w.Now() < p.began()+p.cluster.gap {
			before = p.syncs()
		}
		return p.syncs() > before
	})
}

func (p *script) resumeWriters() {
	p.cutHolder()
	if p.lead.IsClient() {
		p.lastFor(0)
		return
	}
	p.pauseClients(p.wait)
	p.untilServed(1)
}

func (p *script) resumeReaders() {
	p.cutHolder()
	p.lastFor(p.timeout() / 5)
}
