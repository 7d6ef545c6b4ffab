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

func TestLock(t *testing.T) {
	simtest.Run(t, config(), func(t *testing.T, w *sim.World) {
		w.AddServer(func() sim.Node { return &server{} })
		for range 3 {
			w.AddClient(newUser)
		}
		w.AddInvariant(sim.Assert("lock", oneHolder))
	})
}

// user is a client. It takes the lock five times, works for a while, and releases it.
type user struct {
	*sim.Proc
	holds bool
}

func newUser() sim.Node {
	u := &user{}
	u.Proc = sim.NewProc(u.run)
	return u
}

func (u *user) run(p *sim.Proc) {
	for range 5 {
		op := p.Invoke(p.NextOp(), "acquire")
		grant, until := acquire(p)
		op.OK("granted")
		work := p.Duration("work", sim.Uniform(0, 2*lease))
		if left := until - p.Elapsed(); left > 0 {
			u.holds = true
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
