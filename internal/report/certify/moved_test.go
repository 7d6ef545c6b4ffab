package certify_test

import (
	"errors"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// store is a one-server protocol with configurable bugs. Its client writes, waits and reads.
type store struct {
	draw     string        // if set, a write is dropped when this draw, of 1 in odds, is 0
	odds     int           // see draw
	repaired bool          // but only after a restart
	compact  time.Duration // if set, the value is off the disk for 1ms, this long after boot
	hellos   int           // requests before the write
	trusting bool          // the client takes a write that timed out for done
	jitter   time.Duration // of the network
}

type (
	request  struct{ write, read bool }
	compact  struct{}
	finished struct{}
)

func (s store) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	file := env.File("value")
	switch m := m.(type) {
	case sim.Boot:
		if s.compact > 0 {
			env.Arm(compact{}, s.compact)
		}
		if s.repaired && file.Size() > 0 && env.Intn(s.draw, s.odds) == 0 {
			save(env, "")
		}
	case compact:
		if file.Size() > 0 {
			save(env, "")
			env.Arm(finished{}, time.Millisecond)
		}
	case finished:
		save(env, "x")
	case request:
		if m.write && (s.draw == "" || s.repaired || env.Intn(s.draw, s.odds) != 0) {
			save(env, "x")
		}
		env.Reply(env.ReplyTo(), file.Size() > 0)
	}
}

func save(env *sim.Env, value string) {
	f := env.File("value")
	if err := errors.Join(f.Truncate(0), f.Append([]byte(value)), f.Sync(), env.SyncDir()); err != nil {
		panic(err)
	}
}

func (s store) client(lost *bool) func(p *sim.Proc) {
	return func(p *sim.Proc) {
		for range s.hellos {
			sim.Call[bool](p, sim.Server(1), request{}, 10*time.Millisecond)
		}
		_, written := sim.Call[bool](p, sim.Server(1), request{write: true}, 10*time.Millisecond)
		p.Sleep(time.Second)
		has, answered := sim.Call[bool](p, sim.Server(1), request{read: true}, 10*time.Millisecond)
		*lost = (written || s.trusting) && answered && !has
	}
}

func (s store) subject() reduce.Subject {
	system := &run.System{
		World: sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, time.Millisecond+s.jitter)}},
		Chaos: 900 * time.Millisecond, Quiet: time.Second,
		Build: func(setup *run.Setup) {
			lost := false
			setup.World.AddServer(func() sim.Node { return s })
			setup.World.AddClient(sim.Go(s.client(&lost)))
			setup.Check = func() error {
				if lost {
					return errors.New("the write is lost")
				}
				return nil
			}
		},
	}
	return reduce.Subject{Run: system.Run}
}

// recorded finds a seed on which the plan fails, and measures its neighbours as simctl shrink does.
func recorded(t *testing.T, s store, plan faults.Plan) faults.Plan {
	t.Helper()
	plan.Version, plan.Calm = faults.Version, true
	if plan.Faults == nil {
		plan.Faults = []faults.Entry{}
	}
	judge := reduce.NewJudgeOf(s.subject(), "check")
	for plan.Seed = 1; plan.Seed < 10_000; plan.Seed++ {
		if _, fails := judge.Fails(plan); fails {
			e := &faults.Expect{Near: certify.Measure(s.subject(), plan, "check", certify.Options{})}
			if certify.Enough(e.Near) == 0 {
				e.Futures = certify.MeasureFutures(s.subject(), plan, "check", certify.Options{})
			}
			plan.Expect = e
			return plan
		}
	}
	t.Fatalf("%+v never fails", s)
	return plan
}

func verdict(t *testing.T, s store, plan faults.Plan) *certify.Certificate {
	t.Helper()
	c, err := certify.Check(s.subject(), plan, "check", certify.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func crashAt(at time.Duration) faults.Plan {
	return faults.Plan{Faults: []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(at), For: time.Second}}}
}

func TestMovedBugIsNotCertified(t *testing.T) {
	testlevel.Costly(t)
	const ms = time.Millisecond
	secondRequest := sim.Identity{Subject: sim.OfMessage, Node: sim.Client(1), Peer: sim.Server(1), Name: "certify_test.request", K: 2, Purpose: sim.ForLoss}
	loseWrite := faults.Plan{Overrides: []faults.Override{{ID: secondRequest, Kind: sim.Chance, Value: 1}}}
	for name, c := range map[string]struct {
		plan       faults.Plan
		bug, moved store
		fix        store
		fixed      certify.Verdict // Moved: the bug was too rare to tell
	}{
		"renamed rare draw":          {faults.Plan{}, store{draw: "y", odds: 2000}, store{draw: "z", odds: 2000}, store{}, certify.Moved},
		"renamed draw":               {faults.Plan{}, store{draw: "y", odds: 100}, store{draw: "z", odds: 100}, store{}, certify.Fixed},
		"renamed draw after a crash": {crashAt(50 * ms), store{draw: "y", odds: 300, repaired: true}, store{draw: "z", odds: 300, repaired: true}, store{}, certify.Fixed},
		"later timer":                {crashAt(20500 * time.Microsecond), store{compact: 20 * ms}, store{compact: 470 * ms}, store{}, certify.Fixed},
		"earlier timer":              {crashAt(20500 * time.Microsecond), store{compact: 20 * ms}, store{compact: 9 * ms}, store{}, certify.Fixed},
		"added message":              {loseWrite, store{hellos: 1, trusting: true}, store{hellos: 2, trusting: true}, store{hellos: 1}, certify.Fixed},
		"removed message":            {loseWrite, store{hellos: 1, trusting: true}, store{trusting: true}, store{hellos: 1}, certify.Fixed},
	} {
		c.bug.jitter, c.moved.jitter, c.fix.jitter = ms, ms, ms
		plan := recorded(t, c.bug, c.plan)
		if got := verdict(t, c.moved, plan); got.Verdict != certify.Moved || c.fixed == certify.Fixed && got.Example == nil {
			t.Errorf("%s: got %+v, want moved, with a plan that still fails", name, got)
		}
		if got := verdict(t, c.fix, plan); got.Verdict != c.fixed {
			t.Errorf("%s, with the fix: got %+v and %+v, want %s", name, got, got.Futures, c.fixed)
		}
	}
}

// Without randomness every seed gives the same run, which counts once.
func TestEqualTracesCountOnce(t *testing.T) {
	plan := recorded(t, store{hellos: 1, trusting: true}, faults.Plan{Faults: []faults.Entry{
		{Fault: faults.Isolate{Target: faults.On(sim.Server(1)), Clients: true}, For: time.Second}}})
	once := faults.Near{Broken: 1, Of: 1, Distinct: true}
	if got := verdict(t, store{hellos: 1}, plan); got.Before != once || got.After.Of != 1 || got.Verdict != certify.Moved {
		t.Errorf("got %+v, want one run before, one after, and no certificate", got)
	}
}

// Earlier versions counted repeated runs, so their counts are reported and not trusted.
func TestOldCountsCertifyNothing(t *testing.T) {
	plan := recorded(t, store{draw: "y", odds: 2, jitter: time.Millisecond}, faults.Plan{})
	if got := verdict(t, store{jitter: time.Millisecond}, plan); got.Verdict != certify.Fixed {
		t.Fatalf("with new counts: got %+v, want fixed", got)
	}
	old := faults.Near{Broken: 50, Of: 100}
	plan.Expect = &faults.Expect{Near: old, Futures: faults.Futures{Near: faults.Near{Broken: 10, Of: 100}}}
	if got := verdict(t, store{jitter: time.Millisecond}, plan); got.Verdict != certify.Moved || got.Before != old || got.Enough != 0 || got.Futures.Enough != 0 {
		t.Errorf("with old counts: got %+v, want moved", got)
	}
}
