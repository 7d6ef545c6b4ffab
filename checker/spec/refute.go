package spec

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"distsim/sim/history"
)

// Where values repeat, zones decide nothing and a search may take for ever to find that an answer
// is wrong. Some answers are wrong whatever else happened, and those are found at once: nothing
// can have written what was seen, or something else was written after all that can have.

// refuted finds the earliest answer of a partition that is wrong whatever else happened. Texts that
// were put together are left to the search.
func refuted(part []history.Op, first sight, read func(*history.Op) deed) (culprit int, ok bool) {
	type change struct{ over, asked uint64 }
	var changes []change              // acknowledged ones
	sources := map[sight]*intervals{} // the writes of each value
	source := func(s sight) *intervals { return intervalsOf(sources, s) }
	source(first).add(0, 0)
	deeds := make([]deed, len(part))
	for i := range part {
		deeds[i] = read(&part[i])
		d := &deeds[i]
		if d.effect == appends {
			return 0, false
		}
		if !d.could() {
			continue
		}
		if d.did() {
			changes = append(changes, change{d.Returned, d.Invoked})
		}
		source(d.leaves()).add(d.Invoked, end(d))
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.over, b.over) })
	for i := 1; i < len(changes); i++ { // the latest of those that were over by then
		changes[i].asked = max(changes[i].asked, changes[i-1].asked)
	}
	earliest := uint64(math.MaxUint64)
	for i := range deeds {
		d := &deeds[i]
		if !d.done || d.sight.kind == nothing && !d.absurd || d.Returned >= earliest {
			continue
		}
		over, written := source(d.sight).until(d.Returned)
		n := sort.Search(len(changes), func(i int) bool { return changes[i].over >= d.Invoked })
		if d.absurd || !written || n > 0 && changes[n-1].asked > over {
			earliest, culprit, ok = d.Returned, i, true
		}
	}
	return culprit, ok
}
