package outline_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/dev/golden"
	"distsim/internal/explain/account"
	"distsim/internal/explain/outline"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/history/ops"
)

const ms = time.Millisecond

type (
	beat struct{ N int }
	ask  struct{ N int }
	told struct{ N int }
)

// monitor takes its epoch from the wall clock, never syncs its file, and forgets to answer ask{0} with Reply.
type monitor struct {
	epoch       int64
	first, last int // beats
	repeated    bool
}

func (m *monitor) Step(env *sim.Env, from sim.NodeID, msg sim.Message) {
	switch msg := msg.(type) {
	case sim.Boot:
		m.epoch = env.Now() / 1e6
		env.File("epoch").Append([]byte{1})
	case beat:
		if m.first == 0 {
			m.first = msg.N
		}
		m.repeated, m.last = msg.N == m.last, msg.N
	case ask:
		if msg.N == 0 {
			env.Send(from, told(msg))
		} else {
			env.Reply(env.ReplyTo(), told(msg))
		}
	}
}

func beats(p *sim.Proc) {
	for n := 1; ; n++ {
		p.Sleep(10 * ms)
		p.Send(sim.Server(1), beat{n})
	}
}

// watched builds a monitor that must never be in some state, and a server that sends it beats.
func watched(wrong func(*sim.World, *monitor) bool) func(*run.Setup) {
	return func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return &monitor{} })
		s.World.AddServer(sim.Go(beats))
		s.World.AddInvariant(sim.Assert("right", func(w *sim.World, n sim.NodeID) error {
			if m, is := w.Node(n).(*monitor); is && wrong(w, m) {
				return errors.New("the monitor is wrong")
			}
			return nil
		}))
	}
}

// unanswered builds a monitor and a client whose last operation is rejected.
func unanswered(client func(*sim.Proc)) func(*run.Setup) {
	return func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return &monitor{} })
		s.World.AddClient(sim.Go(client))
		s.Judge = func() ([]checker.Result, error) {
			h := s.World.History()
			return []checker.Result{{Property: "answered", Verdict: checker.Violated, Detail: "it still waits", Ops: h[len(h)-1:]}}, nil
		}
	}
}

// outlineAndSteps returns the outline and the steps of a plan that fails.
func outlineAndSteps(t *testing.T, build func(*run.Setup), plan string) (rows, steps string) {
	t.Helper()
	s := &run.System{
		World:    sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(ms, 3*ms)}},
		MinChaos: 200 * ms, Chaos: 200 * ms, Build: build,
	}
	p, err := planfile.Decode("plan", []byte("version: 1\nscenario: beats\nseed: 1\ncalm: true\n"+plan))
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Run(p, run.Options{Records: true})
	if err != nil || r.Headline() == nil {
		t.Fatalf("got no violation, and the error %v", err)
	}
	f := r.Headline()
	rows = outline.Text(outline.Of(reduce.Subject{Run: s.Run}, r, f.Property, outline.Options{}), f, 300)
	if strings.Contains(rows, "step") {
		t.Errorf("the outline refers to steps, which need not follow it:\n%s", rows)
	}
	return rows, account.Of(s.Run, r, f.Property).Section("Steps", 300)
}

func ofBeat(n int, outcome string) string {
	return fmt.Sprintf("  - {message: {from: n2, to: n1, type: outline_test.beat, k: %d}, %s}\n", n, outcome)
}

func TestEachEffectOfAFaultIsOnItsOwnRow(t *testing.T) {
	build := func(s *run.Setup) {
		var highest int64
		watched(func(_ *sim.World, m *monitor) bool {
			highest = max(highest, m.epoch)
			return m.epoch < highest && m.last > 0
		})(s)
	}
	rows, steps := outlineAndSteps(t, build, `faults:
  - {clock_offset: {target: n1, by: 1s}, at: 5ms, for: 20ms}
  - {crash: {target: n1}, at: 5ms, for: 1ms}
  - {crash: {target: n1}, at: 45ms, for: 1ms}
`)
	golden.InOrder(t, rows, "is offset by 1s (for 20ms)\n", "n1 crashes (for 1ms; the crash erased", "0.025s  The wall clock of n1 jumps back by 1s",
		"n1 restarts (the restart lost epoch: 1704067201006→1704067200046", "the monitor is wrong", "the 3 faults (!)")
	if strings.Contains(rows, "[clocks") {
		t.Errorf("it lists clocks that agree:\n%s", rows)
	}
	golden.InOrder(t, steps, "3 faults", "the wall clock of n1 jumps back by 1s")
}

func TestManyFaultsHideNoKindAndAreCountedAlike(t *testing.T) {
	schedule, pauses := "faults:\n  - {crash: {target: n1}, at: 5ms, for: 1ms}\noverrides:\n", "faults:\n"
	for n := 1; n <= 9; n++ {
		schedule += ofBeat(n, "lost: true")
		pauses += fmt.Sprintf("  - {pause: {target: n2}, at: %dms, for: 10ms}\n", 10*n-5)
	}
	rows, steps := outlineAndSteps(t, watched(func(_ *sim.World, m *monitor) bool { return m.first == 10 }), schedule)
	golden.InOrder(t, rows, "  1   0.005s  n1 crashes (for 1ms; the crash erased", "! 2   0.060s  n2's beat{N:6} to n1 is lost (after 5 more of this kind since 0.010s)", "! 5", "Not tested: 6 earlier faults")
	golden.InOrder(t, steps, "10 faults")

	rows, steps = outlineAndSteps(t, watched(func(w *sim.World, m *monitor) bool { return m.last == 1 && w.Now() > sim.Time(95*ms) }), pauses)
	golden.InOrder(t, rows, "n2 is paused (for 10ms; after 8 more of this kind since 0.005s)", "the 9 faults are enough")
	golden.InOrder(t, steps, "9 faults", "n2 wakes up after 95ms: sends")
}

func TestADuplicateIsToldAsOne(t *testing.T) {
	rows, steps := outlineAndSteps(t, watched(func(_ *sim.World, m *monitor) bool { return m.repeated }), "faults: []\noverrides:\n"+ofBeat(2, "duplicated: true"))
	golden.InOrder(t, rows, "! 1", "n2's beat{N:2} to n1 is duplicated")
	golden.InOrder(t, steps, "n2 wakes up after 10ms: sends", "n2 wakes up after 10ms: sends") // it has awaited no reply
}

func TestAReplyIsFollowedBackToTheStepThatAsked(t *testing.T) {
	rows, _ := outlineAndSteps(t, func(s *run.Setup) {
		done := false
		s.World.AddServer(func() sim.Node { return &monitor{} })
		s.World.AddServer(sim.Go(func(p *sim.Proc) {
			sim.Call[told](p, sim.Server(1), ask{1}, 50*ms)
			_, done = sim.Call[told](p, sim.Server(1), ask{2}, 50*ms)
		}))
		s.World.AddInvariant(sim.Assert("busy", func(*sim.World, sim.NodeID) error {
			if done {
				return errors.New("it is done")
			}
			return nil
		}))
	}, "faults: []\n")
	golden.InOrder(t, rows, "n2 sends ask to n1 (on told{N:1} from n1)", "it is done")
}

func TestAVainWaitShowsTheLastGrantAndWhatBecameOfTheRequest(t *testing.T) {
	rows, steps := outlineAndSteps(t, unanswered(func(p *sim.Proc) {
		acquire := ops.Lock{Kind: ops.Acquire, Name: "l1", Wait: time.Second}
		for _, result := range []ops.LockResult{{Answer: ops.Granted, Token: 1}, {Answer: ops.Granted, Token: 2}, {Answer: ops.Busy}, {Answer: ops.Busy}} {
			p.Invoke(p.NextOp(), acquire).OK(result)
			p.Sleep(ms)
		}
		op := p.Invoke(p.NextOp(), acquire)
		sim.Call[told](p, sim.Server(1), ask{}, 50*ms)
		op.Unknown("timeout")
	}), "faults: []\n")
	golden.InOrder(t, rows, "  1   0.001s  c1 acquire(l1, wait 1s) = granted 2", "✗ 2")
	golden.InOrder(t, steps, "c1 gets told{N:0} from n1 (not sent with env.Reply, so sim.Call still waits)", "wakes up after 50ms without a reply", "✗")
}

func TestFaultsOfTheLivenessCheckAreNotCounted(t *testing.T) {
	s := &run.System{MinChaos: 20 * ms, Chaos: 20 * ms, Progress: &run.Progress{Core: faults.AnyOf(1), Bound: time.Second}, Build: func(s *run.Setup) {
		watched(func(*sim.World, *monitor) bool { return false })(s)
		s.Probe = func(time.Duration) sim.NodeID {
			return s.World.AddClient(sim.Go(func(p *sim.Proc) {
				p.Sleep(50 * ms)
				panic("too late")
			}))
		}
	}}
	r, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1, Calm: true, Faults: []faults.Entry{}}, run.Options{Records: true})
	if err != nil || len(r.Trace.Struck) == 0 {
		t.Fatalf("the check has stopped no server; the error is %v", err)
	}
	if a := account.Of(s.Run, r, r.Headline().Property); a.Faults != 0 {
		t.Errorf("got %d faults, want none, as the outline says\n%s", a.Faults, a.Text(0))
	}
}

// c1 is not in the violation, but its clock is the cause.
func TestTheClockOfAnotherClientStaysIfThePlanNeedsIt(t *testing.T) {
	build := func(s *run.Setup) {
		late := false
		s.World.AddServer(func() sim.Node { return &monitor{} })
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			p.Sleep(10 * ms)
			before := p.Now()
			p.Sleep(50 * ms)
			late = p.Now()-before > int64(time.Second)
		}))
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			p.Sleep(100 * ms)
			p.Invoke(p.NextOp(), ops.Op{Kind: ops.Get, Key: "k"})
		}))
		s.Judge = func() ([]checker.Result, error) {
			result := checker.Result{Property: "answered", Verdict: checker.Holds}
			if late && slices.ContainsFunc(s.World.Trace().Struck, func(f sim.Struck) bool { return f.Kind == "crash" }) {
				result.Verdict, result.Detail, result.Ops = checker.Violated, "it still waits", s.World.History()
			}
			return []checker.Result{result}, nil
		}
	}
	rows, _ := outlineAndSteps(t, build, "faults:\n  - clock_step: {target: c1, by: 2s}\n    at: 30ms\n  - crash: {target: n1}\n    at: 40ms\n    for: 10ms\n")
	if !strings.Contains(rows, "clock of c1") || !strings.Contains(rows, "the 2 faults (!) are enough") {
		t.Errorf("got\n%s\nwant the clock of c1 as one of two faults", rows)
	}
}

// Either the crash or the loss keeps the first beat from arriving.
func TestAFaultThatAnotherCanReplaceHasNoMark(t *testing.T) {
	rows, _ := outlineAndSteps(t, watched(func(_ *sim.World, m *monitor) bool { return m.first == 3 }),
		"faults:\n  - {crash: {target: n1}, at: 5ms, for: 10ms}\noverrides:\n"+ofBeat(1, "lost: true")+ofBeat(2, "lost: true"))
	golden.InOrder(t, rows, "  1   0.010s  n2's beat{N:1} to n1 is lost", "! 2   0.020s  n2's beat{N:2} to n1 is lost", "Tested: without the fault (!) this")
}

func TestAHeldMessageShowsItsOwnDelay(t *testing.T) {
	rows, steps := outlineAndSteps(t, watched(func(_ *sim.World, m *monitor) bool { return m.first == 2 && m.last == 1 }),
		"faults:\n  - {straggler: {to: [n1]}, at: 1ms, for: 25ms}\n")
	golden.InOrder(t, rows+steps, "is held back (sent at 0.010s, it takes 16ms)", "is held back (sent at 0.010s, it takes 16ms)")
}
