package lock

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/lock"
	"distsim/nodes/lock/invariant"
	"distsim/nodes/lock/naive"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// The naive locks get one call of the store wrong each. Nothing else does: messages
// arrive, clocks run at one rate, the store stays up. The knob of each puts the call
// right, and then all holds.

// lockNaivePut takes a lock by putting its key.
func lockNaivePut() *engine.Scenario {
	s := naiveLock("lock-naive-put", "a failed acquire overwrites the owner")
	s.Params = append(s.Params, engine.Param{Name: "take", Kind: engine.Choice, Default: "put", Words: []string{"put", "if-absent"},
		Help: "how a lock is acquired: by an unconditional put, or by put-if-absent"})
	s.Declare = func(v engine.Values) engine.Declaration {
		p := naivePromise(v.Choice("take") == "put", v.Int("locks") == 1 && v.Int("ops") >= 10)
		return engine.Declaration{
			Properties: []engine.Declared{
				{Property: oneHolder, Promise: p},
				{Property: kit.Linearizable, Promise: p},
				{Property: "lock.failed-try-changes-nothing", Promise: p},
				{Property: "lock.owner-removes", Promise: p},
			},
			Chaos: time.Minute,
			Quiet: time.Minute,
		}
	}
	s.Script = func(engine.Values, uint64) []faults.Entry { return []faults.Entry{} }
	s.Build = func(b *engine.Build) {
		c := naive.Client{Take: naive.ByPut, GiveBack: naive.ByRevoking}
		if b.Values.Choice("take") != "put" {
			c.Take = naive.IfAbsent
		}
		addNaiveLock(b, c)
	}
	return s
}

// lockNaiveDelete gives a lock back by reading whose it is and then deleting it.
func lockNaiveDelete() *engine.Scenario {
	s := naiveLock("lock-naive-delete", "a late delete removes the next owner's lock")
	s.Params = append(s.Params,
		engine.Param{Name: "unlock", Kind: engine.Choice, Default: "delete", Words: []string{"delete", "compare"},
			Help: "how a lock is deleted after it was read: unconditionally, or only if it is unchanged"},
		engine.Param{Name: "delays", Default: "8", Min: 1, Max: 100, Help: "number of the first client's deletes that are delayed"})
	s.Declare = func(v engine.Values) engine.Declaration {
		p := naivePromise(v.Choice("unlock") == "delete", enoughToHit(v))
		return engine.Declaration{
			Model: lateMessages(v),
			Properties: []engine.Declared{
				{Property: oneHolder, Promise: p},
				{Property: kit.Linearizable, Promise: p},
				{Property: "lock.owner-removes", Promise: p},
			},
			Chaos: time.Minute,
			Quiet: time.Minute,
		}
	}
	s.Script = slowDeletes
	s.Build = func(b *engine.Build) {
		c := naive.Client{Take: naive.IfAbsent, GiveBack: naive.ReadThenDelete}
		if b.Values.Choice("unlock") != "delete" {
			c.GiveBack = naive.CompareAndDelete
		}
		addNaiveLock(b, c)
	}
	return s
}

// naiveLock is what they have in common.
func naiveLock(name, shows string) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"single-writer", "split-brain"},
		Twin:     "lock",
		Params: []engine.Param{
			{Name: "clients", Default: "4", Min: 2, Max: 8, Help: "clients, each with one lock at a time"},
			{Name: "locks", Default: "1", Min: 1, Max: 10, Help: "locks that the clients share"},
			{Name: "ops", Default: "120", Min: 6, Max: 10_000, Help: "acquisitions in total, spread evenly over the clients; releases are not counted"},
			{Name: "ttl", Kind: engine.Duration, Default: "500ms", Min: int64(100 * time.Millisecond), Max: int64(10 * time.Second), Help: "how long a lease lasts without renewal"},
		},
		Config: func(engine.Values) sim.Config {
			return sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 4*time.Millisecond)}}
		},
		Operations: withoutTokens(),
	}
}

// naivePromise is what they declare: nothing is violated once the mistake is put right.
func naivePromise(mistaken, busy bool) engine.Promise {
	switch {
	case !mistaken:
		return engine.Holds
	case busy:
		return engine.AlwaysFails
	default:
		return engine.SometimesFails
	}
}

// enoughToHit is so many late deletes, of one lock that others want all the time, that
// one of them hits the lock of another. With the defaults each lets two into a section
// with a chance of 0.8.
func enoughToHit(v engine.Values) bool {
	c := v.Int("clients")
	return v.Int("delays") >= 8 && v.Int("locks") == 1 && c >= 3 && v.Int("ops") >= 30*c && v.Duration("ttl") <= time.Second
}

// lateMessages is that deletes are late, or whatever else is. Delays that wait for an
// event count as if they came at once.
func lateMessages(v engine.Values) faults.Model {
	kinds := []faults.Kind{"delay"}
	return faults.Model{Kinds: kinds, ClientKinds: kinds, Delay: time.Duration(2*v.Int("delays")) * v.Duration("ttl"), Most: time.Minute}
}

// addNaiveLock adds the store and its clients.
func addNaiveLock(b *engine.Build, c naive.Client) {
	w := b.World
	w.AddServer(naive.NewStore)
	w.AddInvariant(invariant.All(invariant.System{})...)
	c.TTL, c.Locks = b.Values.Duration("ttl"), b.Values.Int("locks")
	c.Timeout = time.Minute // nothing is lost: nobody needs to give up
	c.Wait = sim.Uniform(c.TTL, 4*c.TTL)
	c.Retry = sim.Uniform(5*time.Millisecond, 15*time.Millisecond)
	c.Think = sim.Uniform(0, 20*time.Millisecond)
	c.Work = sim.Uniform(20*time.Millisecond, 60*time.Millisecond)
	c.Pieces = 5
	c.Workload = kit.ListOf[ops.Lock](b.Workload)
	n, total := b.Values.Int("clients"), b.Values.Int("ops")
	for i := range n {
		c.Ops = (total + n - 1 - i) / n
		w.AddClient(c.Node)
	}
	kit.AsksInAll(b, total)
	kit.ComesToRest(b, kit.RestWithin+b.Values.Duration("ttl"), kit.InView("held"))
	lapses := &lock.Lapses{}
	w.AddInvariant(lapses.Observe())
	judgeLocks(b, func() []lock.Lapse { return lapses.All })
	measureOverlap(b)
}

// slowDeletes slows one client down when it has asked whose a lock is and that is still
// its own: the delete that follows is on its way for longer than the lease lasts. The
// answer takes 4 ms at most, and nothing else leaves the client meanwhile.
func slowDeletes(v engine.Values, seed uint64) []faults.Entry {
	var plan []faults.Entry
	who := sim.Client(1)
	for k := range v.Int("delays") {
		least := kit.DrawnTime(seed, "delay", k+1, v.Duration("ttl"), 2*v.Duration("ttl"))
		plan = append(plan, faults.Entry{
			Fault: faults.Delay{Extra: sim.Fixed(least), Scope: faults.Scope{Target: faults.On(who), Way: faults.Out}},
			After: sim.Identity{Subject: sim.OfMessage, Node: who, Peer: sim.Server(1), Name: "naive.Get", K: uint64(1 + k)},
			For:   5 * time.Millisecond,
		})
	}
	return plan
}
