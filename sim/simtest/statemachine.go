package simtest

import (
	"cmp"
	"fmt"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/text/exactjson"
	"distsim/sim"

	"pgregory.net/rapid"
)

// StateMachine is a system whose operations and faults a test chooses one by one; see [CheckStateMachine].
type StateMachine[Op any] struct {
	// Build adds the servers and the invariants.
	Build func(w *sim.World)
	// Clients is the number of clients that perform the operations. They are c1, c2 and so on.
	Clients int
	// Perform is a client's code for one operation, which it records with p.Invoke. Plans store operations as JSON, so
	// they need exported fields.
	Perform func(p *sim.Proc, op Op)
}

// CheckStateMachine is like [Check], for rapid's state machine tests. For each check, the function actions gets a new
// [Cluster]. It should call t.Repeat with actions that start operations, inject faults and advance the time. When it
// returns, all faults heal, the clients finish, and the Config's checkers judge the run. Only the actions inject
// faults, so Config.Faults has no effect.
//
// The test fails if the clients need longer than Config.Quiet to finish, unless Config.AllowWaiting is set. The default
// is an hour. Config.Adapt measures only the timers that the servers set while they are idle. If there are none,
// messages take 1 to 5ms, so set Config.Net if your timeouts are shorter.
//
// After a failure, rapid shrinks the actions, and the test saves them as a plan. A violation of Config.Judge or of an
// invariant replays without rapid, and gets an explanation. If an assertion in the actions has failed, the plan also
// stores the values that rapid drew, and a replay calls actions with them. Once you change what the actions draw, those
// values no longer fit, and the test says so.
func CheckStateMachine[Op any](t *testing.T, cfg Config, m StateMachine[Op], actions func(t *rapid.T, c *Cluster[Op])) {
	t.Helper()
	switch {
	case m.Build == nil || m.Perform == nil || m.Clients < 1 || actions == nil:
		t.Fatal("simtest: CheckStateMachine needs actions, and a StateMachine with Build, Perform and one client or more")
	case cfg.System != nil || cfg.Script != nil || cfg.Setup != nil || cfg.Probe != nil:
		t.Fatal("simtest: the actions of CheckStateMachine decide the whole run; remove System, Script, Setup and Probe from its Config")
	}
	var notes []string
	if len(cfg.Faults.Kinds) > 0 {
		notes = append(notes, noEffect("Faults", "the actions of a state machine are all its faults"))
	}
	if cfg.Chaos != 0 {
		notes = append(notes, noEffect("Chaos", "the fault phase of a state machine lasts as long as its actions"))
	}
	cfg.Faults = faults.Model{}
	h := newSearch(t, cfg, nil)
	h.notes = notes
	if h.order.noFaults {
		say(t, fmt.Sprintf("simtest: %s: SIM_NO_FAULTS does not apply to a state machine, whose actions are all its faults\n", t.Name()))
		h.order.noFaults = false
	}
	h.cfg.input = m.input()
	h.cfg.input.act = func(seed uint64, bits []uint64) acted { return m.act(t, h, seed, bits, actions) }
	h.check(t, func(t *rapid.T) {
		t.Helper()
		bits := bitsLeft(t)
		c := newCluster(t, h, m)
		defer c.noteAssertion(bits)
		defer h.actions.watch(t)()
		actions(t, c)
		c.judge()
	})
}

// scheduleVersion is that of the parameter actions.
const scheduleVersion = 1

// timetable is the operations of a state machine's run. Its faults are those of the plan.
type timetable[Op any] struct {
	Version int        `json:"version"`
	Calls   []call[Op] `json:"calls"`
	End     sim.Time   `json:"end_ns"` // of the actions
}

// call is an operation that a client begins at a time, or when it has finished its earlier ones.
type call[Op any] struct {
	At     sim.Time `json:"at_ns"`
	Client int      `json:"client"`
	Op     Op       `json:"op"`
}

func (s timetable[Op]) check(clients int) error {
	if s.Version != scheduleVersion {
		return fmt.Errorf("version is %d, and this build reads version %d", s.Version, scheduleVersion)
	}
	if s.End < 0 || s.End > sim.Time(faults.MaxDuration) {
		return fmt.Errorf("end_ns is %d, want 0 to %d", s.End, faults.MaxDuration)
	}
	for i, c := range s.Calls {
		if c.Client < 1 || c.Client > clients || c.At < 0 || c.At > s.End {
			return fmt.Errorf("call %d needs a client from 1 to %d, and an at_ns from 0 to end_ns", i+1, clients)
		}
	}
	return nil
}

func (m StateMachine[Op]) input() *input {
	in := &input{param: actionsParam, lacks: missingFields[timetable[Op]]}
	in.ofSeed = in.actionsOfSeed
	in.bind = func(c resolved, text string) (resolved, func(w *sim.World), error) {
		s, err := exactjson.Decode[timetable[Op]](text)
		if err = firstError(err, s.check(m.Clients)); err != nil {
			return c, nil, err
		}
		if c.Adapt { // without operations, so that a further action does not change the network of the earlier ones
			c.measure(func(w *sim.World) { m.populate(w, timetable[Op]{}) })
		}
		c.Chaos = time.Duration(s.End + actionTick)
		c.minChaos = c.Chaos // also while all clients are down
		if c.guessesQuiet && !c.AllowWaiting {
			c.drain = drainTime
		}
		if !c.AllowWaiting {
			c.Check = withDrained(c.Check, s.End+sim.Time(cmp.Or(c.drain, c.Quiet)))
		} else if c.Check == nil { // the assertions of the actions check the operations
			c.Check = func(*sim.World) error { return nil }
		}
		return c, func(w *sim.World) {
			own, _ := exactjson.Decode[timetable[Op]](text) // for each world, which may modify it
			m.populate(w, own)
		}, nil
	}
	return in
}

// drainTime is how long the clients have for the operations that they have left after the last action.
const drainTime = time.Hour

// withDrained adds to a Config.Check that no operation is left at a deadline, since the checkers would not see it.
func withDrained(check func(*sim.World) error, deadline sim.Time) func(*sim.World) error {
	return func(w *sim.World) error {
		if err := ClientsDone(w); err != nil && w.Now() >= deadline {
			return err
		}
		if check == nil {
			return nil
		}
		return check(w)
	}
}

// populate builds a world whose clients follow a schedule.
func (m StateMachine[Op]) populate(w *sim.World, s timetable[Op]) []*performer[Op] {
	clients := make([]*performer[Op], m.Clients)
	for i := range clients {
		clients[i] = &performer[Op]{perform: m.Perform}
		w.AddClient(sim.Go(clients[i].run))
	}
	m.Build(w)
	for _, c := range s.Calls {
		w.At(c.At, func(*sim.World) { clients[c.Client-1].give(c.Op) })
	}
	w.At(s.End, func(*sim.World) {
		for _, c := range clients {
			c.dismiss()
		}
	})
	return clients
}

// performer is a client that waits for operations. They come at true times, whatever its own clock does.
type performer[Op any] struct {
	perform   func(p *sim.Proc, op Op)
	queue     []Op
	idle      *sim.Proc // while it waits for one
	dismissed bool
}

// nextAction is the timer that wakes a performer.
type nextAction struct{}

func (c *performer[Op]) run(p *sim.Proc) {
	c.idle = nil // that of a life before a crash
	for len(c.queue) > 0 || !c.dismissed {
		if len(c.queue) == 0 {
			c.await(p)
			continue
		}
		op := c.queue[0]
		c.queue = c.queue[1:]
		c.perform(p, op)
	}
}

// await drops the messages that arrive between two operations.
func (c *performer[Op]) await(p *sim.Proc) {
	c.idle = p
	for woken := false; !woken; {
		_, woken = p.Recv().Message.(nextAction)
	}
}

func (c *performer[Op]) give(op Op) {
	c.queue = append(c.queue, op)
	c.wake()
}

func (c *performer[Op]) dismiss() {
	c.dismissed = true
	c.wake()
}

func (c *performer[Op]) wake() {
	if c.idle != nil && !c.idle.Returned() {
		c.idle.Arm(nextAction{}, 0)
	}
	c.idle = nil
}
