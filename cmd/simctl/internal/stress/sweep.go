package stress

import (
	"cmp"
	"context"
	"iter"
	"runtime"
	"slices"
	"sync"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/hunt"

	"golang.org/x/sync/errgroup"
)

// A Sweep runs each of some tests with each seed of a range. Unless it is cut short, its report does not depend
// on Workers.
type Sweep struct {
	Packages []*Selection
	From, To uint64
	Gaps     hunt.Gaps // between them
	Stalls   Stalls
	For      time.Duration // of wall time for the seeds; 0: no limit
	CPUTime  time.Duration // likewise
	Workers  int

	DefaultSeeds bool // the user has chosen no range and no limit; see LastSeed

	Progress  func(runs uint64)  // is called by one worker at a time; may be nil
	Examining func(runs uint64)  // takes its place while failures are examined, with the further runs for that; may be nil
	Shrinking func(failures int) // is called after the last seed, if there are any; may be nil

	mu      sync.Mutex
	runs    uint64
	until   time.Time
	budget  *hunt.Budget
	stopped bool // by Options.FailFast or CPUTime

	examining     bool
	startedBefore uint64 // the runs of all packages, when that began
}

// firstSeeds is after how many seeds a test that has always failed is examined.
const firstSeeds = 4

// maxFailedWork cuts a test short that hangs or is busy until its timeout, on some seeds.
const maxFailedWork = 3 * hangWork

// A tally is what the runs of a test have shown about the test itself, or about one of its subtests.
type tally struct {
	Test
	pkg       *Selection
	took      time.Duration
	output    []string    // of the first seed
	notes     []string    // of all seeds, sorted
	tolerated []Tolerated // sorted by key
	ends      map[memberResult]uint64

	runs, failed, skipped, unmatched uint64
	timeouts                         uint64
	failedWork                       uint64            // of the slow runs that have failed
	groups                           map[string]*group // by Outcome.key
	atPrints                         []printFailure    // of the lowest seeds

	passed        int        // the runs in which nothing has failed, and the test was not skipped
	skippedChecks doubt.List // of those

	settled string // why it gets no more seeds; if it fails on each, what is known about the cause
	verdict string // then its result: Fail, Unsupported or Inconclusive

	subtest   string            // its name, if it is one
	subtests  map[string]*tally // by name
	anyFailed uint64            // the runs in which the test or a subtest has
	goesOn    bool              // although it is settled, for the sake of its subtests
	labCPU    time.Duration     // see Sweep.spend
	spent     bool              // likewise
	probed    bool              // further seeds have not helped another test that fails in the same way
	givenUp   string            // why it gets no more seeds, although it is not settled
}

func newTally(t Test, p *Selection) *tally {
	return &tally{Test: t, pkg: p, groups: map[string]*group{}, ends: map[memberResult]uint64{}, subtests: map[string]*tally{}}
}

// A group is the runs of a test that fail in the same way.
type group struct {
	pkg      *Selection
	count    uint64
	seeds    []uint64  // the lowest
	example  *Outcome  // with the fewest stalls
	messages []Message // see addMessage
	diverges bool
	mixed    bool // its runs have errors at different lines, beside the first
	always   bool // its test fails on every seed

	computing string // see Failure.Computing
	measured  uint64 // count, when that was last checked

	native []string // what the test has printed, if it fails with go test too
	sameAs string   // the first test that fails for the same cause, if that is another
	alike  []string // in that one: the others
}

const listedSeeds = 100

// Run returns a report for each package, with what it has when the context ends.
func (s *Sweep) Run(ctx context.Context) ([]*Report, error) {
	start := time.Now()
	s.runs, s.until, s.stopped = 0, start.Add(s.For), false
	s.budget = hunt.StartBudget(hunt.RealMeter, max(s.Workers, runtime.NumCPU()))
	s.budget.CPU.Time = s.CPUTime
	var tallies []*tally
	for _, p := range s.Packages {
		for _, t := range p.Tests {
			tallies = append(tallies, newTally(t, p))
		}
	}
	quiet := s.repeatProgress(time.Tick(repeatEvery))
	defer quiet()
	last := s.Gaps.At(s.From, min(s.Gaps.Index(s.From, s.To), firstSeeds-1))
	if err := s.seeds(ctx, tallies, s.From, last); err != nil {
		return nil, err
	}
	if err := s.fallBack(ctx, tallies, last); err != nil {
		return nil, err
	}
	s.setExamining(true)
	if err := s.examineAll(ctx, tallies, last); err != nil {
		return nil, err
	}
	if err := s.checkComputing(ctx, failingFast(tallies)); err != nil {
		return nil, err
	}
	s.stopped = slices.ContainsFunc(failures(tallies), func(g *group) bool { return g.pkg.FailFast })
	if last < s.To {
		s.setExamining(false)
		if err := s.seeds(ctx, tallies, s.Gaps.Skip(last+1), s.To); err != nil {
			return nil, err
		}
		s.setExamining(true)
	}
	if len(tallies) > 0 && !slices.ContainsFunc(tallies, func(t *tally) bool { return t.runs == 0 || t.unmatched < t.runs || t.leftOut != "" }) {
		return nil, NoSubtest(tallies[0].Test)
	}
	for _, t := range tallies {
		t.addPrintFailures()
	}
	if err := s.checkComputing(ctx, tallies); err != nil {
		return nil, err
	}
	quiet()
	linkAlike(tallies)
	groups := failures(tallies)
	if len(groups) > 0 && s.Shrinking != nil && ctx.Err() == nil {
		s.Shrinking(len(slices.DeleteFunc(slices.Clone(groups), func(g *group) bool { return g.sameAs != "" })))
	}
	if err := each(s.Workers, slices.Values(groups), func(g *group) error { return s.drop(g.pkg, g.pkg.shrink(ctx, g)) }); err != nil {
		return nil, err
	}
	return s.reports(ctx, tallies, time.Since(start))
}

// failingFast returns the tallies whose failures stop the sweep.
func failingFast(tallies []*tally) []*tally {
	return slices.DeleteFunc(slices.Clone(tallies), func(t *tally) bool { return !t.pkg.FailFast })
}

// repeatEvery is how often Progress or Examining is called even if no run has ended.
const repeatEvery = 2 * time.Second

// repeatProgress calls one of them at each tick, until its result is called.
func (s *Sweep) repeatProgress(ticks <-chan time.Time) (stop func()) {
	stopped := make(chan struct{})
	go func() {
		for {
			select {
			case <-stopped:
				return
			case <-ticks:
				s.mu.Lock()
				s.showProgress()
				s.mu.Unlock()
			}
		}
	}()
	return sync.OnceFunc(func() { stopped <- struct{}{} })
}

func (s *Sweep) showProgress() {
	switch {
	case s.examining && s.Examining != nil:
		s.Examining(s.started() - s.startedBefore)
	case !s.examining && s.Progress != nil:
		s.Progress(s.runs)
	}
}

func (s *Sweep) setExamining(examining bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.examining = examining
	s.startedBefore = s.started()
}

// started counts the runs of all packages, for whatever purpose.
func (s *Sweep) started() (runs uint64) {
	for _, p := range s.Packages {
		runs += p.started.Load()
	}
	return runs
}

// drop takes a package out of the sweep after an error. It returns the error if there is no other package.
func (s *Sweep) drop(p *Selection, err error) error {
	if err == nil || len(s.Packages) == 1 {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	p.Err = cmp.Or(p.Err, err)
	return nil
}

// over reports whether a test gets no more seeds.
func (s *Sweep) over(ctx context.Context, t *tally) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopped = s.stopped || s.CPUTime > 0 && s.budget.After(0) == hunt.BudgetSpent
	return s.stopped || t.spent || t.settled != "" && !t.goesOn || t.givenUp != "" || t.pkg.Err != nil || ctx.Err() != nil || s.For > 0 && time.Now().After(s.until)
}

// seeds gives all tests one seed before the next, so that a limit of time is fair to them.
func (s *Sweep) seeds(ctx context.Context, tallies []*tally, from, to uint64) error {
	type job struct {
		*tally
		seed uint64
	}
	jobs := func(yield func(job) bool) {
		open := slices.Clone(tallies)
		for seed, more := from, true; more && len(open) > 0; seed, more = s.Gaps.Skip(seed+1), seed < to {
			open = slices.DeleteFunc(open, func(t *tally) bool { return seed > s.LastSeed(t.pkg) || s.over(ctx, t) })
			for _, t := range open {
				if !yield(job{t, seed}) {
					return
				}
			}
		}
	}
	return each(s.Workers, jobs, func(j job) error {
		if s.over(ctx, j.tally) { // while it waited for a worker
			return nil
		}
		start := time.Now()
		o, err := j.pkg.runSeed(s.attempt(j.tally, j.seed))
		if err == nil {
			flaky := s.count(j.tally, o, time.Since(start))
			err = s.failFast(ctx, flaky)
		}
		if err == nil && !s.over(ctx, j.tally) {
			err = s.stallAtPrints(j.tally, o)
		}
		return s.drop(j.pkg, err)
	})
}

// attempt needs the lock, as a test can lose a subtest at any time.
func (s *Sweep) attempt(t *tally, seed uint64) Attempt {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.Stalls.Attempt(t.Test, seed)
}

// count enters a run. It returns the failures of the test and its subtests that some seed does not have.
func (s *Sweep) count(t *tally, o *Outcome, took time.Duration) (flaky []*group) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t.add(o)
	s.spend(t, o.labCPU)
	if t.took += took; o.Seed == s.From {
		t.output = o.Output
	}
	for _, part := range o.judgements() {
		x := t.tallyOf(part)
		if x == nil || x.failed == 0 || x.failed == x.runs { // one that always fails may be unsupported
			continue
		}
		if (x.failedWork >= maxFailedWork || x.timesOutOften()) && x.settled == "" {
			t.settle(x, Fail, "it got no more seeds, because its failing runs take long")
		}
		flaky = append(flaky, x.sorted()...)
	}
	s.runs++
	s.showProgress()
	return flaky
}

// failFast stops the sweep for a failure if its package asks for that, unless the failure is inconclusive.
func (s *Sweep) failFast(ctx context.Context, groups []*group) error {
	for _, g := range groups {
		if !g.pkg.FailFast {
			continue
		}
		s.mu.Lock()
		known := *g // other workers add to g
		known.seeds = slices.Clone(g.seeds)
		decided := s.stopped || g.computing != ""
		s.mu.Unlock()
		if decided {
			continue
		}
		cause, err := s.computingCause(ctx, &known)
		if err != nil {
			return err
		}
		s.mu.Lock()
		g.computing, g.measured = cause, known.count
		s.stopped = s.stopped || cause == ""
		s.mu.Unlock()
	}
	return nil
}

// settle gives the test or one of its subtests its result. Later runs leave a subtest out.
func (t *tally) settle(x *tally, result, reason string) {
	x.verdict, x.settled = result, reason
	if x != t {
		t.Test = t.without(x.subtest)
	}
}

// add enters a run.
func (t *tally) add(o *Outcome) {
	if o.Kind != "" {
		t.anyFailed++
	}
	t.addTolerated(o)
	t.addSkippedChecks(o)
	for _, part := range o.judgements() {
		if x := t.tallyOf(part); x != nil {
			x.addPart(part)
		}
	}
}

func (t *tally) addPart(o *Outcome) {
	for name, result := range o.results {
		t.ends[memberResult{name, result}]++
	}
	t.notes = slices.Compact(slices.Sorted(slices.Values(append(t.notes, o.Notes...))))
	if t.runs++; o.Skipped {
		t.skipped++
	} else if o.Unmatched {
		t.unmatched++
	}
	if o.Kind == "" {
		return
	}
	g := t.groups[o.key]
	if g == nil {
		g = &group{pkg: t.pkg, example: o}
		t.groups[o.key] = g
	}
	t.failed++
	if o.Kind == "timeout" {
		t.timeouts++
	}
	if o.countedWork() >= hangWork {
		t.failedWork += o.countedWork()
	}
	g.count++
	g.mixed = g.mixed || !slices.Equal(o.errorPlaces(), g.example.errorPlaces())
	g.addMessage(o)
	i, _ := slices.BinarySearch(g.seeds, o.Seed)
	g.seeds = slices.Insert(g.seeds, i, o.Seed)[:min(len(g.seeds)+1, listedSeeds)]
	if cmp.Or(cmp.Compare(o.Late, g.example.Late), cmp.Compare(size(o.Stall), size(g.example.Stall)), cmp.Compare(o.Seed, g.example.Seed)) < 0 {
		g.example = o
	}
}

// sorted lists the groups by their first seeds.
func (t *tally) sorted() []*group {
	var all []*group
	for _, g := range t.groups {
		all = append(all, g)
	}
	slices.SortFunc(all, func(a, b *group) int { return cmp.Compare(a.seeds[0], b.seeds[0]) })
	return all
}

func failures(tallies []*tally) (all []*group) {
	for _, t := range tallies {
		for _, x := range t.all() {
			if result, _ := x.result(); result == Fail {
				all = append(all, x.sorted()...)
			}
		}
	}
	return all
}

// each calls a function for items, in parallel, until one call fails.
func each[T any](workers int, items iter.Seq[T], do func(T) error) error {
	g, failed := errgroup.WithContext(context.Background())
	g.SetLimit(workers)
	for item := range items {
		if failed.Err() != nil {
			break
		}
		g.Go(func() error { return do(item) })
	}
	return g.Wait()
}
