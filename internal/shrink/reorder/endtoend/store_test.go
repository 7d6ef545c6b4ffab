package reorder_test

import (
	"errors"
	"fmt"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// The tests run a counter with a primary, n1, and two backups. Heartbeats and a long workload make their runs long.

const ms = time.Millisecond

type bug int

const (
	correct      bug = iota
	noSync           // the primary answers before the count is durable
	ignoresError     // it answers although the sync has failed
	indexFirst       // it writes the index before the data
	trustsOrder      // it relies on the disk to write the data before the index
	trustsLink       // a backup takes every update for the next one
	noRetry          // an update is sent only once
	noMargin         // the primary's lease is as long as a backup's promise
)

type (
	add     struct{}
	get     struct{}
	update  struct{ Count int }
	updated struct{ Count int }
	ping    struct{ At time.Duration }
	pong    ping
	tick    struct{}
)

const lease = 200 * ms

var primary, backup = sim.Server(1), sim.Server(2)

type server struct {
	bug
	env           *sim.Env
	blocks        bool // an addition waits until the backup has the one before
	count, copied int
	until         time.Duration // of the lease, or of the promise
	broken        error
}

func (s *server) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		s.boot(env)
	case tick:
		s.tick()
	case add:
		s.add()
	case get:
		env.Reply(env.ReplyTo(), s.count)
	case update:
		if s.bug == trustsLink && m.Count > s.count+1 {
			s.broken = errors.New("an update is missing")
		}
		s.count = max(s.count, m.Count)
		env.Send(from, updated(m))
	case updated:
		s.copied = max(s.copied, m.Count)
	case ping:
		s.until = env.Elapsed() + lease
		env.Send(from, pong(m))
	case pong:
		if from == backup && s.bug == noMargin {
			s.until = m.At + lease
		} else if from == backup {
			s.until = m.At + lease/4
		}
	}
}

func (s *server) boot(env *sim.Env) {
	s.env, s.count = env, env.File("data").Size()
	if env.File("index").Size() > s.count && (s.bug == indexFirst || s.bug == trustsOrder) {
		s.broken = errors.New("the index points past the data")
	}
	env.Arm(tick{}, env.Duration("tick", sim.Uniform(30*ms, 60*ms)))
}

func (s *server) tick() {
	s.env.Arm(tick{}, s.env.Duration("tick", sim.Uniform(30*ms, 60*ms)))
	if s.env.ID() != primary {
		return
	}
	for _, id := range s.env.Servers()[1:] {
		s.env.Send(id, ping{s.env.Elapsed()})
	}
	if s.copied < s.count && s.bug != noRetry {
		s.env.Send(backup, update{s.count})
	}
}

func (s *server) add() {
	if s.blocks && s.copied < s.count {
		return
	}
	files := []sim.File{s.env.File("data"), s.env.File("index")}
	if s.bug == indexFirst {
		files[0], files[1] = files[1], files[0]
	}
	err := errors.Join(files[0].Append([]byte{1}), files[1].Append([]byte{1}))
	if s.bug != noSync {
		err = errors.Join(err, files[0].Sync(), files[1].Sync(), s.env.SyncDir())
	}
	s.count++
	if err != nil && s.bug != ignoresError {
		return
	}
	s.env.Send(backup, update{s.count})
	s.env.Reply(s.env.ReplyTo(), s.count)
}

// A store is one world of the counter.
type store struct {
	*sim.World
	acknowledged int
}

// server is empty while it is down.
func (s *store) server(id sim.NodeID) *server {
	if n, up := s.Node(id).(*server); up {
		return n
	}
	return &server{}
}

func (s *store) client(operations int) func() sim.Node {
	return sim.Go(func(p *sim.Proc) {
		for range operations {
			id := p.NextOp()
			p.Sleep(p.Duration("think", sim.Uniform(0, 100*ms)))
			op := p.Invoke(id, "add")
			if count, ok := sim.Call[int](p, primary, add{}, 200*ms); ok {
				s.acknowledged = max(s.acknowledged, count)
				op.OK(count)
			} else {
				op.Unknown("no answer")
			}
		}
	})
}

func (s *store) keepsAdditions(*sim.World, sim.NodeID) error {
	if count := s.server(primary).count; s.Up(primary) && count < s.acknowledged {
		return fmt.Errorf("the count is %d after %d additions", count, s.acknowledged)
	}
	return nil
}

func (s *store) isIntact(_ *sim.World, id sim.NodeID) error { return s.server(id).broken }

func (s *store) leaseIsBacked(*sim.World, sim.NodeID) error {
	if p, b := s.server(primary), s.server(backup); p.until > 0 && p.env.Elapsed() < p.until && b.env.Elapsed() > b.until {
		return errors.New("the lease outlasts the promise")
	}
	return nil
}

func (s *store) isCopied(*sim.World) error {
	if s.server(backup).count < s.server(primary).count {
		return errors.New("n2 lags")
	}
	return nil
}

// audit reports its own property, as a checker of the final reads would.
func (s *store) audit(p *sim.Proc) {
	op := p.Invoke(p.NextOp(), "get")
	count, ok := sim.Call[int](p, primary, get{}, time.Second)
	if ok && count < s.acknowledged {
		s.Report(sim.Violation{Property: "audited", Detail: "an addition is lost"})
	}
	op.OK(count)
}

// system checks one property of the counter under some kinds of faults. Its runs must not overlap.
func system(b bug, property string, kinds ...faults.Kind) *run.System {
	s := &store{}
	sys := &run.System{
		World: sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(ms, 5*ms)}, Disk: sim.DiskConfig{Sync: sim.Uniform(ms, 2*ms)}},
		Model: faults.Model{Kinds: kinds, MaxDown: 3, Least: 100 * ms, Most: time.Second, LossPPM: 300_000, Delay: 50 * ms, DriftPPM: 400_000},
		Chaos: 3 * time.Second, Quiet: 20 * time.Second,
	}
	invariants := map[string]func(*sim.World, sim.NodeID) error{
		"kept": s.keepsAdditions, "intact": s.isIntact, "backed": s.leaseIsBacked,
		"panic": func(w *sim.World, id sim.NodeID) error {
			if err := s.keepsAdditions(w, id); err != nil {
				panic(err)
			}
			return nil
		},
	}
	sys.Build = func(setup *run.Setup) {
		*s = store{World: setup.World}
		for range 3 {
			s.AddServer(func() sim.Node { return &server{bug: b, blocks: property == faults.ProgressProperty} })
		}
		s.AddClient(s.client(30))
		s.AddClient(s.client(30))
		if check := invariants[property]; check != nil {
			s.AddInvariant(sim.Assert(property, check))
		}
		setup.Probe = func(time.Duration) sim.NodeID { return s.AddClient(s.client(20)) }
		if property == run.RestProperty {
			setup.Rest = &run.Rest{Open: s.isCopied, Bound: time.Second, Hold: 100 * ms}
		}
	}
	switch property {
	case faults.ProgressProperty:
		sys.Progress = &run.Progress{Core: faults.AnyOf(3), Bound: 4 * time.Second}
	case "audited":
		sys.Audit, sys.Settle = sim.Go(s.audit), -1
	}
	return sys
}
