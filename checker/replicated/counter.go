package replicated

import (
	"fmt"
	"math"
	"slices"
	"sort"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Counter checks ops.Add and ops.Total on counters that start at 0. Each key has one result, counter-in-bounds.
//
// A read must include the adds that were acknowledged before it began. It may include any other that did not
// fail and began before the read completed. Its value must lie between the least and the greatest such sum;
// whether some choice of adds gives exactly that value is not checked. As in Jepsen, a counter that was never
// read passes, and Detail says so.
func Counter(h []history.Op) ([]checker.Result, error) {
	objects, err := split(h, ops.Add, ops.Total)
	if err != nil {
		return nil, err
	}
	var results []checker.Result
	for _, obj := range objects {
		if err := obj.checkOverflow(); err != nil {
			return nil, err
		}
		results = append(results, obj.label("counter-in-bounds", obj.inBounds()))
	}
	return results, nil
}

// checkOverflow makes sure that every sum of amounts fits an int64.
func (obj *object) checkOverflow() error {
	var up, down int64
	for _, w := range obj.writes {
		amount := input(w).Amount
		if amount > math.MaxInt64-up || amount < math.MinInt64-down {
			return fmt.Errorf("operation %v: the amounts added to %s overflow 64 bits", w.ID, obj.name("the counter"))
		}
		up, down = up+max(amount, 0), down+min(amount, 0)
	}
	return nil
}

func (obj *object) inBounds() checker.Result {
	if len(obj.reads) == 0 {
		return holds("no read of %s succeeded, so there is nothing to check", obj.name("the counter"))
	}
	begun := slices.DeleteFunc(slices.Clone(obj.writes), func(w *history.Op) bool { return w.Outcome == history.Failed })
	acked := slices.DeleteFunc(slices.Clone(begun), func(w *history.Op) bool { return w.Outcome != history.OK })
	slices.SortStableFunc(acked, byCompletion)
	ackedSums, begunSums := prefixSums(acked), prefixSums(begun)
	for _, r := range obj.reads {
		must := sort.Search(len(acked), func(i int) bool { return acked[i].Returned >= r.Invoked })
		may := sort.Search(len(begun), func(i int) bool { return begun[i].Invoked > r.Returned })
		least, most := ackedSums[must].up+begunSums[may].down, begunSums[may].up+ackedSums[must].down
		if total := output(r).Total; total < least || total > most {
			return outOfBounds(r, acked[:must], ackedSums[must], least, most)
		}
	}
	return holds("%s of %s lay between what must and what may have been added", english.Plural(len(obj.reads), "read"), obj.name("the counter"))
}

// sums adds up positive and negative amounts apart.
type sums struct{ up, down int64 }

// prefixSums returns the sums of the first 0, 1, 2, … adds.
func prefixSums(adds []*history.Op) []sums {
	all := make([]sums, len(adds)+1)
	for i, w := range adds {
		amount := input(w).Amount
		all[i+1] = sums{all[i].up + max(amount, 0), all[i].down + min(amount, 0)}
	}
	return all
}

// outOfBounds explains a read that is not in [least, most]. acked are the adds that it must include.
func outOfBounds(r *history.Op, acked []*history.Op, sum sums, least, most int64) checker.Result {
	total := output(r).Total
	anomaly, bound := "counter too low", fmt.Sprint("at least ", least)
	if total > most {
		anomaly, bound = "counter too high", fmt.Sprint("at most ", most)
	}
	named, before := []*history.Op{r}, "no add was acknowledged before it began"
	if len(acked) > 0 {
		last := acked[len(acked)-1]
		named = append(named, last)
		before = fmt.Sprintf("the adds acknowledged before it began, up to %s, sum to %d", call(last), sum.up+sum.down)
	}
	if least != most {
		before += ", and others may or may not have taken effect"
	}
	return violated(anomaly, fmt.Sprintf("%s returned %d, but the counter was %s: %s", call(r), total, bound, before), named...)
}
