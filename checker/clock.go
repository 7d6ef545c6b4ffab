package checker

import (
	"cmp"
	"slices"

	"distsim/sim/history"
)

// Operations that touch are concurrent, but a process that is answered and goes on at the same
// instant does one thing after the other. Histories with coarse clocks have such instants.

// end is the invocation or the return of an operation.
type end struct {
	at      uint64
	part    int // order within an instant: 0 invocations, 1 a process returns and invokes again, 2 returns
	process int // for the middle part
	op      int
	returns bool
}

// refine gives each end of an operation a number of its own. At one instant the invocations
// come first, then one process after the other that is answered and goes on, then the other
// answers. So everything that touches stays concurrent, except that of two processes which go on
// at one instant the first was answered before the second goes on. The history does not say
// that, so a history that is violated may be so only in this order, or only in the reverse.
func refine(h []history.Op, reverse bool) (fine []history.Op, ambiguous bool) {
	ends := make([]end, 0, 2*len(h))
	last := map[int]int{}    // the latest end of each process
	goOn := map[uint64]int{} // the process that goes on at an instant
	for _, i := range byInvocation(h) {
		o := &h[i]
		asked := end{at: o.Invoked, process: o.Process, op: i}
		if before, ok := last[o.Process]; ok && ends[before].at == o.Invoked {
			ends[before].part, asked.part = 1, 1
			other, known := goOn[o.Invoked]
			ambiguous = ambiguous || known && other != o.Process
			goOn[o.Invoked] = o.Process
		}
		ends = append(ends, asked)
		if o.Outcome != history.Unknown {
			ends = append(ends, end{at: o.Returned, part: 2, process: o.Process, op: i, returns: true})
		}
		last[o.Process] = len(ends) - 1
	}
	slices.SortStableFunc(ends, func(a, b end) int {
		order := cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.part, b.part))
		if order != 0 || a.part != 1 {
			return order
		}
		if reverse {
			a, b = b, a
		}
		return cmp.Compare(a.process, b.process) // what one process does stays in order
	})
	fine = slices.Clone(h)
	for n, e := range ends {
		if e.returns {
			fine[e.op].Returned = uint64(n) + 1
		} else {
			fine[e.op].Invoked = uint64(n) + 1
		}
	}
	return fine, ambiguous
}

// reconsider takes back the violations that only an order between processes proves that the history
// does not have. loose are the results without any such order.
func reconsider(results, loose []Result) {
	for i := range results {
		r := &results[i]
		if r.Verdict == Violated && loose[i].Verdict == Violated {
			*r = loose[i]
		} else if r.Verdict == Violated {
			*r = Result{Property: r.Property, Key: r.Key, Checked: r.Checked, Steps: r.Steps,
				Detail: "undecided: several processes complete and invoke operations at the same instant, and the verdict depends on their order; record more precise times"}
		}
	}
}

// original gives the operations of results the times that they have in the history.
func original(results []Result, h []history.Op) []Result {
	at := make(map[history.ID]int, len(h))
	for i := range h {
		at[h[i].ID] = i
	}
	for n := range results {
		r := &results[n]
		for i := range r.Ops {
			asked := r.Ops[i].Asked
			r.Ops[i] = h[at[r.Ops[i].ID]]
			r.Ops[i].Asked = asked
		}
		if again := r.again; again != nil {
			r.again = func(budget Budget) Result { return original([]Result{again(budget)}, h)[0] }
		}
	}
	return results
}
