package run

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"sync/atomic"
	"time"

	"distsim/checker"
	"distsim/internal/guests"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/run/entropy"
	"distsim/sim"
)

// DefaultHang is Options.Hang if that is zero.
const DefaultHang = time.Minute

// watchdogLimit is for how long a run may stand still with some Options.Hang.
func watchdogLimit(hang time.Duration) time.Duration {
	return hanglimit.Raised(cmp.Or(hang, DefaultHang))
}

// looks is how often a watchdog looks in vain before a run hangs. It counts looks, not time, so
// that a process which was stopped for a while is not accused.
const looks = 8

// pulse tells a watchdog that a run goes on. The watchdog asks, and the run takes that back after
// its next event, so that an event costs a look at a flag that hardly ever changes.
type pulse struct {
	asked     atomic.Bool
	abandoned atomic.Bool // nobody waits any more
	stage     atomic.Int32
	goroutine atomic.Pointer[string]
	world     atomic.Pointer[sim.World]
	account   guests.Account
	alarm     atomic.Pointer[alarm]
	done      chan ending // has room for that of the code, and for one after an alarm
	claimed   []string    // its keys in runners
}

// Stages of a run.
const (
	building int32 = iota
	running
	judging
)

// beat says that the run goes on. One that was abandoned ends here.
func (p *pulse) beat() {
	if p.asked.Load() {
		p.answer()
	}
}

func (p *pulse) answer() {
	p.asked.Store(false)
	if p.abandoned.Load() {
		runtime.Goexit()
	}
}

// enter begins a stage.
func (p *pulse) enter(stage int32) {
	p.beat()
	p.stage.Store(stage)
}

// ending is how the code of a run ended.
type ending struct {
	err    error
	exited bool // by runtime.Goexit
	signal any  // what a library panicked with to end a test case
	hung   bool // it did not
}

// watch runs code on a goroutine of its own, and waits until it ends or so many looks in a row find that
// nothing has moved. Then the goroutine is abandoned, as none can be stopped from outside.
func (p *pulse) watch(look <-chan time.Time, code func() error) ending {
	done := make(chan ending, 2)
	p.done = done
	entropy.Resume()
	give(func(h *hand) { p.follow(h, code, done) })
	var steps int64
	for vain := 0; vain < looks; {
		select {
		case e := <-done:
			if p.alarm.Load() == nil {
				return e
			}
			vain = looks
		case <-look:
			vain++
			// Steps are those of all runs of the process: they only speak for one that is being judged.
			if now := checker.Steps(); !p.asked.Swap(true) || now != steps && p.stage.Load() == judging || p.waitsForGuest() {
				vain, steps = 0, now
			}
		}
	}
	p.abandoned.Store(true)
	return ending{hung: true}
}

// waitsForGuest reports whether the run may be waiting for the compiler, or for a guest, which has its own limit.
func (p *pulse) waitsForGuest() bool {
	return p.account.Computing.Load() || guests.Compiling.Load() > 0
}

// looking says when to look at a run that may stand still for so long.
func looking(limit time.Duration) (look <-chan time.Time, stop func()) {
	if limit < 0 {
		return nil, func() {}
	}
	ticker := time.NewTicker(max(watchdogLimit(limit)/looks, 1))
	return ticker.C, ticker.Stop
}

// follow runs code and tells how it ended.
func (p *pulse) follow(h *hand, code func() error, done chan<- ending) {
	p.goroutine.Store(&h.number)
	p.claim(h.number)
	e := ending{exited: true}
	defer func() {
		if r := recover(); r != nil {
			e = ending{signal: r}
			if err, ok := r.(error); ok && (errors.Is(err, errors.ErrUnsupported) || errors.As(err, new(guests.SetupError))) {
				e = ending{err: err}
			} else if !sim.EndsTest(r) {
				e = ending{err: fmt.Errorf("panic outside of the run: %v\n%s", r, debug.Stack())}
			}
		}
		p.releaseClaims()
		done <- e
	}()
	e.err = code()
	e.exited = false
}
