package spec

import (
	"slices"
	"sort"

	"distsim/checker"
	"distsim/sim/history"
)

const (
	mostSuspects = 16 // values that get a projection
	lookAhead    = 64 // operations after the place where the search is stuck
	attempts     = 16 // that the budget pays for, if each uses up its share
)

// refuter implements checker.Spec.Refute: it searches ever longer windows around the place where the search
// is stuck, in several projections. relax.go says why that is sound.
func refuter(first sight, read func(*history.Op) deed, expected func(*history.Op) sight) func([]history.Op, uint64, checker.Budget) []history.ID {
	return func(part []history.Op, stuck uint64, budget checker.Budget) []history.ID {
		whole, ok := relax(part, first, read, expected)
		if !ok {
			return nil
		}
		open, left := whole.projections(stuck), int64(budget)
		for size := 1; len(open) > 0; size *= 2 {
			var next []relaxed
			for _, r := range open {
				if left <= 0 {
					return nil
				}
				from, to := r.around(stuck, size)
				h := r.window(from, to)
				results, err := checker.Linearizable(h, windowSpec, max(1, budget/attempts))
				if err != nil {
					panic(err) // the partition was valid, and each operation has its own process
				}
				found := checker.Merge(results)
				if found.Verdict == checker.Violated {
					return idsOf(found.Ops)
				}
				if left -= found.Steps + int64(len(h)); found.Verdict == checker.Holds && (from > 0 || to < len(r.ops)) {
					next = append(next, r)
				}
			}
			open = next
		}
		return nil
	}
}

// projections are those on each suspect value and on the 2, 4 and 8 rarest, and the history itself.
func (r relaxed) projections(stuck uint64) (all []relaxed) {
	values := r.suspects(stuck, mostSuspects)
	for i := range values {
		all = append(all, r.project(values[i:i+1]))
	}
	for n := 2; n < len(values); n *= 2 {
		all = append(all, r.project(values[:n]))
	}
	all = slices.DeleteFunc(append(all, r), func(p relaxed) bool { return len(p.ops) == 0 })
	slices.SortStableFunc(all, func(a, b relaxed) int { return len(a.ops) - len(b.ops) })
	return all
}

// around chooses a window that begins between size/2 and size operations before a moment, where the fewest
// answered operations are open.
func (r relaxed) around(moment uint64, size int) (from, to int) {
	at := sort.Search(len(r.ops)-1, func(i int) bool { return r.ops[i].Invoked >= moment })
	lowest, to := max(0, at-size), min(len(r.ops), at+max(size, lookAhead))
	var open []uint64 // their returns
	fewest := len(r.ops)
	for i, o := range r.ops[:max(0, at-size/2)+1] {
		open = slices.DeleteFunc(open, func(returned uint64) bool { return returned < o.Invoked })
		if i >= lowest && len(open) < fewest {
			from, fewest = i, len(open)
		}
		if o.done() && o.Returned >= r.ops[lowest].Invoked {
			open = append(open, o.Returned)
		}
	}
	return from, to
}

func idsOf(h []history.Op) []history.ID {
	ids := make([]history.ID, len(h))
	for i := range h {
		ids[i] = h[i].ID
	}
	return ids
}
