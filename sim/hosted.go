package sim

import (
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests"
)

// hostedKernel implements hosted.Kernel.
type hostedKernel struct{ e *Env }

func (k hostedKernel) Digest(x uint64) {
	if !k.e.dead {
		k.e.w.trace.mix(x)
		k.keep(output{sum: x})
	}
}

func (k hostedKernel) Fail(property, detail, stack string, facts evidence.Evidence) {
	if e := k.e; !e.dead {
		e.w.violate(Violation{Property: property, Detail: detail, Stack: stack, Nodes: []NodeID{e.m.id}, Evidence: facts})
		e.w.Stop()
	}
}

// Abort leaves the error to the code that drives the run. A bare world has none, and must not seem to pass.
func (k hostedKernel) Abort(why string) {
	if account := k.e.w.account(); account == nil {
		k.Fail("error", why, "", evidence.Evidence{})
	} else if account.Trouble == nil {
		account.Trouble = guests.Trouble(why)
	}
	k.e.w.Stop()
}

func (k hostedKernel) Now() time.Duration { return time.Duration(k.e.w.now) }

func (k hostedKernel) IsSetup() bool { return k.e.w.isSetup(k.e.m) }

func (k hostedKernel) IsProbe() bool { return uint32(k.e.m.id) == k.e.w.startup.Probe }

func (k hostedKernel) HasKit() bool { return k.e.w.startup.Kit }

func (k hostedKernel) Retire() { k.e.proc.retire() }

func (k hostedKernel) SettingUp() bool { return k.e.w.startup.Holding }

func (k hostedKernel) Interrupt(key any) {
	if e := k.e; !e.dead {
		i := e.timerIndex(key)
		t := &e.timers[i]
		t.armed, t.cause, t.deadline = true, e.w.cause, e.m.clock.local(e.w.now)
		e.w.enqueueTimer(e, i)
	}
}

func (k hostedKernel) Frozen(frozen bool) {
	w, m := k.e.w, k.e.m
	if k.e.dead || m.stopped == frozen {
		return
	}
	w.setStopped(m, frozen)
	switch {
	case m.paused: // the records of the pause cover this instant
	case frozen:
		w.note(KindPause, m, func() string { return "only its process, while its sockets still answer" })
	default:
		w.seal(w.rec(KindResume, m))
	}
}

func (k hostedKernel) RestartAfter(d time.Duration) {
	id, inc := k.e.m.id, k.e.m.inc
	if k.e.dead {
		return
	}
	k.e.w.After(Time(d), func(w *World) {
		if w.Halted(id) && w.Incarnation(id) == inc {
			w.Restart(id)
		}
	})
}

func (k hostedKernel) InvokedBy(process int) int {
	e := k.e
	if e.dead {
		return process
	}
	if process == 0 {
		process = e.Process()
		e.m.gen++
	}
	e.w.ops[len(e.w.ops)-1].Process = process
	return process
}

func (k hostedKernel) Delayed(d time.Duration) {
	if e := k.e; !e.dead && d > 0 {
		e.w.noteDelay(e.m, addTime(e.w.now, uint64(d)))
	}
}
