package protocoltest_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/semantics"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// refusingLock refuses some requests for the lock.
type refusingLock struct {
	lockServer
	refuses func(s *lockServer, now time.Duration, client int) bool
}

func (s *refusingLock) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if m == (acquire{}) && s.refuses(&s.lockServer, env.Elapsed(), from.Ordinal()) {
		env.Reply(env.ReplyTo(), lockAnswer{})
		return
	}
	s.lockServer.Step(env, from, m)
}

func lockThat(refuses func(s *lockServer, now time.Duration, client int) bool) protocoltest.Lock {
	l := myLock
	l.Server = func() sim.Node { return &refusingLock{refuses: refuses} }
	return l
}

// readLocker keeps the lock of each read, which blocks only writes.
type readLocker struct {
	participant
	read bool
}

func (p *readLocker) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if m, ok := m.(prepare); ok {
		writes := m.Legs[0].Amount != 0
		if writes && p.read {
			env.Send(from, ballot{ID: m.ID})
			return
		}
		p.read = !writes
	}
	p.participant.Step(env, from, m)
}

// violated is the property that some run without faults violates, or "".
func violated(t *testing.T, a adapter, version int) (property string) {
	withoutFaults(t, a, version, func(o *simtest.Outcome) {
		for _, f := range o.Findings {
			property = f.Property
		}
	})
	return property
}

func TestLockMustServeLivingClients(t *testing.T) {
	// A request of any of the three clients extends the holder's lease.
	l := lockThat(func(s *lockServer, now time.Duration, client int) bool {
		if now < s.expires && client <= 3 {
			s.expires = now + leaseTime
		}
		return false
	})
	semanticstest.Sides(t, semantics.KeepsServing, "", "serves-clients", func(version int) string { return violated(t, l, version) })
}

func TestBankMustServeLivingClients(t *testing.T) {
	b := myBank
	b.Participant = func(balances map[string]int64) sim.Node {
		return &readLocker{participant: participant{balances: balances}}
	}
	b.State = func(server sim.Node, id history.ID) protocoltest.TxState {
		if p, ok := server.(*readLocker); ok {
			server = &p.participant
		}
		return myBank.State(server, id)
	}
	semanticstest.Sides(t, semantics.KeepsServing, "", "serves-clients", func(version int) string { return violated(t, b, version) })
}

// The lock works, and then stalls for so long that it keeps the audit waiting too. A plan of any version must fail.
func TestSlowAuditExcusesNoStall(t *testing.T) {
	l := lockThat(func(_ *lockServer, now time.Duration, _ int) bool { return now > 2*leaseTime && now < 50*leaseTime })
	for _, version := range []int{semantics.KeepsServing.Since(), semantics.Current} {
		if got := violated(t, l, version); got != "serves-clients" {
			t.Errorf("semantics %d: got a violation of %q, want serves-clients", version, got)
		}
	}
}

func TestADriftingClockExcusesNoStall(t *testing.T) {
	l := lockThat(func(_ *lockServer, now time.Duration, _ int) bool { return now > 2*leaseTime && now < 40*leaseTime })
	drift := []faults.Entry{{Fault: faults.ClockDrift{Target: faults.On(sim.Server(1)), PPM: 1}}}
	semanticstest.Sides(t, semantics.StallsAreOutages, false, true, func(version int) bool {
		cfg := l.Config().WithClockSkew(1, 0)
		cfg.Chaos = 100 * leaseTime
		o, err := simtest.Replay(cfg, faults.Plan{Seed: 1, Semantics: version, Faults: drift}, l.Build)
		if err != nil {
			t.Fatal(err)
		}
		return o.Failed() && o.Findings[0].Property == "serves-clients"
	})
}

// deaf ignores all messages for some time after it has first heard from the audit.
type deaf struct {
	sim.Node
	world         *sim.World
	length, until time.Duration
}

func (s *deaf) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if h := s.world.PeekHistory(); s.until == 0 && len(h) > 0 && h[len(h)-1].Audit {
		s.until = env.Elapsed() + s.length
	}
	if env.Elapsed() >= s.until {
		s.Node.Step(env, from, m)
	}
}

// deafToAudit is the property that an adapter violates if its servers keep the audit waiting, or "".
func deafToAudit(t *testing.T, cfg simtest.Config, version int, length time.Duration, build func(*sim.World, func(sim.Node) sim.Node)) string {
	o, err := simtest.Replay(cfg, faults.Plan{Seed: 1, Semantics: version, Faults: []faults.Entry{}}, func(w *sim.World) {
		build(w, func(server sim.Node) sim.Node { return &deaf{Node: server, world: w, length: length} })
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(o.Findings) == 0 {
		return ""
	}
	return o.Findings[0].Property
}

func TestAuditMustBeServedInTime(t *testing.T) {
	lock := func(w *sim.World, wrap func(sim.Node) sim.Node) {
		l := myLock
		l.Server = func() sim.Node { return wrap(myLock.Server()) }
		l.Build(w)
	}
	bank := func(w *sim.World, wrap func(sim.Node) sim.Node) {
		b := myBank
		b.Coordinator = func(owners map[string]sim.NodeID) sim.Node { return wrap(myBank.Coordinator(owners)) }
		b.State = func(server sim.Node, id history.ID) protocoltest.TxState {
			if s, ok := server.(*deaf); ok {
				server = s.Node
			}
			return myBank.State(server, id)
		}
		b.Build(w)
	}
	store := func(w *sim.World, wrap func(sim.Node) sim.Node) {
		s := myChain
		s.Server = func() sim.Node { return wrap(myChain.Server()) }
		s.Build(w)
	}
	patient := myChain.Config()
	patient.Live.Bound *= 10
	for name, c := range map[string]struct {
		cfg   simtest.Config
		build func(*sim.World, func(sim.Node) sim.Node)
		limit time.Duration
	}{
		"lock":               {myLock.Config(), lock, 30 * leaseTime},
		"bank":               {myBank.Config(), bank, 100 * myBank.Timeout},
		"store":              {myChain.Config(), store, 200 * chainTimeout},
		"store with a bound": {patient, store, patient.Live.Bound},
	} {
		t.Run(name, func(t *testing.T) {
			semanticstest.Always(t, "serves-clients", func(version int) string {
				return deafToAudit(t, c.cfg, version, 3*c.limit, c.build)
			})
			if got := deafToAudit(t, c.cfg, semantics.Current, c.limit*9/10, c.build); got != "" {
				t.Errorf("within the limit: got a violation of %s, want none", got)
			}
		})
	}
}

func TestUnfairAndSlowLocksPass(t *testing.T) {
	unfair := myLock
	unfair.Server = func() sim.Node {
		var asked time.Duration // by c1, which has priority
		return &refusingLock{refuses: func(_ *lockServer, now time.Duration, client int) bool {
			if client == 1 {
				asked = now
			}
			return client != 1 && now < asked+8*leaseTime
		}}
	}
	startsAfter := func(leases time.Duration) protocoltest.Lock {
		return lockThat(func(_ *lockServer, now time.Duration, _ int) bool { return now < leases*leaseTime })
	}
	declared := startsAfter(33)
	declared.MaxStall = 35 * leaseTime
	for name, l := range map[string]adapter{"unfair": unfair, "slow without clients too": startsAfter(45), "within MaxStall": declared} {
		if got := violated(t, l, semantics.Current); got != "" {
			t.Errorf("%s: got a violation of %s, want none", name, got)
		}
	}
}
