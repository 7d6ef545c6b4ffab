package replicated

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Set checks ops.Insert and ops.Members. Each key has two results:
//
//   - no-lost-item: the read that completed last has every item whose insert was acknowledged. It is
//     undecided without a read, or if that read lacks only items that were acknowledged after it began.
//   - only-inserted-items: no read has an item twice, or one without an insert that may have taken effect by then.
func Set(h []history.Op) ([]checker.Result, error) { return checkSets(h, (*set).finalRead) }

// set is an object with an index of its items.
type set struct {
	*object
	items  []*item // by the invocation of their first inserts
	byName map[string]*item
}

// item is what the inserts say about one item.
type item struct {
	name  string
	first *history.Op // the insert that began first, of those that did not fail if there are any
	acked *history.Op // the insert that was acknowledged first, or nil
	seen  *history.Op // the read with the item that completed first, or nil
}

func checkSets(h []history.Op, noLostItem func(*set) checker.Result) ([]checker.Result, error) {
	objects, err := split(h, ops.Insert, ops.Members)
	var results []checker.Result
	for _, obj := range objects {
		s := newSet(obj)
		results = append(results, obj.label("no-lost-item", noLostItem(s)), obj.label("only-inserted-items", s.onlyInserted()))
	}
	return results, err
}

func newSet(obj *object) *set {
	s := &set{object: obj, byName: map[string]*item{}}
	for _, w := range obj.writes {
		name := input(w).Item
		it := s.byName[name]
		if it == nil {
			it = &item{name: name, first: w}
			s.items, s.byName[name] = append(s.items, it), it
		}
		if it.first.Outcome == history.Failed {
			it.first = w
		}
		if w.Outcome == history.OK {
			it.acked = earlier(it.acked, w)
		}
	}
	for _, r := range obj.reads {
		for _, name := range output(r).Items {
			if it := s.byName[name]; it != nil {
				it.seen = earlier(it.seen, r)
			}
		}
	}
	return s
}

// earlier returns the operation that completed first. Either may be nil.
func earlier(a, b *history.Op) *history.Op {
	if a == nil || b != nil && b.Returned < a.Returned {
		return b
	}
	return a
}

func (s *set) neverRead() checker.Result {
	return undecided("no read of %s succeeded; end the workload with a read", s.name("the set"))
}

func (s *set) finalRead() checker.Result {
	if len(s.reads) == 0 {
		return s.neverRead()
	}
	final := slices.MaxFunc(s.reads, byCompletion)
	has := map[string]bool{}
	for _, name := range output(final).Items {
		has[name] = true
	}
	var lost []*item
	var late *item
	acked := 0
	for _, it := range s.items {
		switch {
		case it.acked == nil:
		case has[it.name]:
			acked++
		case it.acked.Returned < final.Invoked:
			lost = append(lost, it)
		default:
			late = it
		}
	}
	switch {
	case len(lost) > 0:
		return lostItems(final, lost[0], lost[0].acked, len(lost))
	case late != nil:
		return undecided("the final read, %s, lacks %q but began before %s was acknowledged; end the workload with a read",
			call(final), late.name, call(late.acked))
	}
	return holds("the final read, %s, has every acknowledged item (%s)", call(final), english.Thousands(acked))
}

// lostItems reports the first of n items that the final read lacks. The witness shows that it existed before.
func lostItems(final *history.Op, it *item, witness *history.Op, n int) checker.Result {
	how := "was acknowledged"
	if witness != it.acked {
		how = "returned it"
	}
	sentence := fmt.Sprintf("the final read, %s, lacks %q, although %s %s before that read began", call(final), it.name, call(witness), how)
	if n > 1 {
		sentence += fmt.Sprintf(" (%s items are lost)", english.Thousands(n))
	}
	return violated("lost write", sentence, final, witness)
}

func (s *set) onlyInserted() checker.Result {
	lastIn := make(map[*item]*history.Op, len(s.items))
	for _, r := range s.reads {
		returned := func(name, rest string) string { return fmt.Sprintf("%s returned %q%s", call(r), name, rest) }
		for _, name := range output(r).Items {
			it := s.byName[name]
			switch {
			case it == nil:
				return violated("phantom value", returned(name, ", which was never inserted"), r)
			case it.first.Outcome == history.Failed:
				return violated("aborted read", returned(name, ", although "+call(it.first)+" failed"), r, it.first)
			case r.Returned < it.first.Invoked:
				return violated("read from the future", returned(name, " before "+call(it.first)+" began"), r, it.first)
			case lastIn[it] == r:
				return violated("duplicate item", returned(name, " twice"), r)
			}
			lastIn[it] = r
		}
	}
	return holds("%s of %s returned only items that were inserted", english.Plural(len(s.reads), "read"), s.name("the set"))
}
