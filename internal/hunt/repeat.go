package hunt

import (
	"cmp"
	"iter"
	"slices"
	"sync"

	"distsim/faults"
	"distsim/internal/startup"
	"distsim/sim/run"
)

// RepeatedSeeds is how many of a hunt's first seeds run again by default.
const RepeatedSeeds = 3

// repeatWork is what repeating seeds with guests may cost by default, unless the cheapest alone costs more.
const repeatWork = 2_000_000

// Repeats keeps the runs of a hunt's first seeds. One that takes another course when it runs again, after all the
// others, shows that the code is not deterministic. Seeds may be kept in parallel.
type Repeats struct {
	From, Count uint64

	mu   sync.Mutex
	runs []*run.Result
}

// Covers reports whether a seed is one of the first.
func (f *Repeats) Covers(seed uint64) bool { return seed >= f.From && seed-f.From < f.Count }

// Keep keeps a run if its seed is one of the first.
func (f *Repeats) Keep(r *run.Result) {
	if !f.Covers(r.Plan.Seed) {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.runs = append(f.runs, r)
}

// Empty reports whether no run is kept.
func (f *Repeats) Empty() bool { return len(f.runs) == 0 }

// DropExpensive leaves only the cheapest runs, as far as their guests stay within a limit of work.
func (f *Repeats) DropExpensive() {
	slices.SortFunc(f.runs, func(a, b *run.Result) int {
		return cmp.Or(cmp.Compare(a.GuestWork, b.GuestWork), cmp.Compare(a.Plan.Seed, b.Plan.Seed))
	})
	var work uint64
	for i, r := range f.runs {
		work += r.GuestWork
		if i > 0 && (work > repeatWork || sharesBoot(r)) {
			f.runs = f.runs[:i]
			return
		}
	}
}

// IsCostly reports whether the repetitions take long enough for a user to wonder.
func (f *Repeats) IsCostly() bool { return slices.ContainsFunc(f.runs, sharesBoot) }

// sharesBoot reports whether the work of a run leaves out a costly boot, which a repetition really makes.
func sharesBoot(r *run.Result) bool {
	return slices.ContainsFunc(r.Plan.Params, func(p faults.Param) bool { return p.Name == startup.BootSeedParam })
}

// LeastWork is that of the cheapest run that is kept; 0 if there is none.
func (f *Repeats) LeastWork() (least uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, r := range f.runs {
		least = min(cmp.Or(least, r.GuestWork), r.GuestWork)
	}
	return least
}

// planToRepeat is the bare seed of a result, or its own plan if the test has a fault matrix. Such a seed may take
// several runs, and a limit may have ended it early.
func planToRepeat(r *run.Result) faults.Plan {
	if r.Coverage != nil && r.Coverage.Matrix != nil {
		return r.Plan
	}
	return faults.Plan{Version: faults.Version, Seed: r.Plan.Seed}
}

// A Repeat is what has come of running a seed again.
type Repeat struct {
	First    *run.Result
	Unsteady *run.Unsteady // nil: it took the same course
}

// Run runs the seeds again, the last one first: what earlier runs have left behind then differs from the first time.
func (f *Repeats) Run(again func(faults.Plan, run.Options) (*run.Result, error)) iter.Seq2[Repeat, error] {
	slices.SortFunc(f.runs, func(a, b *run.Result) int { return cmp.Compare(b.Plan.Seed, a.Plan.Seed) })
	return func(yield func(Repeat, error) bool) {
		for _, first := range f.runs {
			plan := planToRepeat(first)
			unsteady, err := run.Retrace(first, func(opt run.Options) (*run.Result, error) { return again(plan, opt) }, plan.Seed == f.From)
			if !yield(Repeat{first, unsteady}, err) {
				return
			}
		}
	}
}
