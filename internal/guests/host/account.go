package host

import (
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/process"
	"distsim/internal/guests/system/wire"
	"distsim/internal/resources/hanglimit"
)

// DefaultLimit is the CPU time of a step after which a guest hangs. The race detector slows a program down.
func DefaultLimit(race bool) time.Duration {
	if race {
		return 20 * time.Second
	}
	return 5 * time.Second
}

// A limiter is a Process whose limit can be changed.
type limiter interface{ SetLimit(time.Duration) }

// charge enters work for the run and for the machine.
func (n *node) charge(work uint64) {
	n.account.Work += work
	n.machine.Work += work
	if n.isShared() {
		n.account.Shared.Work += work
	}
}

// chargeStep enters what the guest says of a step that has ended.
func (n *node) chargeStep(idle *wire.Message) {
	if n.spec.Alone != nil { // its steps are few and long
		n.charge(2 * uint64(idle.N))
	} else {
		n.charge(uint64(idle.Computing()))
	}
	if n.native() {
		n.charge(callWork * uint64(idle.N))
	}
}

// open charges the boot, and gives the process the run's limit if that is the lower one.
func (n *node) open() {
	n.charge(guests.BootWork + n.spec.Boot)
	n.limit = hanglimit.Raised(n.spec.Limit)
	p, ok := n.process.(limiter)
	if ok && n.account.Hang > 0 && (n.limit < 0 || n.account.Hang < n.limit) {
		n.limit = n.account.Hang
	}
	if ok && n.limit != n.spec.Limit {
		p.SetLimit(n.limit)
	}
}

// compute is Process.Step, on the run's account.
func (n *node) compute(events []byte) process.Reply {
	n.launched = true
	n.charge(guests.StepWork)
	n.account.Computing.Store(true)
	defer n.account.Computing.Store(false)
	return n.process.Step(events)
}

// answer is Process.Answer, on the run's account.
func (n *node) answer(errno int64) process.Reply {
	n.charge(guests.StepWork / 4)
	n.account.Computing.Store(true)
	defer n.account.Computing.Store(false)
	return n.process.Answer(errno)
}

// output keeps the bytes of an effect, for the comparison with another run.
func (n *node) output(m *wire.Message) {
	switch {
	case m.Kind.OfNetwork():
		n.kernel.Output("sends", m.Data)
	case m.Kind.OfDisk():
		n.kernel.Output("writes", m.Data)
	case m.Kind == wire.Log:
		n.kernel.Output("prints", m.Data)
	}
}
