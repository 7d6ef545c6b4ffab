package hashicorpraft

import (
	"syscall"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
)

// cpuTime is that of this process and of all children that have ended.
func cpuTime() (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var u syscall.Rusage
		if err := syscall.Getrusage(who, &u); err != nil {
			panic(err)
		}
		total += time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	return total
}

// fixedConfig does not follow changes of simtest.Standard, so that figures stay comparable.
func fixedConfig() simtest.Config {
	return simtest.Config{
		Net:  sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)},
		Disk: sim.DiskConfig{Sync: sim.Uniform(time.Millisecond, 4*time.Millisecond)},
		Faults: faults.Model{
			Kinds:   []faults.Kind{"crash", "partition", "pause", "loss", "clock_drift", "clock_step"},
			MaxDown: 3, Each: 6, Least: 300 * time.Millisecond, Most: 2 * time.Second, LossPPM: 100_000, DriftPPM: 20_000, Step: 5 * time.Second,
			CrashModels: []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.KeepAll},
		},
		Chaos: 10 * time.Second, Quiet: time.Minute, Judge: config().Judge,
	}
}

// BenchmarkSeed runs seeds from 1, with three servers, three clients and 180 operations.
func BenchmarkSeed(b *testing.B) {
	busy := client
	busy.Env = []string{"OPERATIONS=60"}
	cfg, build := fixedConfig(), cluster(raftkv(b), busy)
	simtest.Try(cfg, 1, build)
	before := resources(b)
	began, seed, events := cpuTime(), uint64(0), uint64(0)
	for b.Loop() {
		seed++
		o := simtest.Try(cfg, seed, build)
		if o.Failed() {
			b.Fatal(o)
		}
		events += o.World.Events()
	}
	b.ReportMetric(float64((cpuTime()-began).Milliseconds())/float64(seed), "cpu-ms/op")
	b.ReportMetric(float64(events)/float64(seed), "events/op")
	after := resources(b)
	b.ReportMetric(float64(after.heapKB-before.heapKB), "heap-growth-KB")
	b.ReportMetric(float64(after.descriptors+after.goroutines-before.descriptors-before.goroutines), "leaks")
}
