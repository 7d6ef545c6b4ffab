package lock

import (
	"fmt"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
)

// config injects the standard faults for a second, and also crashes clients.
func config() simtest.Config {
	cfg := simtest.Standard()
	cfg.Seeds = 500
	cfg.Chaos, cfg.Quiet = time.Second, 5*time.Second
	cfg.Faults.Delay = 300 * time.Millisecond // longer than a lease
	cfg.Faults.ClientKinds, cfg.Faults.Clients = []faults.Kind{"crash"}, 3
	cfg.Check = allServed
	return cfg
}

// taskLease is the lease of the task, whatever server.go says.
const taskLease = 200 * time.Millisecond

// Without faults, c1 takes the lock and releases it. Then c2 takes it and never releases it, and c3 waits for it.
func TestHandOver(t *testing.T) {
	runFewSeeds(t, situationConfig(5*time.Second), func(w *sim.World) {
		w.AddServer(func() sim.Node { return &server{} })
		addTimedClient(w, time.Second, 70*time.Millisecond, "the lock is free", func(p *sim.Proc, grant Grant, left time.Duration) {
			if left < taskLease/2 || left > taskLease {
				reportViolation(w, "lease", "acquire returned with %v of the lease left, but a free lock must be usable for 100 to 200 ms",
					max(left, 0).Round(time.Millisecond))
			}
			release(p, grant)
		})
		addTimedClient(w, 1100*time.Millisecond, 70*time.Millisecond, "c1 has released it", nil)
		addTimedClient(w, 1200*time.Millisecond, time.Second, "the lease of c2 has expired", nil)
		addIdleClient(w, 3*time.Second)
	})
}

func TestLock(t *testing.T) { runAllSeeds(t, config(), func(w *sim.World) { buildCluster(w, 0) }) }

// The clocks of the clients are ahead of the server's, or behind it.
func TestDifferentClocks(t *testing.T) {
	cfg := situationConfig(time.Minute)
	cfg.Check = allHaveUsed
	runFewSeeds(t, cfg, func(w *sim.World) {
		buildCluster(w, 3*time.Second)
		for _, id := range w.Clients() {
			w.At(0, func(w *sim.World) { w.Drift(id, int64(id.Ordinal()-2)*400_000) })
			w.At(sim.Time(time.Second), func(w *sim.World) { w.Drift(id, 0) })
		}
		w.At(0, func(w *sim.World) {
			w.FaultBegins("clock_offset: the clock of c1 falls 400ms behind, and that of c3 gets 400ms ahead")
		})
	})
}

// buildCluster adds the server, and three users that begin after a delay.
func buildCluster(w *sim.World, delay time.Duration) {
	w.AddServer(func() sim.Node { return &server{} })
	for range 3 {
		w.AddClient(func() sim.Node { return newUser(delay) })
	}
	w.AddInvariant(sim.Assert("lock", oneHolder))
}

// addTimedClient adds a client that asks for the lock at a fixed time, and must get it within a limit. then may be nil.
func addTimedClient(w *sim.World, at, limit time.Duration, why string, then func(p *sim.Proc, grant Grant, left time.Duration)) {
	granted := false
	id := w.AddClient(sim.Go(func(p *sim.Proc) {
		p.Sleep(at)
		op := p.Invoke(p.NextOp(), "acquire")
		grant, until := acquire(p)
		op.OK("granted")
		granted = true
		left := until - p.Elapsed()
		if left <= 0 && p.ID() == sim.Client(1) {
			reportViolation(w, "used", "the lock was never used: acquire returned a lease that had already expired, although the lock was free")
		} else if then != nil {
			then(p, grant, left)
		}
	}))
	w.At(sim.Time(at+limit), func(w *sim.World) {
		if !granted {
			reportViolation(w, "progress", "%v still waits for the lock after %v, although %s", id, limit, why)
		}
	})
}

// user is a client. It takes the lock five times, works for a while, and releases it.
type user struct {
	*sim.Proc
	delay time.Duration
	holds bool
	used  bool // it has held the lock at least once
}

func newUser(delay time.Duration) sim.Node {
	u := &user{delay: delay}
	u.Proc = sim.NewProc(u.run)
	return u
}

func (u *user) run(p *sim.Proc) {
	if u.delay > 0 {
		p.Sleep(u.delay)
	}
	for range 5 {
		op := p.Invoke(p.NextOp(), "acquire")
		grant, until := acquire(p)
		op.OK("granted")
		work := p.Duration("work", sim.Uniform(0, 2*taskLease))
		if left := until - p.Elapsed(); left > 0 {
			u.holds, u.used = true, true
			p.Sleep(min(work, left)) // a client that needs longer must stop when the lease ends
			u.holds = false
		}
		release(p, grant)
		p.Sleep(p.Duration("pause", sim.Uniform(0, 50*time.Millisecond)))
	}
}

// View shows in summaries and HTML reports which lock the client holds.
func (u *user) View(v *sim.View) {
	section := "-"
	if u.holds {
		section = "lock"
	}
	v.Text("section", section)
}

// oneHolder is checked after every event.
func oneHolder(w *sim.World, _ sim.NodeID) error {
	first := sim.NodeID(0)
	for i := 1; i <= 3; i++ {
		u, up := w.Node(sim.Client(i)).(*user)
		switch {
		case !up || !u.holds:
		case first != 0:
			return fmt.Errorf("%v and %v use the lock at the same time", first, sim.Client(i))
		default:
			first = sim.Client(i)
		}
	}
	return nil
}

// allServed checks that every client eventually gets the lock, whichever node has crashed.
func allServed(w *sim.World) error {
	if !w.ClientsDone() {
		w.Report(sim.Violation{Property: "progress", Detail: "a client still waits for the lock, seconds after the last fault"})
	}
	return nil
}

// allHaveUsed also checks that no client got only leases that had expired.
func allHaveUsed(w *sim.World) error {
	for _, id := range w.Clients() {
		if u, up := w.Node(id).(*user); up && u.Returned() && !u.used {
			reportViolation(w, "used", "%v never used the lock: each time acquire returned, the lease had already expired", id)
		}
	}
	return allServed(w)
}
