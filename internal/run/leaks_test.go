package run_test

import (
	"crypto/rand"
	"encoding/binary"
	"hash/maphash"
	"io"
	mathrand "math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"
	"unsafe"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// leaky is a node that asks for a number which its plan does not decide, and tells it to others.
type leaky struct{ number func() uint64 }

type rumour struct{ Number uint64 }

type tell struct{}

func (l leaky) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m.(type) {
	case sim.Boot, tell:
		n := l.number()
		env.Send(sim.Server(1+int(n%3)), rumour{n})
		if env.Elapsed() < 20*ms {
			env.Arm(tell{}, ms)
		}
	}
}

// leaking is three such nodes.
func leaking(number func() uint64) *run.System {
	return &run.System{MinChaos: 30 * ms, Chaos: 30 * ms, Build: func(s *run.Setup) {
		for range 3 {
			s.World.AddServer(func() sim.Node { return leaky{number} })
		}
	}}
}

// leak is a way for the world outside to get into a run.
type leak struct {
	number  func() uint64
	noticed string // what the message has to say; "": the number is the same in all runs of a plan in one process
}

var (
	runsSoFar uint64
	reused    = sync.Pool{New: func() any { return new(uint64) }}
)

// firstOf is the order of a few keys, as a number.
func firstOf(all func(yield func(key, value any) bool)) (n uint64) {
	for key := range all {
		n = 31*n + uint64(key.(int))
	}
	return n
}

func leaks(t *testing.T) map[string]leak {
	const varying, left = "likely cause: ", "state that earlier runs left behind"
	var (
		shared []int
		kept   []*[64]byte
	)
	captured := uint64(0)
	file := filepath.Join(t.TempDir(), "log")
	return map[string]leak{
		"map order": {func() uint64 {
			return firstOf(func(yield func(k, v any) bool) {
				for k := range map[int]bool{1: true, 2: true, 3: true, 4: true, 5: true, 6: true} {
					if !yield(k, nil) {
						return
					}
				}
			})
		}, varying},
		"sync.Map range": {func() uint64 {
			var m sync.Map
			for i := range 6 {
				m.Store(i, true)
			}
			return firstOf(m.Range)
		}, varying},
		"wall clock":     {nextWallClock, varying},
		"global counter": {func() uint64 { runsSoFar++; return runsSoFar / 50 }, varying},
		"goroutines": {func() uint64 {
			order := make(chan uint64, 64)
			for i := range cap(order) {
				go func() { runtime.Gosched(); order <- uint64(i) }()
			}
			n := uint64(0)
			for range cap(order) {
				n = 31*n + <-order
			}
			return n
		}, varying},
		"address": {func() uint64 {
			kept = append(kept, new([64]byte)) // else the next one may take its place
			return uint64(uintptr(unsafe.Pointer(kept[len(kept)-1]))) / 64
		}, varying},
		"pool":        {func() uint64 { n := reused.Get().(*uint64); defer reused.Put(n); *n++; return *n }, varying},
		"global rand": {mathrand.Uint64, varying},
		"select": {func() (n uint64) {
			a, b := make(chan int, 1), make(chan int, 1)
			a <- 1
			b <- 1
			select {
			case <-a:
				return 1
			case <-b:
				return 2
			}
		}, varying},
		"time.After": {func() uint64 {
			began := time.Now()
			<-time.After(time.Microsecond)
			return uint64(time.Since(began))
		}, varying},
		"maphash": {func() uint64 { return maphash.String(maphash.MakeSeed(), "key") }, varying},
		"uuid": {func() uint64 {
			var id [8]byte
			_, _ = io.ReadFull(rand.Reader, id[:])
			return binary.LittleEndian.Uint64(id[:])
		}, ""},
		"memory in use":    {func() uint64 { var m runtime.MemStats; runtime.ReadMemStats(&m); return m.Mallocs }, varying},
		"shared slice":     {func() uint64 { shared = append(shared, 1); return uint64(len(shared)) }, varying},
		"closure":          {func() uint64 { captured = min(captured+1, 100); return captured }, left},
		"file that grows":  {func() uint64 { return grow(t, file) }, varying},
		"environment":      {func() uint64 { return uint64(len(os.Getenv("PATH"))) }, ""},
		"process id":       {func() uint64 { return uint64(os.Getpid()) }, ""},
		"file that stays":  {func() uint64 { return sizeOf("leaks_test.go") }, ""},
		"processors":       {func() uint64 { return uint64(runtime.NumCPU()) }, ""},
		"no leak whatever": {func() uint64 { return 7 }, ""},
	}
}

// nextWallClock returns the next value of the wall clock. On Windows, several runs fit between two of its ticks.
func nextWallClock() uint64 {
	before := time.Now().UnixNano()
	for {
		if now := time.Now().UnixNano(); now != before {
			return uint64(now)
		}
	}
}

func grow(t *testing.T, file string) uint64 {
	f, err := os.OpenFile(file, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		t.Error(err)
		return 0
	}
	defer f.Close()
	_, _ = f.Write([]byte{1})
	return sizeOf(file)
}

func sizeOf(file string) uint64 {
	info, err := os.Stat(file)
	if err != nil {
		return 0
	}
	return uint64(info.Size())
}

// Whatever varies within a process is noticed when three seeds run again, and the first record that
// differs is named with its node.
func TestLeaks(t *testing.T) {
	for name, x := range leaks(t) {
		s := leaking(x.number)
		of := func(seed uint64) faults.Plan {
			return faults.Plan{Version: faults.Version, Seed: seed, Faults: []faults.Entry{}}
		}
		var first []*run.Result
		for seed := range uint64(3) {
			first = append(first, mustRun(t, s, of(seed), run.Options{}))
		}
		got := ""
		for seed := 2; seed >= 0 && got == ""; seed-- {
			again := func(opt run.Options) (*run.Result, error) { return s.Run(of(uint64(seed)), opt) }
			unsteady, err := run.Retrace(first[seed], again, seed == 0)
			if err != nil {
				t.Fatal(err)
			}
			if unsteady != nil {
				got = unsteady.String()
			}
		}
		if (got == "") != (x.noticed == "") || !strings.Contains(got, x.noticed) || got != "" && !strings.Contains(got, " send n") && !strings.Contains(got, "only in payloads") {
			t.Errorf("%s: got %q, want %q", name, got, x.noticed)
		}
	}
}
