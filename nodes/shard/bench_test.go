package shard_test

import (
	"fmt"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	"distsim/internal/dev/bench"
	"distsim/nodes/kv"
	"distsim/nodes/shard"
	"distsim/sim"
)

// BenchmarkGroups runs one group on three servers, and a hundred groups of three, with a shard each,
// on twenty, in turns: the ratio is how much more an event of the latter costs. Both are under their
// invariants, with as many clients as servers.
//
//	go test ./nodes/shard -run xxx -bench Groups
func BenchmarkGroups(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // as a hunt does
	var took [2][]float64
	for seed := uint64(1); b.Loop(); seed++ {
		took[0] = append(took[0], costOf(b, seed, 3, 1, 100*time.Second))
		took[1] = append(took[1], costOf(b, seed, 20, 100, 3*time.Second))
	}
	one, hundred := median(took[0]), median(took[1])
	b.ReportMetric(one, "ns/event:1")
	b.ReportMetric(hundred, "ns/event:100")
	b.ReportMetric(hundred/one, "ratio:groups")
}

func median(of []float64) float64 {
	slices.Sort(of)
	return of[len(of)/2]
}

// costOf is CPU nanoseconds per event, garbage collection included, after the first elections.
func costOf(b *testing.B, seed uint64, servers, groups int, d time.Duration) float64 {
	world := lan(seed)
	world.FreezeCheck = false
	c := newCluster(b, servers, world, shard.Config{Groups: groups, Cuts: cuts(groups)})
	defer c.Close()
	for range servers {
		c.AddClient(shard.Client{Config: c.cfg, Ops: 1 << 30, Keys: 10 * groups, Mix: kv.Mix{Get: 1, Put: 1}, Think: sim.Uniform(0, 40*time.Millisecond)}.Node)
	}
	c.run(time.Second)
	events, from := c.Events(), bench.CPUTime()
	c.run(d)
	return float64(bench.CPUTime()-from) / float64(c.Events()-events)
}

// cuts gives each group about ten of k1 … k1000.
func cuts(groups int) (at []string) {
	for i := 1; i < groups; i++ {
		at = append(at, fmt.Sprintf("k%03d", 100+i*900/groups))
	}
	return at
}
