package reenact

import "math/bits"

// Random is a SplitMix64 generator.
type Random uint64

func (r *Random) next() uint64 {
	*r += 0x9e3779b97f4a7c15
	x := uint64(*r)
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

func (r *Random) Below(n int64) int64 {
	v, _ := bits.Mul64(r.next(), uint64(n))
	return int64(v)
}

func (r *Random) Intn(n int) int { return int(r.Below(int64(n))) }

func (r *Random) OneIn(n int) bool { return r.Intn(n) == 0 }

func (r *Random) chance(percent int) bool { return percent > 0 && r.Intn(100) < percent }

// Size is in 1 … n, and has each number of bits equally often.
func (r *Random) Size(n int) int {
	least := 1 << r.Intn(bits.Len(uint(n)))
	return least + r.Intn(min(least, n-least+1))
}

// Exponential is about exponentially distributed, and below the median half of the time.
func (r *Random) Exponential(median int) int {
	return median*bits.TrailingZeros64(uint64(r.Below(1<<20))|1<<20) + r.Intn(median)
}

// SomeOf keeps some of the bits of a set that is not empty.
func (r *Random) SomeOf(set uint64) uint64 {
	for range r.Intn(4) {
		if fewer := set & (uint64(r.Below(1<<32))<<32 | uint64(r.Below(1<<32))); fewer != 0 {
			set = fewer
		}
	}
	return set
}
