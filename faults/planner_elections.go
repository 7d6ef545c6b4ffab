package faults

import (
	"cmp"
	"slices"
	"time"

	"distsim/sim"
)

// The scripts for servers that have a leader. Sections and figures are those of the Raft paper (Ongaro and Ousterhout 2014).

// isolatedLeader has a leader that still answers clients while its successor takes writes (§8). It returns with
// uncommitted entries as all restart without the successor, so the last write survives only on a follower's disk.
// Then two servers stand for elections that they must lose (§5.4.1): one with a long but old log, and one with a short log.
func isolatedLeader() []stage {
	return []stage{
		(*script).depose, (*script).goOn, (*script).restartWithoutLeader, (*script).serve,
		(*script).outrun, (*script).challenge, (*script).serve,
		(*script).leaveBehind, (*script).challenge, (*script).serve,
	}
}

// rivalCandidates has two candidates ask the same voters in one term, with a restart of the voters in between (§5.2).
// Both then get a majority in turn, so that clients see it if both have won.
func rivalCandidates() []stage {
	return []stage{
		(*script).callElection, (*script).holdRivals, (*script).restartVoters, (*script).releaseRivals,
		(*script).replaceLeader, (*script).serve,
	}
}

// lateVotes has a candidate get its votes in a later term, which another server has won.
func lateVotes() []stage {
	return []stage{(*script).callElection, (*script).delayVotes, (*script).electAnother, (*script).replaceLeader, (*script).serve}
}

// shortTerms is figure 8: two leaders in a row take entries that they cannot replicate. The first returns and spreads
// its old entries, and the second returns before an entry of the new term has followed those.
func shortTerms() []stage {
	return []stage{
		(*script).endTerm, (*script).feedSuccessor, (*script).feedDeposed, (*script).bringBack, (*script).replicateBriefly,
		(*script).replaceLeader, (*script).restartAll,
	}
}

// divergingLogs gives a leader a long log of an old term, and the others a short one of a new term (figure 7). It then
// returns in place of its successor, so a bare majority must elect a leader from both kinds of logs (§5.4.1).
// With three servers, three rounds ask each such majority.
func divergingLogs() []stage {
	return []stage{(*script).feedLeader, (*script).askFollowers, (*script).askWithoutSuccessor}
}

// feedLeader separates all servers, so that the clients find no other leader.
func (p *script) feedLeader() {
	p.lead = p.leader()
	p.away = nil
	p.keep(Partition{Groups: slices.Collect(slices.Chunk(p.w.Servers(), 1))})
	p.lastFor(p.timeout())
}

func (p *script) askFollowers() { p.askWithout(p.lead) }

func (p *script) askWithoutSuccessor() { p.askWithout(p.leader()) }

// askWithout waits for a write for as long as a fault may last. So a bare majority that does not serve is the one that the
// liveness phase asks; see lastConnected.
func (p *script) askWithout(id sim.NodeID) {
	p.cut(p.minority(id, 0))
	p.untilServed(1)
	p.patience = time.Duration(p.longest())
}

// cutLeader cuts the leader off, as the servers that were away return.
func (p *script) cutLeader() {
	p.lead = p.leader()
	p.cut(p.minority(p.lead, 0))
}

// outrun lasts until another leader has acknowledged a write.
func (p *script) outrun() {
	p.cutLeader()
	p.untilServed(1)
}

// depose also holds the readers back, so that they still turn to the old leader afterwards.
func (p *script) depose() {
	p.pauseClients(p.readers())
	p.outrun()
	if p.model.Busy > 0 && !p.repeats { // the restarts must come before the clients end
		p.patience = min(p.patience, p.model.Busy/2)
	}
}

// goOn gives the clients time to see both leaders.
func (p *script) goOn() {
	p.cut(p.away)
	p.untilServed(2 * p.model.Clients)
	p.patience = p.timeout()
}

func (p *script) replaceLeader() {
	p.cutLeader()
	p.untilServed(p.model.Clients + 1)
}

// restartWithoutLeader leaves a follower out instead in some later rounds, so that only the leader has the last write.
func (p *script) restartWithoutLeader() {
	if p.repeats && p.rand.chance(50) {
		p.leaveBehind()
	} else {
		p.replaceLeader()
	}
	p.reboot(p.w.Servers())
}

func (p *script) restartAll() {
	p.reboot(p.w.Servers())
	p.serve()
}

// cutFollowers cuts off a minority without the server lead.
func (p *script) cutFollowers() {
	followers := without(p.present(), []sim.NodeID{p.lead})
	if len(followers) == 0 {
		p.cut(nil)
		return
	}
	p.cut(p.minority(oneOf(&p.rand, followers...), p.lead))
}

func (p *script) leaveBehind() {
	p.lead = p.leader()
	p.cutFollowers()
	p.untilServed(oneOf(&p.rand, 1, 2, 4) * p.model.Clients)
}

// challenge lets the servers that were away reach the followers but not the leader, so they are the first to ask for
// votes. The clients wait, so that the logs stay as they are.
func (p *script) challenge() {
	p.lead = p.leader()
	p.pauseClients(workload(p.w))
	p.keep(Partition{Groups: [][]sim.NodeID{p.away, {p.lead}}})
	p.until(p.timeout(), func() bool { return slices.Contains(p.away, p.cluster.winner(p.w.Servers(), p.began())) })
}

// callElection restarts all servers, which leaves them in one term and without stale connections.
func (p *script) callElection() {
	p.away = nil
	p.reboot(p.w.Servers())
	p.until(p.failoverTime(), func() bool {
		p.lead = p.cluster.candidate(p.present(), p.began()+p.cluster.gap) // earlier messages are greetings
		return p.lead != 0
	})
}

// holdRivals keeps the candidate's request from some servers, and stops them so that they stay in their term.
func (p *script) holdRivals() {
	p.cutFollowers()
	p.pauseRivals()
	p.untilElected()
}

func (p *script) pauseRivals() {
	if p.model.MaxDown >= p.model.Servers {
		p.keep(Pause{Target: p.stoppable(p.away)})
	}
}

// restartVoters cuts the winner off before its first entries arrive.
func (p *script) restartVoters() {
	p.pauseRivals()
	p.lead = p.leader()
	voters := without(p.present(), []sim.NodeID{p.lead})
	p.cut([]sim.NodeID{p.lead})
	p.reboot(voters)
	p.lastFor(p.timeout() / 20)
}

func (p *script) releaseRivals() {
	p.cut(p.away)
	p.untilServed(2)
}

// delayVotes lets the candidate's requests arrive, but not their replies.
func (p *script) delayVotes() {
	p.holdCandidate(In)
	p.lastFor(time.Duration(p.cluster.gap))
}

// electAnother lasts until a later term has a leader.
func (p *script) electAnother() {
	p.holdCandidate(In)
	p.holdCandidate(Out)
	p.untilElected()
}

func (p *script) holdCandidate(way string) {
	p.lead = cmp.Or(p.lead, p.leader())
	p.away = []sim.NodeID{p.lead}
	p.keep(Hold{Scope{Target: On(p.lead), Way: way, Peers: p.present()}})
}

// endTerm lasts until the leader has a successor. One writer goes looking for that, and the other clients wait.
func (p *script) endTerm() {
	p.wait = without(workload(p.w), []sim.NodeID{p.cluster.lastSuccess().client})
	p.pauseClients(p.wait)
	p.cutLeader()
	p.untilElected()
}

// feedSuccessor cuts the successor off too, until a client has sent it a request.
func (p *script) feedSuccessor() {
	p.pauseClients(p.wait)
	p.deposed = p.away
	p.cut(p.deposed)
	p.cutLeader()
	if p.hasOnlyProbe() {
		p.untilServed(1)
		return
	}
	p.until(p.failoverTime(), func() bool { return *p.cluster.askedAt.Of(p.lead) >= p.began() })
}

// feedDeposed lets the waiting clients ask the first leader. They do so this late in order to be there for its replies.
func (p *script) feedDeposed() {
	successor := p.away
	p.cut(p.deposed)
	p.cut(successor)
	p.lastFor(time.Duration(p.cluster.gap))
}

func (p *script) bringBack() {
	p.cut(p.away)
	p.untilElected()
}

// replicateBriefly lasts until a write succeeds, which may be an old one, or for a few heartbeats.
func (p *script) replicateBriefly() {
	p.cut(p.away)
	p.until(p.timeout()/4, p.hasJustWritten)
}
