package guarantees

import (
	"errors"
	"slices"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
	"distsim/sim/simtest"
)

// A protocol is correct with high probability. Its bug violates the same property as bad luck would, but takes more steps.
type protocol struct {
	name  string
	cfg   func() config
	build func(w *sim.World, bug bool)
}

var protocols = []protocol{
	{"random IDs", ofRegister, deduplicating(func(p *sim.Proc) any { return p.Uint64("id") })},
	{"IDs of 32 bits", ofRegister, deduplicating(func(p *sim.Proc) any { return p.Uint64("id") >> 30 })},
	{"IDs of bytes", ofRegister, deduplicating(randomBytes)},
	{"randomized timeouts", simtest.Standard, backingOff},
	{"bounded retries", withRareLoss, retrying},
	{"retries that outlast a partition", withShortPartitions, retrying},
	{"sampling", simtest.Standard, sampling(func(p *sim.Proc) bool { return p.Chance("probe", 500_000) })},
	{"sampling of peers", simtest.Standard, sampling(func(p *sim.Proc) bool { return p.Intn("peer", 10) < 5 })},
}

func TestSweepCorrectedCodePassesShrunkPlans(t *testing.T) {
	for _, p := range testlevel.Cases(t, 3, protocols) {
		t.Run(p.name, func(t *testing.T) {
			correct := subjectOf(t, p.cfg(), func(w *sim.World) { p.build(w, false) })
			for _, r := range failures(t, correct, faults.Semantics, 1, testlevel.Pick[uint64](t, 20, 50, 3000)) {
				wantPass(t, "a seed", r)
			}
			buggy := subjectOf(t, p.cfg(), func(w *sim.World) { p.build(w, true) })
			wantFixesToPass(t, buggy, correct, testlevel.Pick(t, 1, 2, 8), 300_000)
		})
	}
}

// failing adds an invariant, and returns the function that violates it.
func failing(w *sim.World) (fail func()) {
	var failure error
	w.AddInvariant(sim.Assert("works", func(*sim.World, sim.NodeID) error { return failure }))
	return func() { failure = errors.New("it has failed") }
}

func ofRegister() config {
	c := simtest.Standard().Without("crash")
	c.Judge = simtest.Linearizable(spec.Register(0))
	return c
}

func randomBytes(p *sim.Proc) any {
	var id [8]byte
	for i := range id {
		id[i] = byte(p.Intn("id", 256))
	}
	return id
}

type request struct {
	ID any
	Op spec.RegisterOp[int]
}

// deduplicating is a register that drops repeated writes by their IDs. With the bug it remembers only three.
func deduplicating(newID func(*sim.Proc) any) func(*sim.World, bool) {
	type result = spec.RegisterResult[int]
	return func(w *sim.World, bug bool) {
		w.AddServer(func() sim.Node {
			var value int
			var done []any
			return stepFunc(func(env *sim.Env, m sim.Message) {
				r, ok := m.(request)
				if !ok {
					return
				}
				if r.Op.Access == spec.Read {
					env.Reply(env.ReplyTo(), result{Value: value})
					return
				}
				if !slices.Contains(done, r.ID) {
					value, done = r.Op.Value, append(done, r.ID)
				}
				if bug && len(done) > 3 {
					done = done[1:]
				}
				env.Reply(env.ReplyTo(), result{OK: true})
			})
		})
		for range 2 {
			w.AddClient(sim.Go(func(p *sim.Proc) {
				for n := 1; n <= 20; n++ {
					r := request{Op: spec.RegisterOp[int]{Access: spec.Read}}
					if p.Chance("write", 500_000) {
						r = request{newID(p), spec.RegisterOp[int]{Access: spec.Write, Value: 100*p.ID().Ordinal() + n}}
					}
					called := p.Invoke(p.NextOp(), r.Op)
					answer, ok := result{}, false
					for !ok {
						answer, ok = sim.Call[result](p, sim.Server(1), r, 50*ms)
					}
					called.OK(answer)
					p.Sleep(10 * ms)
				}
			}))
		}
	}
}

type stepFunc func(*sim.Env, sim.Message)

func (f stepFunc) Step(env *sim.Env, _ sim.NodeID, m sim.Message) { f(env, m) }

// backingOff has two servers that choose a timeout in each round, and tie if those are within 1%. They fail after six ties in
// a row. With the bug they also fail in their 15th round.
func backingOff(w *sim.World, bug bool) {
	fail := failing(w)
	var chosen [2][]time.Duration
	for i := range chosen {
		w.AddServer(sim.Go(func(p *sim.Proc) {
			for {
				timeout := p.Duration("timeout", sim.Uniform(20*ms, 40*ms))
				chosen[i] = append(chosen[i], timeout)
				ties := 0
				for round := min(len(chosen[0]), len(chosen[1])) - 1; round >= 0 && (chosen[0][round]-chosen[1][round]).Abs() < ms/5; round-- {
					ties++
				}
				if ties == 6 || bug && len(chosen[0]) >= 15 && len(chosen[1]) >= 15 {
					fail()
				}
				p.Sleep(timeout)
				p.Send(sim.Server(2-i), tick{})
			}
		}))
	}
	w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Second) }))
}

func withRareLoss() config {
	c := config{Chaos: time.Second, Faults: faults.Model{Kinds: []faults.Kind{"loss"}, LossPPM: rare}}
	c.Net.Latency = sim.Uniform(ms, 5*ms)
	return c
}

// withShortPartitions cuts a link for at most three times 20ms, which costs at most five attempts of 20ms.
func withShortPartitions() config {
	c := withRareLoss()
	c.Faults.Kinds, c.Faults.Least, c.Faults.Most = []faults.Kind{"loss", "partition"}, 10*ms, 20*ms
	return c
}

// retrying has a server that gives a call up after ten attempts. With the bug it also gives up its 15th call.
func retrying(w *sim.World, bug bool) {
	fail := failing(w)
	w.AddServer(func() sim.Node {
		return stepFunc(func(env *sim.Env, m sim.Message) {
			if m == (tick{}) {
				env.Reply(env.ReplyTo(), true)
			}
		})
	})
	w.AddServer(sim.Go(func(p *sim.Proc) {
		for call := 1; call <= 20; call++ {
			answered := false
			for attempt := 0; attempt < 10 && !answered; attempt++ {
				_, answered = sim.Call[bool](p, sim.Server(1), tick{}, 20*ms)
			}
			if !answered || bug && call == 15 {
				fail()
			}
			p.Sleep(10 * ms)
		}
	}))
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for range 20 {
			p.Sleep(50 * ms)
		}
	}))
}

// sampling has a client that probes a server in about every second round, which costs steps. It fails after 30 rounds without
// a probe, and with the bug in its 40th round.
func sampling(probes func(*sim.Proc) bool) func(*sim.World, bool) {
	return func(w *sim.World, bug bool) {
		fail := failing(w)
		w.AddServer(func() sim.Node { return stepFunc(func(*sim.Env, sim.Message) {}) })
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for round, latest := 1, 0; round <= 50; round++ {
				if probes(p) {
					latest = round
					p.Send(sim.Server(1), tick{})
					p.Sleep(ms)
				}
				if round-latest == 30 || bug && round == 40 {
					fail()
				}
				p.Sleep(10 * ms)
			}
		}))
	}
}
