package invariant_test

import (
	"testing"

	"distsim/nodes/snowflake/invariant"
)

// No id here is issued twice, so only disjoint-ranges can object.
func TestRangesOfOneWorkerID(t *testing.T) {
	for _, c := range []struct {
		what   string
		script func(b *bench)
		want   string
	}{
		{"a second holder within the range of the first", func(b *bench) { b.gives(2, make1(50, 0, 3, 0), 1) },
			"n2 issues 209727488 (millisecond 50, worker 0/3, sequence 0), so as that worker it has used milliseconds 50 to 50, and n1 has used 40 to 60"},
		{"a second holder that passes the range of the first", func(b *bench) {
			b.gives(2, make1(30, 0, 3, 0), 1)
			b.gives(2, make1(70, 0, 3, 0), 1)
		}, "n2 issues 293613568 (millisecond 70, worker 0/3, sequence 0), so as that worker it has used milliseconds 30 to 70, and n1 has used 40 to 60"},
		{"a restart within the last millisecond", func(b *bench) {
			b.restarts(1)
			b.gives(1, make1(60, 0, 3, 9), 1)
		}, "n1 issues 251670537 (millisecond 60, worker 0/3, sequence 9), so as that worker it has used milliseconds 60 to 60, and an earlier incarnation or lease of n1 has used 40 to 60"},
		{"a restart after it", func(b *bench) {
			b.restarts(1)
			b.gives(1, make1(61, 0, 3, 0), 1)
		}, ""},
		{"an old holder that goes on before the range of the new one", func(b *bench) {
			b.gives(2, make1(80, 0, 3, 0), 1)
			b.gives(1, make1(79, 0, 3, 0), 1)
		}, ""},
		{"a worker id that comes back", func(b *bench) {
			b.gives(2, make1(70, 0, 3, 0), 1)
			b.nodes[0].workers = append(b.nodes[0].workers, [2]int{0, 3})
			b.gives(1, make1(80, 0, 3, 0), 1)
		}, ""},
		{"another datacenter", func(b *bench) { b.gives(2, make1(50, 1, 3, 0), 1) }, ""},
	} {
		b := newBench(t)
		b.all = append(b.all, invariant.DisjointRanges(invariant.System{}))
		b.gives(1, make1(40, 0, 3, 0), 1)
		b.gives(1, make1(60, 0, 3, 0), 1)
		c.script(b)
		if got := b.found["snowflake.disjoint-ranges"].Detail; got != c.want || b.found["snowflake.unique"].Detail != "" {
			t.Errorf("%s: got %v, want %q", c.what, b.found, c.want)
		}
	}
}

func (f *fake) Tenure() int { return len(f.workers) }
