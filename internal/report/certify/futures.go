package certify

import (
	"fmt"

	"distsim/faults"
	"distsim/internal/plan/near"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// fork is the point of a run at which its futures part. The zero fork is the start.
type fork struct {
	record uint64
	at     sim.Time
	hash   string // of the trace so far; "" at the start, or if the plan does not run
}

// MeasureFutures finds evidence for a failure so rare that Measure saw too few perturbed plans fail. It counts
// the failures under up to 3,000 more seeds and, if those are too few, among the futures of the earliest record
// from which some fail. It runs about 12 million records at most, and returns zero if the plan does not fail
// or has a Reseed of its own.
func MeasureFutures(s reduce.Subject, p faults.Plan, property string, o Options) faults.Futures {
	p, _ = cause.Unpinned(p)
	x, err := newSampler(s, p, property, o)
	if err != nil {
		return faults.Futures{}
	}
	x.baseline = true
	seen, fails := x.judge.Seen(x.result)
	if !fails || p.Reseed != nil {
		return faults.Futures{}
	}
	count := func(from fork) faults.Near {
		const runs = 3000
		x.expected = x.runs + runs
		share, _ := x.count(sample{plan: from.futures(p, 1<<20), runs: runs, broken: telling, records: 3_000_000})
		return share
	}
	if share := count(fork{}); enoughFutures(share) > 0 {
		return faults.Futures{Near: share}
	}
	from := x.earliest(p, seen.Records)
	return faults.Futures{After: from.record, Hash: from.hash, Near: count(from)}
}

// earliest bisects for the first record of which a few futures fail. Its futures are not counted as
// evidence, since it selects for lucky ones.
func (s *sampler) earliest(p faults.Plan, records uint64) fork {
	const halvings, few = 6, 2
	early, late := uint64(0), records
	for i := 0; i < halvings && late-early > 1; i++ {
		middle := (early + late) / 2
		probe := sample{plan: s.forkAt(p, middle).futures(p, 2<<20), runs: 400, broken: few, records: 1_000_000}
		if share, _ := s.count(probe); share.Broken == few {
			late = middle
		} else {
			early = middle
		}
	}
	return s.forkAt(p, late)
}

// forkAt runs a plan up to a record.
func (s *sampler) forkAt(p faults.Plan, record uint64) fork {
	if record == 0 {
		return fork{}
	}
	r, err := s.subject.Run(p, run.Options{Property: s.property, MaxRecords: record})
	if err != nil {
		return fork{}
	}
	return fork{record: record, at: r.End, hash: fmt.Sprintf("%016x", r.Hash)}
}

// futures are the plans whose decisions are drawn anew after the fork, with salts from first on. In every
// other one the faults and operations still to come move, too: at fixed instants a change of timing could
// close the bug's window.
func (f fork) futures(p faults.Plan, first uint64) func(i int) faults.Plan {
	return func(i int) faults.Plan {
		q, salt := p.Clone(), first+uint64(i)
		if salt%2 == 1 {
			q = near.ShiftedAfter(p, f.at, salt)
		}
		q.Expect = nil
		if f.record == 0 {
			q.Seed += salt
			q = withOwnBoot(q)
		} else {
			q.Reseed = &faults.Reseed{After: sim.Identity{Subject: sim.OfRecord, K: f.record}, Salt: salt}
		}
		return q
	}
}

// Futures compares the futures of one record before and after a change.
type Futures struct {
	Record  uint64      `json:"record"`  // 0: the start, so they are other seeds
	Reached bool        `json:"reached"` // the run is unchanged up to the record; if not, futures prove no fix
	Before  faults.Near `json:"before"`
	After   faults.Near `json:"after"`
	Enough  int         `json:"enough"` // futures to be sure; 0: no number is
}

// shifted is how many runs with the plan's own seed come before its futures.
const shifted = 2 * measured

// futureRuns is about how many runs checkFutures takes, if so many perturbed plans are enough.
func futureRuns(p faults.Plan, enough int) int {
	if enough > 0 || p.Expect == nil || p.Expect.Futures.Of == 0 {
		return 0
	}
	return shifted + enoughFutures(p.Expect.Futures.Near)
}

// checkFutures runs new futures of the record that a plan names, and returns one that fails, if any does.
func (s *sampler) checkFutures(p faults.Plan) (f *Futures, example *faults.Plan) {
	was := p.Expect.Futures
	f = &Futures{Record: was.After, Before: was.Near, Enough: enoughFutures(was.Near)}
	from := s.forkAt(p, was.After)
	if f.Reached = from.record == was.After && from.hash == was.Hash; !f.Reached {
		return f, nil
	}
	// Runs that keep the luck of the seed are the likeliest to find a shifted bug again. They are too much alike
	// to count as evidence of a fix.
	sameSeed := func(i int) faults.Plan { return near.ShiftedAfter(p, from.at, 4<<20+uint64(i)) }
	f.After, example = s.count(sample{plan: sameSeed, runs: shifted, broken: s.failures()})
	if !s.violated {
		f.After, example = s.count(sample{plan: from.futures(p, 3<<20), runs: margin * f.Enough, enough: f.Enough, broken: s.failures()})
	}
	return f, example
}

// enoughFutures is how many futures must pass after a change; 0: no number will do. Where most futures
// failed, the race was decided before the record, and a mere shift could turn them all.
func enoughFutures(f faults.Near) int {
	const limit = 10_000
	if 2*f.Broken > f.Of {
		return 0
	}
	return passesNeeded(f, limit)
}
