package simtest

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/hunt/remote"
	"distsim/internal/run"
)

// A test that takes long starts copies of its binary, which run the next seeds ahead of it. The test still enters each seed
// in order. It takes from a worker only what a plain pass adds to the sums, and runs every other seed itself. So all messages,
// files and verdicts come from the test's own process, and are the same with any number of workers.

// A seedJob is a seed that a worker can run.
type seedJob struct {
	Seed  uint64
	Place uint64 // among the runs of the hunt, from 0
	Check check  // of rapid, that has drawn the seed
	Drawn drawn  // by that check
}

// drawn is what a check of rapid runs: one seed, or for an input, seedsPerInput from that one on.
type drawn struct {
	Seed  uint64
	Input string // "": the test has none
}

func (j seedJob) plan() faults.Plan {
	if j.Drawn.Input == "" {
		return seedPlan(j.Seed)
	}
	return withParam(seedPlan(j.Seed), inputParam, j.Drawn.Input)
}

// workers are those of one hunt.
type workers struct {
	stack []uintptr // of the call of simtest

	// draws predicts one of rapid's checks. It is nil for numbered seeds.
	draws func(check) (_ drawn, ok bool)
	check check // the current one
	drawn drawn // by that

	command  *remote.Command // nil until the test is known to allow workers
	taken    int             // processors
	sample   sample
	pool     *remote.Pool // nil until they start
	ahead    hunt.Ahead[seedJob, *passed]
	refusals chan string // has room for each worker, and gets the reason why one is unfit
	off      bool        // for the rest of the hunt

	shrinkers *shrinkers // nil: reports get none, since no copy of this test would answer

	known        atomic.Pointer[known]
	used, wasted int // seeds that workers have run
}

// A sample is the cheapest seed that has passed in the test's own process. A worker must repeat it before it gets other
// seeds, since its set-up may have built another system: the tests before this one have not run there.
type sample struct {
	job  seedJob
	pass *passed // nil: there is none yet
}

// chunkTime is about how long a worker is busy with one request, so that the cost of sending it does not matter.
const chunkTime = 25 * time.Millisecond

// jobOf returns the job of an attempt that is a whole seed.
func (r *runner) jobOf(a attempt) (_ seedJob, ok bool) {
	w := r.workers
	if w == nil || w.off || r.parallel || a.job.Kind != hunt.Seeds {
		return seedJob{}, false
	}
	job := seedJob{Seed: a.plan.Seed, Place: r.placeOf(a), Check: w.check, Drawn: w.drawn}
	isWholeSeed := a.plan.Faults == nil && slices.Equal(a.plan.Params, job.plan().Params)
	return job, isWholeSeed && (!r.hunt.Drawn || w.draws != nil)
}

// noteSample is told of each seed that has passed in this process, before it is entered.
func (r *runner) noteSample(a attempt, result *run.Result) {
	job, ok := r.jobOf(a)
	if !ok || r.workers.pool != nil {
		return
	}
	if s := &r.workers.sample; s.pass == nil || hunt.CountedWork(result) < s.pass.Work {
		*s = sample{job, &passed{Hash: result.Hash, Work: hunt.CountedWork(result), Seen: sighting{Test: hunt.TotalsOf(result)}}}
	}
}

// adopt enters a seed that a worker has passed, and reports whether there was one.
func (r *runner) adopt(a attempt) bool {
	job, ok := r.jobOf(a)
	if !ok || r.workers.pool == nil && !r.startWorkers() {
		return false
	}
	w := r.workers
	r.shareKnown()
	next := job
	for ok && next.Place < r.hunt.Repeat.Count { // the hunt keeps the whole of those runs, to repeat them
		next, ok = r.jobAfter(next)
	}
	if ok && w.ahead.Expect(next) {
		w.wasted += w.ahead.Chunk
	}
	if next != job || !ok {
		return false
	}
	watch := r.watchSeed(job.Seed)
	if w.ahead.Chunk > 1 { // any seed of the chunk may be the slow one
		watch.Stop()
	}
	p, begun := w.ahead.Take()
	watch.Stop()
	r.hunt.Limits.Before.CPU = w.pool.CPUTime()
	if p == nil || r.learnsFrom(p, a.plan) {
		if begun {
			w.wasted++
		}
		r.giveUpIfUseless()
		return false
	}
	w.used++
	p.Output.Print()
	r.seen.add(&p.Seen)
	r.hunt.Enter(a.job, hunt.Result{Size: hunt.Size{Seed: job.Seed}, Plan: a.plan, Work: p.Work})
	return true
}

// learnsFrom reports whether a seed may leave more in the test's process than its sums. The summary describes the baseline, which
// the first seed that needs it makes. And which witnesses a run looks for depends on all earlier runs, of which the worker has
// known only some.
func (r *runner) learnsFrom(p *passed, plan faults.Plan) bool {
	return p.HasBaseline && !r.hasBaseline(plan) || r.seen.Coverage.Witnesses.Learns(p.Seen.Coverage.Witnesses)
}

// hasBaseline reports whether this process has learned that of the test, or that of a plan's input.
func (r *runner) hasBaseline(plan faults.Plan) bool {
	if r.cfg.input == nil {
		return r.cfg.learned() != nil
	}
	cfg, _, _, err := r.cfg.bound(plan)
	return err == nil && cfg.learned() != nil
}

// beginCheck is called before a check of rapid draws anything.
func (w *workers) beginCheck(t *rapid.T) {
	seed := seedOf(t)
	w.check = check{seed, seed - w.check.Seed}
}

// shareKnown is for the goroutines that talk to the workers.
func (r *runner) shareKnown() {
	r.workers.known.Store(&known{r.seen.Coverage.Witnesses, r.seen.workload.Runs})
}

// jobAfter predicts the next job, unless the hunt will probably end before it.
func (r *runner) jobAfter(job seedJob) (next seedJob, ok bool) {
	if !r.hunt.Drawn {
		numbered, short := r.companionAfter(job.Seed)
		if short != 0 {
			return seedJob{Seed: short, Place: r.order.index(short)}, true
		}
		job.Seed, job.Place = numbered, r.order.index(numbered)
	}
	left, _ := r.hunt.Outlook()
	next.Place = job.Place + 1
	if next.Place >= r.started.Load()+left {
		return next, false
	}
	if job.Drawn.Input != "" && job.Seed+1 < job.Drawn.Seed+seedsPerInput {
		next.Seed, next.Check, next.Drawn = job.Seed+1, job.Check, job.Drawn
		return next, true
	}
	if r.hunt.Drawn {
		next.Check = job.Check.next()
		next.Drawn, ok = r.workers.draws(next.Check)
		next.Seed = next.Drawn.Seed
		return next, ok
	}
	next.Seed = r.order.gaps.Skip(job.Seed + r.order.shard.Step())
	return next, job.Seed < next.Seed && next.Seed <= r.order.to
}

// startWorkers reports whether the time for them has come, and the test can have them.
func (r *runner) startWorkers() bool {
	w := r.workers
	left, each := r.hunt.Outlook()
	isLong := time.Since(r.began) >= remote.Patience && left > 1 && time.Duration(left) >= 2*remote.Patience/max(each, 1)
	if !isLong || w.sample.pass == nil {
		return false
	}
	if w.command == nil && !r.mayHaveWorkers() {
		w.off = true
		return false
	}
	n := processors.take(int(min(left, uint64(runtime.GOMAXPROCS(0)))))
	if n == 0 { // parallel tests have them all, for now
		return false
	}
	w.taken = n
	r.shareKnown()
	w.pool, w.refusals = remote.NewPool(), make(chan string, n)
	for range n {
		w.pool.Grow(w.starter(r.hunt.Drawn))
	}
	w.ahead.Next, w.ahead.Chunk = r.jobAfter, int(min(max(chunkTime/each, 1), 256))
	w.ahead.Start(n, w.borrower(r.hunt.Drawn))
	return true
}

// mayHaveWorkers sets their command, if it may.
func (r *runner) mayHaveWorkers() bool {
	command := remote.Self(r.site.test, r.callOf(r.root))
	if command == nil || runtime.GOMAXPROCS(0) == 1 {
		return false
	}
	if why := r.whyAlone(); why != "" {
		r.goOnAlone(why)
		return false
	}
	r.workers.command = command
	return true
}

// starter returns the function that starts a worker, and checks that it has the test's system.
func (w *workers) starter(drawn bool) func(context.Context) (*remote.Host, error) {
	sample := w.sample
	return func(ctx context.Context) (*remote.Host, error) {
		host, err := w.command.StartCapturing(ctx)
		if err != nil {
			w.refusals <- "a worker has not come through TestMain and the set-up of the test"
			return nil, err
		}
		defer context.AfterFunc(ctx, host.HangUp)()
		all, err := runSeedsOn(host, seedsTask{Jobs: []seedJob{sample.job}, Drawn: drawn, Known: *w.known.Load()})
		if err == nil && sample.isRepeatedBy(all[0]) {
			host.ResetCPUTime() // a limit counts only the seeds
			return host, nil
		}
		w.refusals <- fmt.Sprintf("seed %d takes another course in a worker, or logs with -v", sample.job.Seed)
		return host, errors.Join(err, errUnfit)
	}
}

var errUnfit = errors.New("the worker does not repeat its sample")

func (s sample) isRepeatedBy(p *passed) bool {
	return p != nil && p.Hash == s.pass.Hash && slices.Equal(p.Seen.Test.Properties, s.pass.Seen.Test.Properties)
}

// borrower returns the function for [hunt.Ahead.Start]. A worker that has died gets no further seeds.
func (w *workers) borrower(drawn bool) func() func([]seedJob) []*passed {
	pool := w.pool
	return func() func([]seedJob) []*passed {
		host := pool.Borrow()
		if host == nil {
			return nil
		}
		return func(jobs []seedJob) []*passed {
			all, err := runSeedsOn(host, seedsTask{Jobs: jobs, Drawn: drawn, Known: *w.known.Load()})
			if err == nil {
				pool.Return(host)
			}
			return all
		}
	}
}

// giveUpIfUseless ends the use of workers if none is fit, or the test has to run most of their seeds again.
func (r *runner) giveUpIfUseless() {
	const fewest = 8
	switch w := r.workers; {
	case len(w.refusals) == cap(w.refusals):
		r.goOnAlone(<-w.refusals)
	case w.wasted > max(w.used, fewest*w.ahead.Chunk):
		r.goOnAlone("most of them fail, are skipped, or log with -v")
	}
}

func (r *runner) goOnAlone(why string) {
	r.workers.off = true
	r.workers.rest()
	r.workers.giveBack()
	if !hunt.Untimed() {
		fmt.Print(printable("simtest: %s: the seeds run on one core, since %s\n", r.site.test, why))
	}
}

// rest lets the workers idle until the next seed, so that they take no time from a report. w may be nil.
func (w *workers) rest() {
	if w != nil && w.pool != nil {
		w.ahead.Forget()
	}
}

func (w *workers) giveBack() {
	processors.give(w.taken)
	w.taken = 0
}

// stopWorkers comes last, since their TestMain may then remove something that the test still needs. It may also check something,
// such as the goroutines that the runs have left.
func (r *runner) stopWorkers(t testing.TB) {
	t.Helper()
	w := r.workers
	if w == nil {
		return
	}
	defer w.shrinkers.stop()
	if w.pool == nil {
		return
	}
	w.ahead.Stop()
	w.pool.Close()
	w.giveBack()
	if err := w.pool.Failure(); err != nil && w.used > 0 && !t.Failed() {
		errorf(t, "simtest: ERROR: a worker has failed after its seeds; if TestMain must not run twice, set %s=0. It has printed:\n%v", remote.WorkersVariable, err)
	}
}

// isSeedPlan reports whether a plan is only a seed.
func isSeedPlan(p faults.Plan) bool { return p.Faults == nil && len(p.Params) == 0 }
