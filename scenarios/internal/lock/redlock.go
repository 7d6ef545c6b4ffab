package lock

import (
	"strconv"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/lock"
	"distsim/nodes/lock/invariant"
	"distsim/nodes/lock/redlock"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Redlock buys a lock without consensus with assumptions about clocks and restarts. The
// family shows what it is worth with them and without each. Who is in a critical section
// is judged, in true time; what a client that is paused there would send is not, and
// Redlock promises nothing about it.

// redlockScenario is Redlock in the world that it needs.
func redlockScenario() *engine.Scenario {
	s := redlockFamily("redlock", "Redlock within its assumptions: one holder")
	s.Params = kit.Drawing(s.Params, kit.Draws{"nodes": kit.Counts(3, 4, 5, 5, 7), "clients": kit.Counts(2, 3, 3, 5), "locks": kit.Counts(1, 1, 3), "extensions": kit.Counts(0, 1, 1, 3)})
	s.Twin = "redlock-amnesia"
	s.Declare = func(v engine.Values) engine.Declaration {
		return engine.Declaration{
			Model:      redlockModel(v),
			Properties: redlockProperties(redlockPromise(v)),
			Chaos:      20 * v.Duration("ttl"),
			Quiet:      30 * v.Duration("ttl"),
			Live:       redlockLive(v),
		}
	}
	s.Script = redlockFaults
	s.Tolerates = []string{"lying-disk", "erased-disk"} // nodes keep nothing: they stay out for longer than a lock lives
	return s
}

// redlockClock lets clocks of nodes jump.
func redlockClock() *engine.Scenario {
	s := redlockFamily("redlock-clock", "a clock jump expires keys early: two holders")
	s.Twin = "redlock"
	s.Params = append(s.Params, engine.Param{Name: "step", Kind: engine.Duration, Default: "1s", Min: int64(time.Millisecond), Max: int64(time.Hour), Help: "how far the clocks step"})
	s.Declare = func(v engine.Values) engine.Declaration {
		promise := engine.Open // a small step takes little of what is left of a TTL
		if v.Duration("step") >= v.Duration("ttl") {
			promise = seenIfSought(v)
		}
		return declareForgetting(v, faults.Model{Kinds: []faults.Kind{"isolate", "loss", "clock_step"}, Step: v.Duration("step")}, promise)
	}
	s.Script = func(v engine.Values, seed uint64) []faults.Entry {
		d := kit.Script{Seed: seed, What: "clock"}
		plan, held, after := bareMajority(d, v, 0)
		step := faults.ClockStep{Target: faults.On(held[:1+d.Below("two", 0, 2)]...), By: v.Duration("step")}
		return append(plan, faults.Entry{Fault: step, At: after})
	}
	return s
}

// redlockAmnesia lets nodes that have lost their keys go on as if nobody had had any.
func redlockAmnesia() *engine.Scenario {
	s := redlockFamily("redlock-amnesia", "a restarted node loses its keys: two holders")
	s.Twin = "redlock"
	s.Params = kit.Defaults(s.Params, engine.Value{Name: "restart", Text: "0s"})
	s.Declare = func(v engine.Values) engine.Declaration {
		return declareForgetting(v, faults.Model{Kinds: []faults.Kind{"isolate", "loss", "crash"}, MaxDown: 1}, redlockPromise(v))
	}
	s.Script = func(v engine.Values, seed uint64) []faults.Entry {
		d := kit.Script{Seed: seed, What: "amnesia"}
		plan, held, after := bareMajority(d, v, 0)
		return append(plan, shortCrash(d, held[0], after, 0))
	}
	return s
}

// redlockFamily is what they have in common.
func redlockFamily(name, shows string) *engine.Scenario {
	return &engine.Scenario{
		Name:     name,
		Shows:    shows,
		Problems: []string{"single-writer", "split-brain"},
		Params: []engine.Param{
			{Name: "nodes", Default: "5", Min: 3, Max: 9, Help: "lock servers"},
			{Name: "clients", Default: "3", Min: 2, Max: 20, Help: "clients, each with one lock at a time"},
			{Name: "locks", Default: "1", Min: 1, Max: 100, Help: "locks that the clients share"},
			{Name: "ops", Default: "30", Min: 1, Max: 100_000, Help: "acquisitions in total, spread evenly over the clients"},
			{Name: "ttl", Kind: engine.Duration, Default: "1s", Min: int64(500 * time.Millisecond), Max: int64(time.Minute), Help: "time to live of a key on a server"},
			{Name: "restart", Kind: engine.Duration, Default: "1.1s", Max: int64(time.Hour), Help: "how long a crashed node waits before it serves again: longer than ttl, or 0s for amnesia"},
			{Name: "drift", Default: "5000", Max: 500_000, Help: "maximum clock drift, in parts per million; Redlock allows for 5000"},
			{Name: "extensions", Default: "1", Max: 100, Help: "maximum lock extensions per critical section"},
		},
		Config:     func(engine.Values) sim.Config { return sim.Config{Net: kit.LAN()} },
		Build:      buildRedlock,
		Operations: withoutTokens(),
	}
}

// redlockPromise is what becomes of one holder: it stays so when the parameters are those
// that Redlock needs.
func redlockPromise(v engine.Values) engine.Promise {
	switch {
	case v.Duration("restart") == 0:
		return seenIfSought(v)
	case v.Duration("restart") < v.Duration("ttl") || v.Int("drift") > 5000:
		return engine.Open
	default:
		return engine.Holds
	}
}

// redlockProperties are broken together: a second holder was granted what the first held.
func redlockProperties(promise engine.Promise) []engine.Declared {
	return []engine.Declared{{Property: oneHolder, Promise: promise}, {Property: kit.Linearizable, Promise: promise}}
}

// seenIfSought is SometimesFails if clients contend for one lock for long enough. If the nodes
// are even in number, one more than half of them can lose one and still leave nobody
// else a majority.
func seenIfSought(v engine.Values) engine.Promise {
	if v.Int("locks") == 1 && v.Int("ops") >= 10*v.Int("clients") && v.Int("nodes")%2 == 1 {
		return engine.SometimesFails
	}
	return engine.Open
}

// redlockModel has no steps of clocks, and no pauses of clients: with them there would be
// two holders, see package redlock.
func redlockModel(v engine.Values) faults.Model {
	return faults.Model{
		Kinds: []faults.Kind{"partition", "partition_one_way", "isolate", "loss", "delay", "duplicate", "reorder", "corrupt",
			"bandwidth", "filter", "hold", "clog", "swizzle_clog", "flap", "crash", "pause", "slow", "clock_drift"},
		ThoroughKinds: []faults.Kind{"straggler"},
		ClientKinds:   []faults.Kind{"isolate", "loss", "delay", "duplicate", "reorder", "clog", "clock_drift"},
		Holders:       true,
		MaxDown:       v.Int("nodes"),
		Servers:       v.Int("nodes"),
		Least:         20 * time.Millisecond,
		Most:          2 * v.Duration("ttl"),
		Each:          8,
		LossPPM:       300_000,
		DuplicatePPM:  300_000,
		Delay:         200 * time.Millisecond,
		Window:        2 * v.Duration("ttl"),
		CorruptPPM:    200_000,
		Bandwidth:     4_000,
		Types:         []string{"redlock.Set", "redlock.Extend", "redlock.Delete", "redlock.Answer"},
		Slow:          30 * time.Millisecond,
		DriftPPM:      int64(max(1, v.Int("drift"))),
	}
}

// declareForgetting is a bare majority, and what makes some of it forget. The scripts
// cut nodes off for that; a planner may come to it by lost messages, too.
func declareForgetting(v engine.Values, m faults.Model, promise engine.Promise) engine.Declaration {
	m.Least, m.Most = 5*time.Millisecond, 2*v.Duration("ttl")
	m.LossPPM, m.Each = 300_000, 10
	return engine.Declaration{
		Model:      m,
		Properties: redlockProperties(promise),
		Least:      5 * v.Duration("ttl"), // all that can come of a script has
		Chaos:      20 * v.Duration("ttl"),
		Quiet:      30 * v.Duration("ttl"),
	}
}

// bareMajority cuts as many nodes off as there can be without stopping anybody, for
// longer than most sections last: whoever then has the lock has it from just the others,
// and the ones cut off are free when they are back. It begins within a TTL of the k-th
// of its times; after is soon after its end. Held are the others, in drawn order.
func bareMajority(d kit.Script, v engine.Values, k int) (plan []faults.Entry, held []sim.NodeID, after sim.Time) {
	all, ttl := kit.Servers(1, v.Int("nodes")), v.Duration("ttl")
	for i := range all {
		j := i + d.Below("order", k*len(all)+i, len(all)-i)
		all[i], all[j] = all[j], all[i]
	}
	majority := len(all)/2 + 1
	at := time.Duration(k)*bareEvery(v) + kit.DrawnTime(d.Seed, d.What+" cut at", k, ttl/2, 3*ttl/2)
	lasts := kit.DrawnTime(d.Seed, d.What+" cut lasts", k, ttl, 2*ttl)
	soon := kit.DrawnTime(d.Seed, d.What+" soon", k, 0, ttl/10)
	isolate := faults.Isolate{Target: faults.On(all[majority:]...), Clients: true}
	return []faults.Entry{{Fault: isolate, At: sim.Time(at), For: lasts}}, all[:majority], sim.Time(at + lasts + soon)
}

// bareEvery is how far the times of bareMajority lie apart, so that a node which crashes
// after one takes part again in the next.
func bareEvery(v engine.Values) time.Duration { return 4*v.Duration("ttl") + v.Duration("restart") }

// shortCrash is one that nobody need notice.
func shortCrash(d kit.Script, node sim.NodeID, at sim.Time, k int) faults.Entry {
	return faults.Entry{Fault: faults.Crash{Target: faults.On(node)}, At: at,
		For: kit.DrawnTime(d.Seed, d.What+" crash lasts", k, 5*time.Millisecond, 30*time.Millisecond)}
}

// redlockFaults leaves half of the seeds to the planner. The others have what is worst for
// a lock over nodes, again and again: a bare majority, of which some crash and are back
// at once, while all clocks drift as much as they may.
func redlockFaults(v engine.Values, seed uint64) []faults.Entry {
	d := kit.Script{Seed: seed, What: "redlock"}
	if d.Below("which", 0, 2) == 0 {
		return nil
	}
	var plan []faults.Entry
	for i, id := range append(kit.Servers(1, v.Int("nodes")), kit.Clients(v.Int("clients"))...) {
		if ppm := int64(v.Int("drift")) * int64(1-2*d.Below("slow", i, 2)); ppm != 0 {
			plan = append(plan, faults.Entry{Fault: faults.ClockDrift{Target: faults.On(id), PPM: ppm}})
		}
	}
	for k := range 3 {
		cut, held, after := bareMajority(d, v, k)
		plan = append(plan, cut...)
		for i := range 1 + d.Below("crashes", k, len(held)) {
			plan = append(plan, shortCrash(d, held[i], after, k*len(held)+i))
		}
	}
	return plan
}

// buildRedlock adds nodes and clients, of which some extend their locks more often.
func buildRedlock(b *engine.Build) {
	v, w := b.Values, b.World
	redlock.Add(w, redlockConfig(v))
	n, total := v.Int("clients"), v.Int("ops")
	for i := range n {
		c := redlockClient(v)
		c.Workload = kit.ListOf[ops.Lock](b.Workload)
		c.Ops = (total + n - 1 - i) / n
		c.Extensions = i % (v.Int("extensions") + 1)
		w.AddClient(c.Node)
	}
	kit.AsksInAll(b, total) // or more: a lock that was granted is released
	w.AddInvariant(invariant.All(invariant.System{})...)
	left := &sectionsLeft{inside: map[sim.NodeID]string{}}
	w.AddInvariant(sim.Observe(left.look))
	judgeLocks(b, func() []lock.Lapse { return left.all })
	measureRedlock(b)
}

// sectionsLeft notes when clients leave critical sections. As they see it they have the
// lock no longer then: the work is done, or the validity over.
type sectionsLeft struct {
	inside map[sim.NodeID]string
	all    []lock.Lapse
}

func (l *sectionsLeft) look(w *sim.World, node sim.NodeID) {
	p, ok := w.Node(node).(invariant.Process)
	if !ok {
		return
	}
	s, in := p.Section()
	left, was := l.inside[node]
	switch {
	case in:
		l.inside[node] = s.Lock
	case was:
		delete(l.inside, node)
		op, seq := latestOperation(w, node), w.Trace().Len
		if op.Returned == 0 { // it was begun in the same step, after the section
			seq = op.Invoked - 1
		}
		l.all = append(l.all, lock.Lapse{Lock: left, Process: op.Process, Seq: seq})
	}
}

// latestOperation is what a client began last.
func latestOperation(w *sim.World, client sim.NodeID) history.Op {
	h := w.History()
	for i := len(h) - 1; ; i-- {
		if h[i].ID.Client == client.Ordinal() {
			return h[i]
		}
	}
}

func redlockConfig(v engine.Values) redlock.Config {
	return redlock.Config{Nodes: v.Int("nodes"), TTL: v.Duration("ttl"), Restart: v.Duration("restart")}
}

// redlockClient works a tenth of a TTL to a little longer than one.
func redlockClient(v engine.Values) redlock.Client {
	ttl := v.Duration("ttl")
	return redlock.Client{
		Config: redlockConfig(v), Locks: v.Int("locks"), Extensions: v.Int("extensions"),
		Wait: 5 * ttl, Hold: sim.Uniform(ttl/10, ttl*3/2), Think: sim.Uniform(0, ttl/5),
	}
}

// redlockLive promises that a fresh client gets a lock while a majority of the nodes is
// well.
//
// The bound: nodes are recovering for restart at most. Then in each round the lock becomes
// free: a section lasts (1 + extensions) TTL at most, a key whose delete was lost another,
// and after TTL/4, an attempt and the longest pause, everybody who wants the lock has tried.
// Of k clients and the fresh one each is as likely to be the first, with 1/(k + 1), as all
// draw their pauses alike; then it has the lock unless another tries within 10 ms of it
// (for k = 6 at most 1 − (1 − 20/250)⁶ = 0.4) or one of its messages is lost (of ten, for nine
// nodes, 0.1). So it succeeds with a chance of 0.5/(k + 1) or more, and 42·(k + 1) rounds
// fail all with one below e⁻²¹ < 1e-9. For a TTL below 1 s the 10 ms weigh more, and
// for more than six clients too: there is no promise then.
func redlockLive(v engine.Values) *engine.Liveness {
	k, ttl := v.Int("clients"), v.Duration("ttl")
	if k > 6 || ttl < time.Second {
		return nil
	}
	round := time.Duration(2+v.Int("extensions"))*ttl + ttl/4
	return &engine.Liveness{
		Core:  faults.AnyOf(v.Int("nodes")/2 + 1),
		Bound: v.Duration("restart") + time.Duration(42*(k+1))*round,
		Why:   strconv.Itoa(42*(k+1)) + " rounds in which the lock becomes free, each of which succeeds with probability 0.5/(clients + 1) or more; false alarm below 1e-9",
		Probe: func(b *engine.Build, patience time.Duration) sim.NodeID {
			c := redlockClient(b.Values)
			c.Ops, c.Locks, c.Wait, c.Think = 1, 1, patience, sim.Dist{}
			return b.World.AddClient(c.Node)
		},
	}
}
