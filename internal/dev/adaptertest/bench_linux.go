package adaptertest

import (
	"os"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/self"
	"distsim/scenarios"
	"distsim/sim"
)

// Benchmark reports the CPU time of a seed, and what the seeds leave behind. All systems get the same network,
// disk and faults, and 60 operations for each client, so that figures stay comparable.
func Benchmark(b *testing.B, scenario *scenarios.Scenario) {
	s := *scenario
	s.Declare = func(scenarios.Values) scenarios.Declaration {
		return scenarios.Declaration{Chaos: 10 * time.Second, Quiet: time.Minute, Model: faults.Model{
			Kinds:   []faults.Kind{"crash", "partition", "pause", "loss", "clock_drift", "clock_step"},
			MaxDown: 3, Each: 6, Least: 300 * time.Millisecond, Most: 2 * time.Second, LossPPM: 100_000, DriftPPM: 20_000, Step: 5 * time.Second,
			CrashModels: []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.KeepAll},
		}}
	}
	s.Config = func(scenarios.Values) sim.Config {
		return sim.Config{
			Net:  sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)},
			Disk: sim.DiskConfig{Sync: sim.Uniform(time.Millisecond, 4*time.Millisecond)},
		}
	}
	BenchmarkAsDeclared(b, &s, faults.Param{Name: "operations", Value: "60"})
}

// BenchmarkAsDeclared is [Benchmark] with the scenario's own network, disk and faults.
func BenchmarkAsDeclared(b *testing.B, s *scenarios.Scenario, params ...faults.Param) {
	try := func(seed uint64) *scenarios.Report {
		r := report(b, s, faults.Plan{Version: faults.Version, Seed: seed, Params: params}, scenarios.Options{})
		if r == nil || r.Exit() != 0 {
			b.Fatalf("seed %d fails", seed)
		}
		return r
	}
	try(1) // builds the guests
	before := resources(b)
	began, seed, events := cpuTime(b), uint64(0), uint64(0)
	for b.Loop() {
		seed++
		events += try(seed).Events
	}
	b.ReportMetric(float64((cpuTime(b)-began).Milliseconds())/float64(seed), "cpu-ms/op")
	b.ReportMetric(float64(events)/float64(seed), "events/op")
	after := resources(b)
	b.ReportMetric(float64(after.heapKB-before.heapKB), "heap-growth-KB")
	b.ReportMetric(float64(after.descriptors+after.goroutines-before.descriptors-before.goroutines), "leaks")
}

// cpuTime is that of this process and of all children that have ended.
func cpuTime(t testing.TB) (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var u syscall.Rusage
		if err := syscall.Getrusage(who, &u); err != nil {
			t.Fatal(err)
		}
		total += time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	return total
}

type usage struct{ heapKB, goroutines, descriptors int }

func resources(t testing.TB) usage {
	runtime.GC()
	runtime.GC() // pools
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	open, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Fatal(err)
	}
	return usage{int(m.HeapAlloc >> 10), goroutines(), len(open)}
}

// goroutines does not count the idle workers of package run, which end by themselves soon after a run.
func goroutines() int {
	buffer := make([]byte, 1<<24)
	stacks := string(buffer[:runtime.Stack(buffer, true)])
	return strings.Count(stacks, "]:\n") - strings.Count(stacks, "]:\n"+self.Prefix+"internal/run.(*hand).run(")
}
