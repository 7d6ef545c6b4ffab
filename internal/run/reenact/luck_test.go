package reenact

import (
	"testing"
	"time"

	"distsim/sim"
)

// luckOf is that of some draws of one name.
func luckOf(o sim.Outcomes, values ...int64) *luck {
	l := &luck{}
	for _, v := range values {
		l.noteDraw(&sim.Identity{Node: sim.Server(1), Name: "draw"}, &o, v)
	}
	return l
}

func repeated(v int64, n int) (values []int64) {
	for range n {
		values = append(values, v)
	}
	return values
}

func TestWhichDrawsAreLucky(t *testing.T) {
	const ms = int64(time.Millisecond)
	chance := func(ppm uint32) sim.Outcomes { return sim.Outcomes{Kind: sim.Chance, PPM: ppm} }
	id := sim.Outcomes{Kind: sim.Pick, N: 1 << 32}
	twoValues := sim.Outcomes{Kind: sim.Value, Dist: sim.Bimodal(time.Millisecond, time.Millisecond, time.Second, time.Second, 10_000)}
	for _, c := range []struct {
		name  string
		luck  *luck
		lucky bool
	}{
		{"11 heads", luckOf(chance(500_000), repeated(1, 11)...), false},
		{"12 heads", luckOf(chance(500_000), repeated(1, 12)...), true},
		{"12 tails", luckOf(chance(500_000), repeated(0, 12)...), true},
		{"two at 10%", luckOf(chance(100_000), 1, 1), false},
		{"three at 10%", luckOf(chance(100_000), 1, 1, 1), true},
		{"one at 1%", luckOf(chance(10_000), 0, 0, 1, 0), false},
		{"two at 1%, close together", luckOf(chance(10_000), 1, 0, 1), true},
		{"distinct IDs", luckOf(id, 1<<30, 3<<30, 1<<31), false},
		{"an ID twice", luckOf(id, 1<<30, 3<<30, 1<<30), true},
		{"the usual one of two durations", luckOf(twoValues, repeated(ms, 50)...), false},
		{"the rare one", luckOf(twoValues, repeated(1000*ms, 3)...), true},
	} {
		if got := c.luck.exceeds(&allowance{}, 0); got != c.lucky {
			t.Errorf("%s: lucky is %t", c.name, got)
		}
		if own := c.luck.allowance(); c.luck.exceeds(&own, 0) {
			t.Errorf("%s: a run may not have its own luck", c.name)
		}
	}
}
