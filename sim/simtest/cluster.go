package simtest

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/text/exactjson"
	"distsim/sim"
	"distsim/sim/history"

	"pgregory.net/rapid"
)

// Cluster is the system that the actions of [CheckStateMachine] control. Its methods add operations and faults to a
// plan. Only Advance and Do let time pass, apart from a microsecond between two actions. World and Do rerun the plan
// from its start, so each call of them costs a whole run.
type Cluster[Op any] struct {
	t       *rapid.T
	search  *search
	machine StateMachine[Op]

	seed   uint64
	now    sim.Time
	calls  []call[Op]
	faults []faults.Entry // those without a length are in force
	judged bool           // the checkers, and not the actions, decide the check

	repeats   bool // its draws are those of a plan or a seed, and no check of rapid
	hadFailed bool // the test had, before this check
}

const actionTick = sim.Time(time.Microsecond)

func newCluster[Op any](t *rapid.T, h *search, m StateMachine[Op]) *Cluster[Op] {
	t.Helper()
	seed := rapid.IntRange(1, 1<<16).Draw(t, "seed")
	return &Cluster[Op]{t: t, search: h, machine: m, seed: uint64(seed), faults: []faults.Entry{}, hadFailed: h.root.Failed()}
}

// next is the instant of a new action, after all that World has shown.
func (c *Cluster[Op]) next() sim.Time {
	c.now += actionTick
	return c.now
}

// Start makes a client begin an operation, once it has finished its earlier ones. Start does not wait, so the
// operations of different clients can overlap.
func (c *Cluster[Op]) Start(client sim.NodeID, op Op) {
	c.t.Helper()
	if !client.IsClient() || client.Ordinal() > c.machine.Clients {
		c.misused("there is no client %v; the state machine has %s, from c1", client, count(c.machine.Clients, "client"))
	}
	text, err := encode(op)
	if err != nil {
		c.misused("%v", err)
	}
	op, _ = exactjson.Decode[Op](text) // the caller may go on to modify its own
	c.calls = append(c.calls, call[Op]{At: c.next(), Client: client.Ordinal(), Op: op})
}

// Do is like Start, but lets time pass until the client has finished, or at most for limit. It returns the last history
// entry that StateMachine.Perform has recorded for op. The outcome is unknown if the operation is still open, or has
// not begun.
func (c *Cluster[Op]) Do(client sim.NodeID, op Op, limit time.Duration) history.Op {
	c.t.Helper()
	c.Start(client, op)
	began := c.now
	c.Advance(limit)
	first := -1 // in the history
	w := c.runSoFar(func(w *sim.World, clients []*performer[Op]) {
		p := clients[client.Ordinal()-1]
		w.At(began, func(*sim.World) {
			p.perform = func(proc *sim.Proc, op Op) {
				if len(p.queue) == 0 {
					first = w.Invoked()
					defer w.Stop()
				}
				c.machine.Perform(proc, op)
			}
		})
	})
	c.now = min(c.now, (w.Now()/actionTick+1)*actionTick)
	for i, o := range slices.Backward(w.PeekHistory()) {
		if first >= 0 && i >= first && o.ID.Client == client.Ordinal() {
			return o
		}
	}
	return history.Op{Input: op, Outcome: history.Unknown}
}

// Advance lets virtual time pass.
func (c *Cluster[Op]) Advance(d time.Duration) {
	c.t.Helper()
	if d < 0 || d > faults.MaxDuration/2-time.Duration(c.now) {
		c.misused("time cannot advance by %v from %v", d, c.now)
	}
	c.now += sim.Time(d)
}

// Inject begins a fault of any kind, and returns the function that heals it.
func (c *Cluster[Op]) Inject(f faults.Fault) (heal func()) {
	c.t.Helper()
	e := faults.Entry{Fault: f, At: c.next()}
	if err := e.Check(); err != nil {
		c.misused("cannot inject %v: %v", f, err)
	}
	i := len(c.faults)
	c.faults = append(c.faults, e)
	return func() { c.heal(i) }
}

// heal ends a fault, unless it has ended or is permanent.
func (c *Cluster[Op]) heal(i int) {
	e := c.faults[i]
	if e.For != 0 {
		return
	}
	e.For = time.Duration(c.next() - e.At)
	if e.Check() == nil {
		c.faults[i] = e
	}
}

// healEach ends the faults that match.
func (c *Cluster[Op]) healEach(matches func(faults.Fault) bool) {
	for i, e := range c.faults {
		if matches(e.Fault) {
			c.heal(i)
		}
	}
}

// Heal ends all faults: partitions heal, crashed nodes restart, and clocks are exact again.
func (c *Cluster[Op]) Heal() { c.healEach(func(faults.Fault) bool { return true }) }

// Partition cuts the links between groups of nodes, and replaces any earlier partition. A node that is in no group can
// reach all others. If fewer than two groups have a node, Partition only heals the earlier partition.
func (c *Cluster[Op]) Partition(groups ...[]sim.NodeID) {
	c.t.Helper()
	c.healEach(func(f faults.Fault) bool { return f.Kind() == "partition" })
	var f faults.Partition
	for _, group := range groups {
		if len(group) > 0 {
			f.Groups = append(f.Groups, slices.Clone(group))
		}
	}
	if len(f.Groups) > 1 {
		c.Inject(f)
	}
}

// Crash stops a node until Restart or Heal. It loses all that it has not synced.
func (c *Cluster[Op]) Crash(id sim.NodeID) {
	c.t.Helper()
	c.Inject(faults.Crash{Target: faults.On(id)})
}

// Restart starts a node again, if Crash has stopped it.
func (c *Cluster[Op]) Restart(id sim.NodeID) {
	c.healEach(func(f faults.Fault) bool {
		crash, ok := f.(faults.Crash)
		return ok && isOnly(crash.Target, id)
	})
}

// Skew makes the clocks of a node run fast by driftPPM parts per million, and sets its wall clock ahead by offset.
// Negative values make them slow and behind. It replaces the node's earlier skew.
func (c *Cluster[Op]) Skew(id sim.NodeID, driftPPM int64, offset time.Duration) {
	c.t.Helper()
	c.healEach(func(f faults.Fault) bool {
		drift, _ := f.(faults.ClockDrift)
		shift, _ := f.(faults.ClockOffset)
		return isOnly(drift.Target, id) || isOnly(shift.Target, id)
	})
	if driftPPM != 0 {
		c.Inject(faults.ClockDrift{Target: faults.On(id), PPM: driftPPM})
	}
	if offset != 0 {
		c.Inject(faults.ClockOffset{Target: faults.On(id), By: offset})
	}
}

func isOnly(t faults.Target, id sim.NodeID) bool { return slices.Equal(t.Nodes, []sim.NodeID{id}) }

// World returns the world in its current state, so that you can read its nodes, their views and the history.
func (c *Cluster[Op]) World() *sim.World {
	c.t.Helper()
	return c.runSoFar(func(*sim.World, []*performer[Op]) {})
}

// plan is that of the actions so far.
func (c *Cluster[Op]) plan() faults.Plan {
	text, _ := encode(timetable[Op]{Version: scheduleVersion, Calls: c.calls, End: c.now + actionTick}) // Start has tried each
	plan := withParam(seedPlan(c.seed), actionsParam, text)
	plan.Faults, plan.Semantics = slices.Clone(c.faults), faults.Semantics
	return plan
}

// runSoFar runs the plan until now, without its checkers. A violated invariant ends the check.
func (c *Cluster[Op]) runSoFar(prepare func(w *sim.World, clients []*performer[Op])) *sim.World {
	c.t.Helper()
	plan := c.plan()
	cfg, _, stored, err := c.search.cfg.bound(plan)
	if err != nil {
		c.misused("%v", err)
	}
	cfg.Judge, cfg.Check, cfg.AtRest, cfg.Live, cfg.Audit = nil, nil, nil, nil, nil
	plan.Params = nil
	var r *run.Result
	exited := apart(func() {
		r, err = cfg.result(plan, func(w *sim.World) {
			s, _ := exactjson.Decode[timetable[Op]](stored.Value)
			prepare(w, c.machine.populate(w, s))
			w.At(c.now+1, (*sim.World).Stop)
		}, run.Options{})
	})
	if err != nil {
		c.misused("%v", err)
	}
	if exited || r.Verdict().Broken() || c.hasFailedTest() {
		c.judge()
		if exited || c.repeats || c.search.violated {
			panic(enough{})
		}
	}
	return r.World
}

// hasFailedTest reports whether this check has used the test's own t to fail.
func (c *Cluster[Op]) hasFailedTest() bool {
	return !c.repeats && !c.hadFailed && c.search.root.Failed()
}

// judge fails the check if the actions so far violate a property.
func (c *Cluster[Op]) judge() {
	c.t.Helper()
	if c.t.Failed() || c.repeats {
		return
	}
	plan := c.plan()
	c.judged = true
	c.search.tryCase(c.t, nameOf(plan), func() *failure { return c.search.run(c.t, plan) })
	c.judged = false
}

func nameOf(plan faults.Plan) string { return plan.GoString() + " " + plan.Params[0].Value }

// misused fails the check for a mistake of the test.
func (c *Cluster[Op]) misused(format string, args ...any) {
	c.t.Helper()
	c.judged = true
	fatalf(c.t, "simtest: "+format, args...)
}

// noteAssertion keeps the plan of a check that the actions have failed themselves. It must be deferred.
func (c *Cluster[Op]) noteAssertion(bits []uint64) {
	signal := recover()
	switch {
	case c.judged:
	case c.t.Failed() || isFailure(signal):
		c.search.failing = &failure{plan: c.plan(), bits: bits, text: "its actions had failed"}
	case c.hasFailedTest():
		fatalf(c.search.t, "simtest: an action has failed the test's own t; assert with the *rapid.T that it gets, so that the failure is shrunk and saved")
	}
	if signal != nil && signal != (enough{}) {
		panic(signal)
	}
}

// isFailure is false for the panics with which rapid skips a check, and a Cluster ends one.
func isFailure(signal any) bool {
	return signal != nil && signal != enough{} && !isSkip(signal)
}
