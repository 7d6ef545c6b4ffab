package zoo

import (
	"cmp"
	"fmt"
	"slices"
)

// Median is the middle one of a bug's black-box hunts, ordered by their seeds; of an even number, the
// later of the two. A hunt that missed the bug counts as the longest.
type Median struct {
	Seeds  uint64 `json:"seeds"`
	CPUNS  int64  `json:"cpu_ns"`
	AtMost bool   `json:"at_most,omitempty"` // Visit.Within left out base seeds, which could only lower it
}

// majority is how many hunts must find a bug for it to have a median.
func majority(bases int) int { return bases/2 + 1 }

// medianOf is the median over some base seeds, if those not yet hunted miss; nil: too few found the bug.
func medianOf(hunts []Hunt, bases int) *Median {
	found := slices.DeleteFunc(slices.Clone(hunts), func(h Hunt) bool { return !h.Found })
	if len(found) < majority(bases) {
		return nil
	}
	slices.SortStableFunc(found, func(a, b Hunt) int { return cmp.Compare(a.Seeds, b.Seeds) })
	h := found[majority(bases)-1]
	return &Median{Seeds: h.Seeds, CPUNS: h.CPUNS, AtMost: len(hunts) < bases}
}

// worthTrying is how many seeds the next hunt of a bug may try; 0: no more hunts are needed.
// A black-box hunt stops where it can no longer change the median.
func (v *Visit) worthTrying(hunts []Hunt) uint64 {
	switch m := medianOf(hunts, v.Bases); {
	case !v.BlackBox:
		return stride
	case m != nil && v.Within > 0, misses(hunts) > v.Bases-majority(v.Bases):
		return 0
	case m != nil:
		return m.Seeds
	}
	return min(cmp.Or(v.Within, stride), stride)
}

func misses(hunts []Hunt) (n int) {
	for _, h := range hunts {
		if !h.Found {
			n++
		}
	}
	return n
}

// Missed says why a bug has no median.
func (b *Bug) Missed() string {
	last := ""
	for _, h := range b.Hunts {
		last = cmp.Or(h.Problem, last)
	}
	return fmt.Sprintf("not found from %d of %d base seeds; the last: %s", misses(b.Hunts), len(b.Hunts), last)
}
