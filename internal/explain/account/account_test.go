package account_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"distsim/faults"
	"distsim/internal/dev/golden"
	"distsim/internal/explain/account"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/sim"
)

const ms = time.Millisecond

type (
	put struct {
		Index int
		Value string
	}
	ack struct {
		Index int
		OK    bool
	}
	sendDue struct{}
	tick    struct{}
)

// primary sends an entry every 10ms. It repeats the last one while that is refused, and never goes back.
type primary struct{ sent int }

func (p *primary) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		env.Arm(sendDue{}, 10*ms)
	case sendDue:
		p.sent = min(p.sent+1, 3)
		env.Send(sim.Server(2), put{p.sent, fmt.Sprint("v", p.sent)})
		env.Send(sim.Server(3), put{p.sent, fmt.Sprint("v", p.sent)})
		if p.sent < 3 {
			env.Arm(sendDue{}, 10*ms)
		}
	case ack:
		if !m.OK && m.Index == 3 {
			env.Arm(sendDue{}, 10*ms)
		}
	}
}

// backup never syncs its log, and its View has only the length.
type backup struct{ log []string }

func (b *backup) View(v *sim.View) { v.Int("last", int64(len(b.log))) }

func (b *backup) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if m, ok := m.(put); ok {
		if m.Index == len(b.log)+1 {
			b.log = append(b.log, m.Value)
			env.File("log").Append([]byte(m.Value))
		}
		env.Send(from, ack{m.Index, m.Index <= len(b.log)})
	}
}

// ticker takes some steps before the first entry is sent.
type ticker struct {
	left   int
	writes bool
}

func (c *ticker) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	if c.writes {
		env.File("ticks").Append([]byte{1})
	}
	if c.left > 0 {
		c.left--
		env.Arm(tick{}, time.Microsecond)
	}
}

// system fails when n2 restarts, or else stalls, since nothing answers its probe.
func system(clock ticker) *run.System {
	return &run.System{
		World:    sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(ms, 3*ms)}},
		MinChaos: 40 * ms, Chaos: 40 * ms,
		Progress: &run.Progress{Core: faults.AnyOf(4), Bound: time.Second},
		Build: func(s *run.Setup) {
			w := s.World
			w.AddServer(func() sim.Node { return &primary{} })
			w.AddServer(func() sim.Node { return &backup{} })
			w.AddServer(func() sim.Node { return &backup{} })
			w.AddServer(func() sim.Node { return new(clock) })
			w.AddInvariant(sim.Assert("durable", func(w *sim.World, n sim.NodeID) error {
				if w.Incarnation(n) > 1 {
					return errors.New("the log is empty")
				}
				return nil
			}))
			s.Probe = func(time.Duration) sim.NodeID {
				return w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Hour) }))
			}
		},
	}
}

func runPlan(t *testing.T, s *run.System, text string) *run.Result {
	t.Helper()
	plan, err := planfile.Decode("plan", []byte("version: 1\nscenario: log\nseed: 1\ncalm: true\n"+text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Run(plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

const crash = "faults:\n  - {crash: {target: n2}, at: 38ms, for: 1ms}\n"

func pause(node, at, length string) string {
	return fmt.Sprintf("  - {pause: {target: %s}, at: %s, for: %s}\n", node, at, length)
}

func override(to string, k int, outcome string) string {
	return fmt.Sprintf("  - {message: {from: n1, to: %s, type: account_test.put, k: %d}, %s}\n", to, k, outcome)
}

func TestEveryStepIsListedAndNamedInThePlan(t *testing.T) {
	s := system(ticker{left: 20})
	r := runPlan(t, s, crash+pause("n3", "1ms", "1s")+"overrides:\n"+
		override("n2", 1, "latency: 15ms")+override("n2", 2, "duplicated: true")+override("n2", 3, "lost: true")+override("n3", 1, "lost: true"))
	a := account.Of(s.Run, r, "durable")
	r.Plan.Comments = a.Comments
	plan, err := planfile.Encode(r.Plan)
	if err != nil {
		t.Fatal(err)
	}
	text := a.Section("Counterexample", 0) + "\n" + string(plan)
	golden.Compare(t, "account/crash.txt", []byte(text))
	golden.InOrder(t, text, "4 faults", "20× timer tick", "a duplicate of step 23", "sent in step 21; late: took 15ms; overtaken by step 23",
		`log []→["v1"]`, `put{Index:3 Value:"v3"} to n2 (lost), n3`, "the crash erased", `last 1→0, log ["v1"]→[]`, "# step 27; sent in step 21")
	if read, err := planfile.Decode("plan", plan); err != nil || len(read.Overrides) != 4 {
		t.Errorf("the plan with comments reads as %v, %v", read.Overrides, err)
	}
	for line := range strings.SplitSeq(a.Text(60), "\n") {
		if utf8.RuneCountInString(line) > 60 {
			t.Errorf("longer than 60 characters: %s", line)
		}
	}
}

func TestOnlyFaultsThatMatterAreCounted(t *testing.T) {
	schedule := "overrides:\n" + override("n2", 1, "latency: 3ms")
	for _, c := range []struct {
		name, plan string
		want       int // beside the crash
	}{
		{"an ordinary latency", schedule, 0},
		{"a longer one", "overrides:\n" + override("n2", 1, "latency: 4ms"), 1},
		{"the loss of a node's last message", "overrides:\n" + override("n3", 3, "lost: true"), 0},
		{"that of an earlier one", "overrides:\n" + override("n3", 2, "lost: true"), 1},
		{"a pause until the end", pause("n3", "15ms", "1s") + schedule, 0},
		{"one between two steps", pause("n3", "15ms", "1ms") + schedule, 0},
		{"one that delays a step", pause("n3", "15ms", "10ms") + schedule, 1},
		{"any in a plain plan", pause("n3", "15ms", "1s"), 1},
		{"one after the violation", pause("n3", "39.5ms", "1ms"), 0},
	} {
		s := system(ticker{})
		if a := account.Of(s.Run, runPlan(t, s, crash+c.plan), "durable"); a.Faults != 1+c.want {
			t.Errorf("%s: got %d faults, want %d\n%s", c.name, a.Faults, 1+c.want, a.Text(0))
		}
	}
}

func TestAStallShowsWhatRepeatsHoweverLongTheRun(t *testing.T) {
	for _, writes := range []bool{false, true} {
		s := system(ticker{left: 200, writes: writes})
		a := account.Of(s.Run, runPlan(t, s, "faults: []\noverrides:\n"+override("n2", 2, "lost: true")), faults.ProgressProperty)
		text := a.Section("Counterexample", 0)
		golden.InOrder(t, text, "These steps repeat", "71×", "n1 gets ack{Index:3 OK:false} from n2", "healthy servers", `n2: last=1, log=["v1"]; timers: none`)
		if a.Whole() == writes {
			t.Errorf("with ticks that write: %v, the account is whole: %v", writes, a.Whole())
		}
		if !writes {
			golden.Compare(t, "account/stall.txt", []byte(text))
		}
	}
}

func TestANoteGivesTheTimeOfAStepThatIsNotShown(t *testing.T) {
	s := system(ticker{left: 200, writes: true})
	a := account.Of(s.Run, runPlan(t, s, "faults: []\noverrides:\n"+override("n2", 1, "latency: 35ms")), faults.ProgressProperty)
	golden.InOrder(t, a.Text(200), `n2 gets put{Index:1 Value:"v1"} from n1 (sent at 0.010s; late: took 35ms; overtaken by a step at 0.02`)
}

func TestFieldsOfAnotherRunAreNotShown(t *testing.T) {
	r := runPlan(t, system(ticker{}), crash)
	text := account.Of(system(ticker{left: 1}).Run, r, "durable").Section("Counterexample", 0)
	golden.InOrder(t, text, "last 0→1", "Only the fields of Views are shown")
	if strings.Contains(text, "sent 0→1") {
		t.Errorf("it has fields that no View shows:\n%s", text)
	}
}
