package replicated

import (
	"slices"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
)

// SetFull is like [Set], but takes every read into account for no-lost-item. An item is known once its insert
// is acknowledged or a read has returned it. It is
//
//   - stable if the read that began last has it,
//   - stale if it is stable, but an earlier read lacks it that began when it was known,
//   - lost if the read that began last lacks it, and began when it was known.
//
// Only a lost item is a violation; Detail counts the others. Without a lost or stable item the result is undecided.
func SetFull(h []history.Op) ([]checker.Result, error) { return checkSets(h, (*set).everyRead) }

func (s *set) everyRead() checker.Result {
	if len(s.reads) == 0 {
		return s.neverRead()
	}
	final, lastMiss := s.reads[len(s.reads)-1], s.lastMisses()
	var lost []*item
	stable, stale := 0, 0
	for _, it := range s.items {
		known, miss := it.known(), lastMiss(it)
		missed := known != nil && miss != nil && known.Returned < miss.Invoked
		switch {
		case miss == final && missed:
			lost = append(lost, it)
		case miss != final && missed:
			stable, stale = stable+1, stale+1
		case miss != final:
			stable++
		}
	}
	switch {
	case len(lost) > 0:
		return lostItems(final, lost[0], lost[0].known(), len(lost))
	case stable == 0:
		return undecided("the final read, %s, has no inserted item, and none was known when it began; end the workload with a read", call(final))
	}
	return holds("no item of %s is lost: %s stable, of which %s stale (missing from an earlier read); %s unconfirmed",
		s.name("the set"), english.Thousands(stable), english.Thousands(stale), english.Thousands(len(s.items)-stable))
}

// known returns the operation that first showed that the item exists, or nil.
func (it *item) known() *history.Op { return earlier(it.acked, it.seen) }

// lastMisses returns a function that finds the read that began last of those that lack an item, or nil.
// It takes time in proportion to the items that were read, not to items times reads.
func (s *set) lastMisses() func(*item) *history.Op {
	streak := make(map[*item]int, len(s.items)) // how many of the last reads all have the item
	for i, r := range slices.Backward(s.reads) {
		for _, name := range output(r).Items {
			if it := s.byName[name]; it != nil && streak[it] == len(s.reads)-1-i {
				streak[it]++
			}
		}
	}
	return func(it *item) *history.Op {
		if i := len(s.reads) - 1 - streak[it]; i >= 0 {
			return s.reads[i]
		}
		return nil
	}
}
