package compose

import (
	"fmt"
	"sync"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/hunt"
	"distsim/sim"
	"distsim/sim/run"
	"distsim/sim/simtest"
)

// The limits of the time for which a run without faults waits for jobs.
const shortestJobWait, longestJobWait = 2 * time.Minute, 64 * time.Minute

// A jobFinder tells a job from a worker that gives up: only the job also exits without faults. It makes a run only
// when a service without a port has exited with status 0 after a fault. Its answers do not depend on their order.
type jobFinder struct {
	test *Test

	mu      sync.Mutex
	runner  hunt.Test                         // nil before the first run
	workers map[time.Duration]map[uint32]bool // by the wait that they have outlived
}

// outlives implements guests.Machine.Outlives. It waits at least twice as long as the service has taken after the fault.
func (f *jobFinder) outlives(node uint32, exit time.Duration) (time.Duration, error) {
	wait := shortestJobWait
	for wait < min(2*exit, longestJobWait) {
		wait *= 2
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.workers[wait] == nil {
		workers, err := f.workersAfter(wait)
		if err != nil {
			return 0, fmt.Errorf("cannot run the project without faults, to tell whether it is a job: %w", err)
		}
		f.workers[wait] = workers
	}
	if !f.workers[wait][node] {
		return 0, nil
	}
	return wait, nil
}

// workersAfter runs the project without faults, and returns the nodes that have not completed after some time.
// A run that a failure ends before then proves that of none.
func (f *jobFinder) workersAfter(wait time.Duration) (workers map[uint32]bool, err error) {
	if f.runner == nil {
		f.runner, err = simtest.ForSimctl(f.test.Config, f.test.Build, advice.Compose)
		if err != nil {
			return nil, err
		}
	}
	r, err := f.runner.RunWithoutFaults(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{MinChaos: wait})
	if err != nil {
		return nil, err
	}
	workers = map[uint32]bool{}
	for _, m := range r.World.Internals().Guests() {
		workers[m.ID] = !m.Completed && r.End >= sim.Time(wait)
	}
	return workers, nil
}

// serve lets the guests of a world ask.
func (f *jobFinder) serve(w *sim.World) {
	for _, m := range w.Internals().Guests() {
		m.Outlives = func(exit time.Duration) (time.Duration, error) { return f.outlives(m.ID, exit) }
	}
}
