package simtest

import (
	"context"
	"encoding/gob"
	"runtime"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/remote"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/analysis"
	"distsim/internal/shrink"
	"distsim/sim/history/ops"
)

// A failure that is hard to shrink gets further attempts, which workers make. They are not those of the seeds, since the
// first seed may fail. Each attempt shows that its worker has the test's system, by repeating the failure.

// A shrinkTask and a shrinkAnswer have their plans as YAML.
type shrinkTask struct {
	shrink.Attempt
	Plan []byte
}

type shrinkAnswer struct {
	shrink.Attempted
	YAML []byte // nil: the test must make the attempt itself
}

func init() {
	gob.Register(shrinkTask{})
	gob.Register(shrinkAnswer{})
}

// shrinkers are the workers of a test's reports.
type shrinkers struct {
	pool     *remote.Pool    // nil until a report needs them
	size     int             // of the pool
	taken    int             // processors for the current report, apart from those of the seeds
	starting context.Context // ends when it is not worth waiting for another worker to start
}

// startTime is how long a report waits for the set-up of a worker, which may be blocked by that of the test.
const startTime = 10 * time.Second

// takeShrinkers returns how many workers the current report may use. If there are none yet, it starts them, and admits
// those that pass a check, which may be nil.
func (r *runner) takeShrinkers(check func(*remote.Host) error) int {
	s := r.workers.shrinkers
	n := r.workers.taken // those of the seeds are idle now
	if n == 0 {
		s.release()
		s.taken = processors.take(runtime.GOMAXPROCS(0))
		n = s.taken
	}
	if n == 0 || s.pool == nil && !r.startShrinkers(n, check) {
		s.release()
		return 0
	}
	return min(n, s.size)
}

// findShrinkers is reduce.Options.Workers.
func (r *runner) findShrinkers() (int, shrink.Elsewhere) {
	s, n := r.workers.shrinkers, r.takeShrinkers(nil)
	if n == 0 {
		return 0, nil
	}
	vocabulary := r.cfg.vocabulary()
	return n, func(ctx context.Context, a shrink.Attempt) (result shrink.Attempted, ok bool) {
		answer, err := s.ask(ctx, a)
		if err != nil || answer.YAML == nil {
			return result, false
		}
		result = answer.Attempted
		result.Plan, err = decodeShared(answer.YAML, vocabulary)
		result.Plan.Scenario = a.Failing.Scenario
		return result, err == nil
	}
}

// startShrinkers reports whether the test can have them.
func (r *runner) startShrinkers(n int, check func(*remote.Host) error) bool {
	s := r.workers.shrinkers
	command := remote.Self(r.site.test, r.callOf(r.root))
	if command == nil || r.whyAlone() != "" {
		return false
	}
	s.size = n
	starting, giveUp := context.WithCancel(context.Background())
	time.AfterFunc(startTime, giveUp)
	s.pool, s.starting = remote.NewPool(), starting
	for range s.size {
		s.pool.Grow(func(ctx context.Context) (*remote.Host, error) {
			host, err := command.StartCapturing(ctx)
			if err == nil && check != nil {
				defer context.AfterFunc(ctx, host.HangUp)()
				err = check(host)
			}
			if err != nil {
				giveUp()
			}
			return host, err
		})
	}
	return true
}

// ask returns the zero answer if no worker is at hand.
func (s *shrinkers) ask(ctx context.Context, a shrink.Attempt) (shrinkAnswer, error) {
	plan, err := encodeShared(a.Failing)
	if err != nil {
		return shrinkAnswer{}, err
	}
	waiting, stop := context.WithCancel(s.starting)
	defer stop()
	defer context.AfterFunc(ctx, stop)()
	host := s.pool.TryBorrow(waiting)
	if host == nil {
		return shrinkAnswer{}, nil
	}
	a.Failing = faults.Plan{}
	answer, err := host.Do(ctx, shrinkTask{a, plan})
	if err != nil {
		return shrinkAnswer{}, err
	}
	s.pool.Return(host)
	return answer.(shrinkAnswer), nil
}

// release lets seeds and other tests have the processors again, after a report.
func (s *shrinkers) release() {
	processors.give(s.taken)
	s.taken = 0
}

// stop ends the workers. s may be nil.
func (s *shrinkers) stop() {
	if s != nil && s.pool != nil {
		s.pool.Close()
	}
}

func encodeShared(p faults.Plan) ([]byte, error) {
	p.Scenario = "attempt" // a file must have one
	return planfile.Encode(p)
}

func decodeShared(data []byte, vocabulary ops.Vocabulary) (faults.Plan, error) {
	return planfile.DecodeFor("the plan of the other process", data, func(string) ops.Vocabulary { return vocabulary })
}

// shrinkFor is the other side of shrinkers.ask, in the worker.
func (r *runner) shrinkFor(ctx context.Context, t testing.TB, task shrinkTask) (answer shrinkAnswer) {
	var err error
	if task.Failing, err = decodeShared(task.Plan, r.cfg.vocabulary()); err != nil {
		return answer
	}
	isMade := false
	isClean := r.workQuietly(t, func() {
		answer.Attempted, isMade = analysis.Attempt(r.subject(t), task.Attempt, func() bool { return ctx.Err() != nil || t.Failed() })
	})
	if !isClean || !isMade {
		return shrinkAnswer{}
	}
	answer.YAML, _ = encodeShared(answer.Plan) // nil after an error
	answer.Plan = faults.Plan{}
	return answer
}

// workQuietly makes reruns in a worker, and discards their output. It returns false if the test has failed or ended itself
// in one. The work is then left to the test's own process, which can report that.
func (r *runner) workQuietly(t testing.TB, reruns func()) bool {
	r.ballast.allocate()
	_, unmute, ok := mute(t)
	if !ok {
		return false
	}
	defer unmute()
	r.silencer.prints = true // if a rerun ends this process, the test repeats it
	exited := apart(reruns)
	_, err := remote.TakeOutput()
	return err == nil && !exited && !t.Failed()
}
