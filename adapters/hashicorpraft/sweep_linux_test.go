package hashicorpraft

import (
	"os"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"testing"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
	"distsim/sim/simtest/sweep"
)

// each calls f for 0 to n-1, on several goroutines.
func each(n, goroutines int, f func(i int)) {
	var next atomic.Int64
	var wg sync.WaitGroup
	for range goroutines {
		wg.Go(func() {
			for i := int(next.Add(1)) - 1; i < n; i = int(next.Add(1)) - 1 {
				f(i)
			}
		})
	}
	wg.Wait()
}

// Every seed passes, and repeats in the opposite order, with another GOGC on both sides, and with
// three times as many runs as processors.
func TestSweepPassesAndRepeats(t *testing.T) {
	from, to := sweep.Few(t, 2, 2000, 40)
	server, cfg := raftkv(t), config()
	first := simtest.Try(cfg, uint64(from), cluster(server, client)) // measures the time scale, once
	hashes := make([]uint64, to-from+1)
	try := func(i int, build func(*sim.World)) uint64 {
		o, err := simtest.Replay(cfg, faults.Plan{Version: faults.Version, Seed: uint64(from + i), Params: first.Plan.Params}, build)
		if err != nil {
			t.Error(err)
			return 0
		}
		if o.Failed() {
			t.Error(o)
		}
		return o.Hash()
	}
	build := cluster(server, client)
	each(len(hashes), runtime.NumCPU(), func(i int) { hashes[i] = try(i, build) })
	before := resources(t)

	other := client
	server.Env, other.Env = []string{"GOGC=40"}, []string{"GOGC=300"}
	defer debug.SetGCPercent(debug.SetGCPercent(300))
	build = cluster(server, other)
	each(len(hashes), 3*runtime.NumCPU(), func(i int) {
		if i = len(hashes) - 1 - i; try(i, build) != hashes[i] {
			t.Errorf("seed %d does not repeat", from+i)
		}
	})
	t.Logf("after %d runs: %+v; after %d: %+v", len(hashes), before, 2*len(hashes), resources(t))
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
	return usage{int(m.HeapAlloc >> 10), runtime.NumGoroutine(), len(open)}
}

// Without syncs a crash loses acknowledged writes, or leaves a file that bbolt cannot open.
func TestNoSyncFails(t *testing.T) {
	cfg, build := config(), cluster(raftkv(t), client, "-nosync")
	for seed := uint64(1); seed <= 200; seed++ {
		if o := simtest.Try(cfg, seed, build); o.Failed() {
			t.Log(o)
			return
		}
	}
	t.Error("200 seeds pass")
}
