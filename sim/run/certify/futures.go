package certify

import (
	"fmt"

	"distsim/faults"
	"distsim/faults/near"
	"distsim/sim"
	"distsim/sim/run"
	"distsim/sim/run/reduce"
)

// sample says which futures are run. It ends at whichever of its limits comes first.
type sample struct {
	salt    uint64 // of the first future; samples do not share futures
	runs    int
	broken  int
	records uint64 // of all runs together; 0: any number

	sameSeed bool // only faults and operations move
}

// fork is the point of a run at which its futures part. The zero fork is the start.
type fork struct {
	record uint64
	at     sim.Time
	hash   string // of the trace so far; "" at the start, or if the plan does not run
}

// MeasureFutures finds evidence for a failure so rare that Measure saw no plan beside it fail. It counts
// the failures under many more seeds and, if those are too few, among the futures of the earliest record
// from which some fail. It runs about 12 million records at most, and returns zero if the plan does not fail
// or has a Reseed of its own.
func MeasureFutures(s reduce.Subject, p faults.Plan, property string, o Options) faults.Futures {
	judge := reduce.NewJudgeOf(s, property)
	seen, fails := judge.Fails(p)
	if !fails || p.Reseed != nil {
		return faults.Futures{}
	}
	count := sample{salt: 1 << 20, runs: 3000, broken: telling, records: 3_000_000}
	share, _ := count.run(judge, p, fork{}, o)
	if enoughFutures(share) > 0 {
		return faults.Futures{Near: share}
	}
	from := earliest(s, p, property, seen.Records, o)
	share, _ = count.run(judge, p, from, o)
	return faults.Futures{After: from.record, Hash: from.hash, Near: share}
}

// earliest bisects for the first record of which a few futures fail. Its futures are not counted as
// evidence, since it selects for lucky ones.
func earliest(s reduce.Subject, p faults.Plan, property string, records uint64, o Options) fork {
	const halvings = 6
	judge := reduce.NewJudgeOf(s, property)
	probe := sample{salt: 2 << 20, runs: 400, broken: 2, records: 1_000_000}
	early, late := uint64(0), records
	for i := 0; i < halvings && late-early > 1; i++ {
		middle := (early + late) / 2
		if share, _ := probe.run(judge, p, forkAt(s, p, property, middle), o); share.Broken == probe.broken {
			late = middle
		} else {
			early = middle
		}
	}
	return forkAt(s, p, property, late)
}

// forkAt runs a plan up to a record.
func forkAt(s reduce.Subject, p faults.Plan, property string, record uint64) fork {
	if record == 0 {
		return fork{}
	}
	r, err := s.Run(p, run.Options{Property: property, MaxRecords: record})
	if err != nil {
		return fork{}
	}
	return fork{record: record, at: r.End, hash: fmt.Sprintf("%016x", r.Hash)}
}

// run counts the futures of a record that fail, and returns the first of them.
func (s sample) run(judge *reduce.Judge, p faults.Plan, from fork, o Options) (share faults.Near, example *faults.Plan) {
	spent := uint64(0)
	for i := 0; i < s.runs && share.Broken < s.broken; i++ {
		if o.Stop != nil && o.Stop() || s.records > 0 && spent >= s.records {
			break
		}
		other := s.future(p, from, i)
		seen, fails := judge.Fails(other)
		if spent += seen.Took; !seen.Open {
			share.Of++
		}
		if fails {
			if share.Broken++; example == nil {
				example = &other
			}
		}
		if o.Ran != nil {
			o.Ran(i+1, s.runs)
		}
	}
	return share, example
}

// future is the i-th plan whose decisions are drawn anew after the fork. In every other one the faults and
// operations still to come move, too: at fixed instants a change of timing could close the bug's window.
func (s sample) future(p faults.Plan, f fork, i int) faults.Plan {
	salt := s.salt + uint64(i)
	if s.sameSeed {
		return near.ShiftedAfter(p, f.at, salt)
	}
	if salt%2 == 1 {
		p = near.ShiftedAfter(p, f.at, salt)
	}
	p = p.Clone()
	p.Expect = nil
	if f.record == 0 {
		p.Seed += salt
	} else {
		p.Reseed = &faults.Reseed{After: sim.Identity{Subject: sim.OfRecord, K: f.record}, Salt: salt}
	}
	return p
}

// Futures compares the futures of one record before and after a change.
type Futures struct {
	Record  uint64      `json:"record"`  // 0: the start, so they are other seeds
	Reached bool        `json:"reached"` // the run is unchanged up to the record; if not, futures prove no fix
	Before  faults.Near `json:"before"`
	After   faults.Near `json:"after"`
	Enough  int         `json:"enough"` // futures to be sure; 0: no number is
}

// checkFutures runs new futures of the record that a plan names, and returns one that fails, if any does.
func checkFutures(s reduce.Subject, p faults.Plan, property string, o Options) (f *Futures, example *faults.Plan) {
	was := p.Expect.Futures
	f = &Futures{Record: was.After, Before: was.Near, Enough: enoughFutures(was.Near)}
	from := forkAt(s, p, property, was.After)
	if f.Reached = from.record == was.After && from.hash == was.Hash; !f.Reached {
		return f, nil
	}
	judge := reduce.NewJudgeOf(s, property)
	// Runs that keep the luck of the seed are the likeliest to find a shifted bug again. They are too much alike
	// to count as evidence of a fix.
	f.After, example = sample{salt: 4 << 20, runs: 2 * measured, broken: telling, sameSeed: true}.run(judge, p, from, o)
	if example == nil {
		f.After, example = sample{salt: 3 << 20, runs: f.Enough, broken: telling}.run(judge, p, from, o)
	}
	return f, example
}

// enoughFutures is how many futures must hold after a change; 0: no number will do.
//
// A few failures give only a rough rate, so this is Fisher's exact test: if nothing has changed, all k
// failures fall among the first m of m+n runs with probability ∏ (m−i)/(m+n−i), i < k. Where most futures
// failed, the race was decided before the record, and a mere shift could turn them all. A shift may also
// make the bug rarer, so three times as many run as the test needs.
func enoughFutures(f faults.Near) int {
	if f.Broken == 0 || 2*f.Broken > f.Of {
		return 0
	}
	const billion, rare = 1_000_000_000, 1_000_000
	const margin, limit = 3, 10_000
	for n := measured; n <= limit; n++ {
		chance := int64(billion)
		for i := 0; i < f.Broken && chance >= rare; i++ {
			chance = chance * int64(f.Of-i) / int64(f.Of+n-i)
		}
		if chance < rare {
			return margin * n
		}
	}
	return 0
}
