package engine

import (
	"fmt"
	"maps"
	"math"
	"math/bits"
	"slices"
)

// pool is any number of values in bounded memory. It is exact while there are at most
// poolExact different ones. With more, all of them are rounded up to their eleven
// leading bits: a rank is then up to 1/1,024 more than it was, and sum and greatest stay
// exact. What it says does not depend on the order in which values came.
type pool struct {
	count   map[int64]int64 // of each value
	sum     int64
	most    int64
	rounded bool
}

// poolExact is how many different values a pool tells apart: some 10 MB of them.
const poolExact = 1 << 18

func (p *pool) add(v int64) {
	if v < 0 {
		panic(fmt.Sprintf("scenarios: a measure is %d, but measures must not be negative", v))
	}
	p.sum += v
	p.most = max(p.most, v)
	p.tally(v, 1)
}

// merge adds all values of another pool.
func (p *pool) merge(other *pool) {
	p.sum += other.sum
	p.most = max(p.most, other.most)
	if other.rounded && !p.rounded {
		p.round()
	}
	for v, n := range other.count {
		p.tally(v, n)
	}
}

// tally counts a value n times.
func (p *pool) tally(v, n int64) {
	if p.count == nil {
		p.count = map[int64]int64{}
	}
	if p.rounded {
		v = roundUp(v)
	}
	p.count[v] += n
	if !p.rounded && len(p.count) > poolExact {
		p.round()
	}
}

func (p *pool) addAll(values []int64) {
	for _, v := range values {
		p.add(v)
	}
}

// round rounds what is there, and from now on what comes.
func (p *pool) round() {
	exact := p.count
	p.count, p.rounded = map[int64]int64{}, true
	for v, n := range exact {
		p.count[roundUp(v)] += n
	}
}

// roundUp keeps the eleven leading bits of a value.
func roundUp(v int64) int64 {
	low := uint64(1)<<max(bits.Len64(uint64(v))-11, 0) - 1
	return int64(min((uint64(v)+low)&^low, math.MaxInt64))
}

// times are the ranks of so many values of which those that are not in the pool are
// longer than all.
func (p *pool) times(of int64) Times {
	values := slices.Sorted(maps.Keys(p.count))
	rank := func(percent int64) int64 {
		left := rankOf(percent, of)
		for _, v := range values {
			if left -= p.count[v]; left <= 0 {
				return min(v, p.most)
			}
		}
		return -1
	}
	return Times{P50: rank(50), P99: rank(99), Max: rank(100), Sum: p.sum}
}

// rankOf is the place of a percentile among so many values, from 1.
func rankOf(percent, of int64) int64 { return max((of*percent+99)/100, 1) }

// timesOf is what a pool of the values says; for the few of one run it is faster to sort them.
func timesOf(values []int64) Times {
	n := int64(len(values))
	if n == 0 || n > poolExact || slices.Min(values) < 0 {
		var p pool
		p.addAll(values)
		return p.times(n)
	}
	sorted := slices.Clone(values)
	slices.Sort(sorted)
	t := Times{P50: sorted[rankOf(50, n)-1], P99: sorted[rankOf(99, n)-1], Max: sorted[n-1]}
	for _, v := range values {
		t.Sum += v
	}
	return t
}
