package compose

import (
	"fmt"
	"sync"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/simtest"
)

// A run without faults waits for jobs for the shortest of these times, and for the usual one before it finds that a service is none.
const shortestJobWait, usualJobWait, longestJobWait = 2 * time.Minute, 16 * time.Minute, 64 * time.Minute

// A jobFinder tells a job from a worker that gives up: only the job also exits without faults. It makes a run only
// when a service without a port has exited with status 0 after a fault. Its answers do not depend on their order.
type jobFinder struct {
	test *Test

	mu      sync.Mutex
	runner  hunt.Test                  // nil before the first run
	running map[jobRun]map[uint32]bool // by the run that they have outlived
}

// A jobRun is one without faults.
type jobRun struct {
	date time.Time
	wait time.Duration
}

// outlives implements guests.Machine.Outlives. A worker lives at least twice as long as the service has after the fault.
func (f *jobFinder) outlives(node uint32, date time.Time, exit time.Duration) (life time.Duration, err error) {
	longer := usualJobWait
	for longer < min(2*exit, longestJobWait) {
		longer *= 2
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, r := range []jobRun{{date, shortestJobWait}, {date, longer}} {
		if f.running[r] == nil {
			if f.running[r], err = f.runningAfter(r.date, r.wait); err != nil {
				return 0, fmt.Errorf("cannot run the project without faults, to tell whether it is a job: %w", err)
			}
		}
		if !f.running[r][node] {
			return 0, nil
		}
	}
	return longer, nil
}

// runningAfter runs the project without faults, and returns the nodes that have not completed after some time.
// A run that a failure ends before then proves that of none.
func (f *jobFinder) runningAfter(date time.Time, wait time.Duration) (running map[uint32]bool, err error) {
	if f.runner == nil {
		f.runner, err = simtest.ForSimctl(f.test.Config, f.test.Build, advice.Compose)
		if err != nil {
			return nil, err
		}
	}
	r, err := f.runner.RunWithoutFaults(faults.Plan{Version: faults.Version, Seed: 1, Date: date}, run.Options{MinChaos: wait})
	if err != nil {
		return nil, err
	}
	running = map[uint32]bool{}
	for _, m := range r.World.Internals().Guests() {
		running[m.ID] = !m.Completed && r.End >= sim.Time(wait)
	}
	return running, nil
}

// serve lets the guests of a world ask.
func (f *jobFinder) serve(w *sim.World) {
	for _, m := range w.Internals().Guests() {
		m.Outlives = func(exit time.Duration) (time.Duration, error) { return f.outlives(m.ID, w.Trace().Date, exit) }
	}
}
