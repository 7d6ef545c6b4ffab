package minimize

import "math/bits"

// random is a SplitMix64 generator.
type random uint64

func (r *random) next() uint64 {
	*r += 0x9e3779b97f4a7c15
	x := uint64(*r)
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

func (r *random) below(n int64) int64 {
	v, _ := bits.Mul64(r.next(), uint64(n))
	return int64(v)
}

func (r *random) intn(n int) int { return int(r.below(int64(n))) }

func (r *random) oneIn(n int) bool { return r.intn(n) == 0 }

func (r *random) chance(percent int) bool { return percent > 0 && r.intn(100) < percent }

// size is in 1 … n, and has each number of bits equally often.
func (r *random) size(n int) int {
	least := 1 << r.intn(bits.Len(uint(n)))
	return least + r.intn(min(least, n-least+1))
}

// exponential is about exponentially distributed, and below the median half of the time.
func (r *random) exponential(median int) int {
	return median*bits.TrailingZeros64(uint64(r.below(1<<20))|1<<20) + r.intn(median)
}

// someOf keeps some of the bits of a set that is not empty.
func (r *random) someOf(set uint64) uint64 {
	for range r.intn(4) {
		if fewer := set & (uint64(r.below(1<<32))<<32 | uint64(r.below(1<<32))); fewer != 0 {
			set = fewer
		}
	}
	return set
}
