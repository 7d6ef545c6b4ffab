// Package paxos replicates a map with Paxos over whole logs: the leader of a ballot adopts the log of the highest ballot
// that a majority reports, and has each longer version of it accepted. Heartbeats and refusals depose a stale leader
// soon, which hides the bugs from faults that act on whole links.
package paxos

import (
	"slices"
	"time"

	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/testdata/protocols/kv"
)

// Timeout is how long a follower waits for its leader, at least.
const Timeout = 100 * time.Millisecond

// Bug selects a deliberate mistake. Each one violates linearizability.
type Bug int

const (
	// Correct is the protocol without a bug.
	Correct Bug = iota

	// AcceptWithoutPromise accepts a log without raising the promise to its ballot, so a stale leader goes on.
	AcceptWithoutPromise

	// PromiseNotSaved forgets a promise to another server in a crash.
	PromiseNotSaved

	// StalePromise counts a promise for an earlier ballot.
	StalePromise
)

// Cluster returns a function that adds three replicas and three clients to a world.
func Cluster(bug Bug) func(w *sim.World) {
	return func(w *sim.World) {
		for range replicas {
			stable := &stable{}
			w.AddServer(func() sim.Node { return &replica{bug: bug, stable: stable} })
		}
		for range 3 {
			w.AddClient(sim.Go(kv.Client(w.Servers(), Timeout)))
		}
	}
}

// With three replicas, a leader and any other are a majority. Ballot b belongs to the server b%replicas+1.
const replicas = 3

// proposal is a log under a ballot.
type proposal struct {
	Ballot int
	Log    []kv.Request
}

func (p proposal) precedes(q proposal) bool {
	return p.Ballot < q.Ballot || p.Ballot == q.Ballot && len(p.Log) < len(q.Log)
}

type (
	prepare struct{ Ballot int }
	promise struct {
		Ballot   int
		Accepted proposal
	}
	accept    proposal
	accepted  struct{ Ballot, Length int }
	heartbeat struct{ Ballot int }
	refusal   struct{ Ballot int }
	tick      struct{}
)

// stable stands for a disk whose writes are atomic and take no time. It outlives the crashes of its server.
type stable struct {
	promised int
	accepted proposal
}

type replica struct {
	bug      Bug
	stable   *stable `sim:"shared"`
	promised int

	ballot  int // of its own candidacy or leadership; 0: it follows
	leads   bool
	waiting []waiter
}

// waiter is a client whose request is at an index of the log.
type waiter struct {
	index int
	to    sim.ReplyTo
}

func (r *replica) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		r.promised = r.stable.promised
		r.follow(env)
	case tick:
		r.tick(env)
	case prepare:
		if r.admits(env, from, m.Ballot) {
			r.promise(m.Ballot, r.bug != PromiseNotSaved)
			env.Send(from, promise{m.Ballot, r.stable.accepted})
		}
	case promise:
		if r.ballot != 0 && !r.leads && (m.Ballot == r.ballot || r.bug == StalePromise) {
			r.lead(env, m.Accepted)
		}
	case accept:
		if r.bug == AcceptWithoutPromise && m.Ballot >= r.promised || r.admits(env, from, m.Ballot) {
			r.accept(env, from, proposal(m))
		}
	case accepted:
		if r.leads && m.Ballot == r.ballot {
			r.answer(env, m.Length)
		}
	case heartbeat:
		if r.admits(env, from, m.Ballot) {
			r.promise(m.Ballot, true)
		}
	case refusal:
		if m.Ballot > r.promised {
			r.promise(m.Ballot, true)
			r.follow(env)
		}
	case kv.Request:
		r.request(env, m)
	}
}

// admits refuses a ballot below the promise, and otherwise follows it.
func (r *replica) admits(env *sim.Env, from sim.NodeID, ballot int) bool {
	if ballot < r.promised {
		env.Send(from, refusal{r.promised})
		return false
	}
	r.follow(env)
	return true
}

func (r *replica) promise(ballot int, save bool) {
	r.promised = ballot
	if save {
		r.stable.promised = ballot
	}
}

func (r *replica) follow(env *sim.Env) {
	r.ballot, r.leads, r.waiting = 0, false, nil
	env.Arm(tick{}, env.Duration("timeout", sim.Uniform(Timeout, 2*Timeout)))
}

func (r *replica) tick(env *sim.Env) {
	if r.leads {
		broadcast(env, heartbeat{r.ballot})
		env.Arm(tick{}, Timeout/4)
		return
	}
	r.follow(env)
	r.ballot = (max(r.promised, r.stable.accepted.Ballot)/replicas+1)*replicas + env.ID().Ordinal() - 1
	r.promise(r.ballot, true)
	broadcast(env, prepare{r.ballot})
}

func (r *replica) lead(env *sim.Env, reported proposal) {
	own := &r.stable.accepted
	if own.precedes(reported) {
		*own = reported
	}
	own.Ballot = r.ballot
	r.leads = true
	r.tick(env)
}

func (r *replica) accept(env *sim.Env, from sim.NodeID, p proposal) {
	if r.bug != AcceptWithoutPromise {
		r.promise(p.Ballot, true)
	}
	if own := &r.stable.accepted; own.Ballot != p.Ballot || own.precedes(p) {
		*own = p
	}
	env.Send(from, accepted{p.Ballot, len(p.Log)})
}

func (r *replica) request(env *sim.Env, m kv.Request) {
	if !r.leads {
		env.Reply(env.ReplyTo(), kv.Reply{Refused: true})
		return
	}
	own := &r.stable.accepted
	own.Ballot = r.ballot
	index := slices.IndexFunc(own.Log, func(x kv.Request) bool { return x.Client == m.Client && x.N == m.N })
	if index < 0 {
		index = len(own.Log)
		own.Log = append(slices.Clip(own.Log), m)
	}
	r.waiting = append(r.waiting, waiter{index, env.ReplyTo()})
	broadcast(env, accept(*own))
}

// answer replies to the requests among the first n of the log, which are chosen.
func (r *replica) answer(env *sim.Env, n int) {
	chosen := func(w waiter) bool { return w.index < n }
	for _, w := range r.waiting {
		if chosen(w) {
			env.Reply(w.to, kv.Reply{Result: resultOfLast(r.stable.accepted.Log[:w.index+1])})
		}
	}
	r.waiting = slices.DeleteFunc(r.waiting, chosen)
}

func resultOfLast(log []kv.Request) (result ops.Result) {
	state := kv.Map{}
	for _, request := range log {
		result = state.Apply(request.Op)
	}
	return result
}

func broadcast(env *sim.Env, m sim.Message) {
	for _, id := range env.Servers() {
		if id != env.ID() {
			env.Send(id, m)
		}
	}
}
