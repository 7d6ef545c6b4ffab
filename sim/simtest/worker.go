package simtest

import (
	"context"
	"encoding/gob"
	"fmt"
	"slices"
	"testing"

	"distsim/internal/check/witness"
	"distsim/internal/hunt"
	"distsim/internal/hunt/remote"
	"distsim/internal/run"
)

// A seedsTask asks a worker to run some seeds.
type seedsTask struct {
	Jobs  []seedJob
	Drawn bool
	Known known
}

// known is what the test had learned when it sent a task, and a worker need not look for.
type known struct {
	Witnesses    *witness.Record // may be nil; a record never changes
	WorkloadRuns int
}

// A seedsAnswer has the seeds of a task that have passed, by their index in it.
type seedsAnswer struct{ Passed map[int]*passed }

// passed is all that a test keeps of a seed that has passed.
type passed struct {
	Hash, Work uint64
	Seen       sighting
	Output     remote.Output

	HasBaseline bool // the worker has learned one by now
}

func init() {
	gob.Register(seedsTask{})
	gob.Register(seedsAnswer{})
}

// runSeedsOn has a result for each job. It is nil for one that the test must run itself.
func runSeedsOn(host *remote.Host, task seedsTask) ([]*passed, error) {
	answer, err := host.Do(context.Background(), task)
	if err != nil {
		return nil, err
	}
	all := make([]*passed, len(task.Jobs))
	for i, p := range answer.(seedsAnswer).Passed {
		all[i] = p
	}
	return all, nil
}

// runSeeds is the other side of runSeedsOn, in the worker.
func (r *runner) runSeeds(t *testing.T, task seedsTask) seedsAnswer {
	r.ballast.allocate()
	r.cfg.noFaults = r.order.noFaults
	r.hunt = hunt.Begin(hunt.Settings{Drawn: task.Drawn})
	r.seen.Coverage.Witnesses, r.seen.workload.Runs = task.Known.Witnesses, task.Known.WorkloadRuns
	answer := seedsAnswer{map[int]*passed{}}
	for i, job := range task.Jobs {
		// After a hang, each further seed may take as long. And a failure of the test itself is one of its set-up.
		if r.erred.Load() || topLevel(t).Failed() {
			break
		}
		if p := r.runSeed(t, job); p != nil {
			answer.Passed[i] = p
		}
	}
	return answer
}

// runSeed returns nil unless the seed passes, and leaves nothing in the test's log that a user would see.
func (r *runner) runSeed(t *testing.T, job seedJob) (p *passed) {
	_, unmute, ok := mute(t)
	if !ok {
		return nil
	}
	defer unmute()
	if _, err := remote.TakeOutput(); err != nil { // that of the set-up, or of a seed that has not passed
		return nil
	}
	var subtest *testing.T
	t.Run(fmt.Sprintf("seed-%d", job.Seed), func(t *testing.T) {
		subtest = t
		p = r.pass(t, job)
	})
	if p == nil || t.Failed() || t.Skipped() {
		return nil
	}
	if hasLogged(t) || testing.Verbose() && hasLogged(subtest) { // only the test's own process can show those messages
		return nil
	}
	var err error
	if p.Output, err = remote.TakeOutput(); err != nil {
		return nil
	}
	return p
}

// pass is what runner.judge does for a seed that passes.
func (r *runner) pass(t *testing.T, job seedJob) *passed {
	a := attempt{job: hunt.Job{Kind: hunt.Seeds}, plan: job.plan()}
	tr, err := r.execute(t, a, run.Options{})
	if err != nil {
		r.erred.Store(err != errSkipped)
		return nil
	}
	o := tr.outcome()
	r.erred.Store(o != nil && o.hangsForGood())
	if o == nil || o.Failed() || o.Result.Coverage == nil || o.Result.Coverage.Matrix != nil {
		return nil
	}
	r.examine(t, o.Result, a, job.Place)
	if slices.ContainsFunc(o.Result.Coverage.Damage, func(d run.Damage) bool { return d.Plan != nil }) { // the test saves that plan
		return nil
	}
	return &passed{Hash: o.Result.Hash, Work: hunt.CountedWork(o.Result), Seen: sightingOf(o, &r.seen.workload), HasBaseline: r.hasBaseline(a.plan)}
}
