package outline_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/dev/golden"
	"distsim/internal/explain/account"
	"distsim/internal/explain/outline"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/history/ops"
)

type (
	timeout  struct{}
	campaign struct{ Term int }
	request  struct{}
)

// rival starts an election after each timeout, and never votes.
type rival struct {
	term    int
	timeout sim.Dist
}

func (r *rival) View(v *sim.View) {
	v.Text("role", []string{"follower", "candidate"}[min(r.term, 1)])
	v.Int("term", int64(r.term))
}

func (r *rival) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m == (timeout{}) {
		r.term++
		for _, id := range env.Servers() {
			if id != env.ID() {
				env.Send(id, campaign{r.term})
			}
		}
	}
	if _, ok := m.(campaign); !ok {
		env.Arm(timeout{}, env.Duration("timeout", r.timeout))
	}
}

// rivals has no clients. Its final check and its invariant both miss a leader.
func rivals(n int, timeout sim.Dist) *run.System {
	noLeader := errors.New("no server leads")
	return &run.System{Chaos: 3 * time.Second, Build: func(s *run.Setup) {
		for range n {
			s.World.AddServer(func() sim.Node { return &rival{timeout: timeout} })
		}
		s.Check = func() error { return noLeader }
		s.World.AddInvariant(sim.Assert("few-terms", func(w *sim.World, id sim.NodeID) error {
			if w.Node(id).(*rival).term > 20 {
				return noLeader
			}
			return nil
		}))
	}}
}

// report is the outline and the steps of a violation in a calm run.
func report(t *testing.T, s *run.System, property string, entries ...faults.Entry) string {
	t.Helper()
	s.World.Net.Latency = sim.Fixed(time.Millisecond)
	plan := faults.Plan{Version: faults.Version, Seed: 1, Calm: true, Faults: append([]faults.Entry{}, entries...)}
	r, err := s.Run(plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	told := outline.Of(reduce.Subject{Run: s.Run}, r, property, outline.Options{})
	if told == nil {
		t.Fatalf("%s is not violated: %v", property, r.Findings)
	}
	return outline.Text(told, r.Headline(), 300) + account.Of(s.Run, r, property).Section("Steps", 300)
}

func TestARunThatRepeatsItselfIsToldAsACycle(t *testing.T) {
	for _, property := range []string{"check", "few-terms"} {
		for servers, exchange := range map[int]string{3: "n1 gets campaign", 5: "(on n1 n2 n3 n4 n5)"} {
			text := report(t, rivals(servers, sim.Fixed(100*time.Millisecond)), property)
			golden.InOrder(t, text, "start an election in term 1 (at the same instant)", "repeat the same steps every 100ms", "These steps repeat", exchange)
			if strings.Count(text, "\n") > 40 || strings.Contains(text, "ever ") {
				t.Errorf("%s: the report is long, or claims a proof:\n%s", property, text)
			}
		}
	}
}

// quietRival shows no role.
type quietRival struct{ rival }

func (r *quietRival) View(v *sim.View) { v.Int("term", int64(r.term)) }

func TestALivelockWithoutRolesShowsItsTerms(t *testing.T) {
	s := &run.System{Chaos: time.Second, Build: func(s *run.Setup) {
		for range 3 {
			s.World.AddServer(func() sim.Node { return &quietRival{rival{timeout: sim.Fixed(100 * time.Millisecond)}} })
		}
		s.Check = func() error { return errors.New("no server leads") }
	}}
	text := report(t, s, "check")
	golden.InOrder(t, text, "n1, n2 and n3 start term 1 (at the same instant; on timer timeout)", "repeat the same steps every 100ms", "new terms)")
}

func TestRandomTimeoutsHaveNoPeriod(t *testing.T) {
	text := report(t, rivals(3, sim.Uniform(100*time.Millisecond, 101*time.Millisecond)), "check")
	golden.InOrder(t, text, "elections without a winner", "These steps repeat")
	if strings.Contains(text, "same steps every") {
		t.Errorf("the report names a period:\n%s", text)
	}
}

// responder answers requests, unless it is mute. If it is fragile, it is mute after a restart. If it beats, a timer sends a heartbeat to each client.
type responder struct{ mute, fragile, beats bool }

func (r responder) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if client, due := m.(sim.NodeID); due {
		env.Send(client, "heartbeat")
	} else if r.beats && from.IsClient() {
		env.Arm(from, time.Millisecond)
	}
	if from.IsClient() && !r.mute && !(r.fragile && env.Incarnation() > 1 && env.ID() == sim.Server(1)) {
		env.Reply(env.ReplyTo(), true)
	}
}

// quorum has three servers, of which the liveness check stops n3. Its probe needs so many answers.
func quorum(server responder, answers int) *run.System {
	probe := func(p *sim.Proc) {
		op, got := p.Invoke(p.NextOp(), "ask"), 0
		for id := sim.Server(1); id <= sim.Server(3); id++ {
			if _, ok := sim.Call[bool](p, id, request{}, 10*time.Millisecond); ok {
				got++
			}
		}
		if got >= answers {
			op.OK(true)
		}
	}
	core := []faults.Group{{Members: []sim.NodeID{sim.Server(1), sim.Server(2)}, Well: 2}}
	return &run.System{Chaos: 50 * time.Millisecond, Progress: &run.Progress{Core: core, Bound: time.Second}, Build: func(s *run.Setup) {
		for range 3 {
			s.World.AddServer(func() sim.Node { return server })
		}
		s.Probe = func(time.Duration) sim.NodeID { return s.World.AddClient(sim.Go(probe)) }
	}}
}

func TestTheStoppedServerIsTestedLikeAFault(t *testing.T) {
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(time.Millisecond), For: time.Millisecond}
	golden.InOrder(t, report(t, quorum(responder{fragile: true}, 2), "progress", crash),
		"the fault (!) is enough while the liveness check stops n3, and without it, or with all servers healthy, this does not happen.")
	golden.InOrder(t, report(t, quorum(responder{fragile: true}, 3), "progress"),
		"The plan has no faults. But the liveness check stops n3, and with all servers healthy this does not happen.", "(healthy: n1 n2;")
	golden.InOrder(t, report(t, quorum(responder{mute: true}, 2), "progress"), "also violated if all servers stay healthy")
}

func TestAnAuditThatIsRefusedIsNotSaidToGetNoResponse(t *testing.T) {
	const wait = 20 * time.Millisecond
	audit := func(p *sim.Proc) {
		op := p.Invoke(p.NextOp(), ops.Lock{Kind: ops.Acquire, Name: "l1", Wait: wait})
		for began := p.Elapsed(); p.Elapsed()-began < wait; {
			sim.Call[bool](p, sim.Server(1), request{}, wait)
		}
		op.Unknown("refused")
	}
	for server, want := range map[responder]string{{}: "does not get the lock within 20ms", {mute: true, beats: true}: "gets no response"} {
		s := &run.System{Quiet: wait + wait/2, Audit: sim.Go(audit), Build: func(s *run.Setup) {
			s.World.AddServer(func() sim.Node { return server })
		}}
		golden.InOrder(t, report(t, s, run.AuditProperty), want)
		r, _ := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{Records: true}) // report has checked the error
		boot := slices.IndexFunc(r.Trace.Records(), func(x sim.Record) bool { return x.Kind == sim.KindBoot && x.Inc == 2 })
		if text, _ := story.New(r.Trace, r.Servers, r.Clients).Event(uint64(boot+1), ""); text != "The audit tries again" {
			t.Errorf("the second attempt is told as %q", text)
		}
	}
}
