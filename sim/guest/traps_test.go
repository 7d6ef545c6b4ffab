//go:build linux && (amd64 || arm64)

package guest_test

import (
	"context"
	crand "crypto/rand"
	"fmt"
	"hash/maphash"
	"iter"
	"math/rand"
	randv2 "math/rand/v2"
	"os"
	"os/exec"
	"os/signal"
	"regexp"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
	"unique"
	_ "unsafe" // for go:linkname
	"weak"

	"golang.org/x/sys/unix"

	"distsim/sim"
)

// A trap is a way in which a Go program can take another course in two runs. It prints what it sees.
type trap struct {
	name   string
	main   func()
	seeded bool   // another seed prints something else
	want   string // a regular expression for all of its output; "": anything
}

var traps = []trap{
	{"goroutine order", goroutineOrder, true, ""},
	{"select", selectCases, true, `[ab]{40}`},
	{"math/rand", func() { fmt.Println(rand.Int(), randv2.Int()) }, true, ""},
	{"math/rand in init", func() { fmt.Println(drawnInInit) }, true, ""},
	{"crypto/rand", func() { fmt.Println(crand.Text()) }, true, ""},
	{"maphash", func() { fmt.Println(maphash.String(maphash.MakeSeed(), "x")) }, true, ""},
	{"temporary names", func() { f, _ := os.CreateTemp("", "x"); fmt.Println(f.Name()) }, true, `/tmp/x\d+`},
	{"linked randomness", func() { litter(200); fmt.Println(cheaprand(), fastrand()) }, true, ""},
	{"map", stringMap, true, ""},
	{"map with pointer keys", pointerMaps, true, ""},
	{"sync.Map", syncMap, false, `0 1 2 3 .* 98 99 `},
	{"sync.Pool", pool, false, `1`},
	{"finalizers and cleanups", finalizers, false, `0`},
	{"weak pointers", weakPointers, false, `true true`},
	{"starving mutex", starvingMutex, true, ""},
	{"linked clock", linkedClock, false, `1s`},
	{"clock in assembly", clockInAssembly, false, `true`},
	{"distinct instants", func() { fmt.Println(time.Now().Before(time.Now())) }, false, `true`},
	{"polling loops", pollingLoops, false, `\d+ms`},
	{"timers", timers, false, `true 21ms 7ms 28ms false 35ms`},
	{"synctest", bubble, false, `1h0m0s 0s\nPASS`},
	{"machine", machine, false, `c1 100 0 4 4 0 1`},
	{"child process", childProcess, false, `distsim: starting a process \(called by distsim/sim/guest\) is not supported.*\n.*function not implemented`},
	{"moving stack", movingStack, false, `ok`},
	{"goroutine numbers", goroutineNumbers, false, `goroutine \d+`},
}

func init() {
	for _, trap := range traps {
		programs[trap.name] = trap.main
	}
	programs["address"] = func() { fmt.Printf("%p\n", scattered()[99]) }
	programs["abandoned timers"] = abandonedTimers
	programs["globals"] = func() { boots++; once.Do(func() { fmt.Print("first ") }); fmt.Println(boots); time.Sleep(time.Hour) }
}

func TestTrapsRepeatWhateverTheCollectorDoes(t *testing.T) {
	for _, trap := range traps {
		t.Run(trap.name, func(t *testing.T) {
			a, b := runAlone(t, 1, withEnv(named, "GOGC=10"), trap.name), runAlone(t, 1, withEnv(named, "GOGC=400"), trap.name)
			got := output(t, a)
			if again := output(t, b); got != again || a.Hash() != b.Hash() {
				t.Errorf("two runs differ: hashes %x and %x, output\n%.300s\n%.300s", a.Hash(), b.Hash(), got, again)
			}
			if got == "" || trap.want != "" && !regexp.MustCompile("^"+trap.want+"$").MatchString(got) {
				t.Errorf("output %.300q, want %s", got, trap.want)
			}
			if trap.seeded && output(t, runAlone(t, 2, named, trap.name)) == got {
				t.Errorf("seeds 1 and 2 both print %.300s", got)
			}
		})
	}
}

// The traps rely on GOGC moving objects, so the second half is their control.
func TestAddressesRepeatWithTheSameEnvironment(t *testing.T) {
	address := func(gogc string) string { return output(t, runAlone(t, 1, withEnv(named, gogc), "address")) }
	first := address("GOGC=10")
	if again := address("GOGC=10"); again != first {
		t.Errorf("the addresses of two runs are %s and %s", first, again)
	}
	if address("GOGC=400") == first {
		t.Errorf("the address is %s whatever GOGC is", first)
	}
}

func TestAbandonedTimersCauseNoStep(t *testing.T) {
	if steps := count(runAlone(t, 1, named, "abandoned timers"), sim.KindTimer); steps != 1 {
		t.Errorf("%d timer steps, want only that of the sleep", steps)
	}
}

func TestEachIncarnationHasItsOwnGlobals(t *testing.T) {
	w := start(t, 1)
	n1, _ := w.AddServer(named.Node("globals")), w.AddServer(named.Node("globals"))
	w.RunUntil(sim.Time(time.Second))
	w.Crash(n1, sim.LoseAll)
	w.Restart(n1)
	w.RunUntil(sim.Time(2 * time.Second))
	if got, want := output(t, w), "first 1\nfirst 1\nfirst 1"; got != want {
		t.Errorf("output %q, want %q", got, want)
	}
}

var (
	drawnInInit = randv2.Int()
	garbage     any
	boots       int
	once        sync.Once
)

//go:linkname nanotime runtime.nanotime
func nanotime() int64

//go:linkname cheaprand runtime.cheaprand
func cheaprand() uint32

//go:linkname fastrand runtime.fastrand
func fastrand() uint32

// litter causes a collection for every 25 under GOGC=10, and none under GOGC=400.
func litter(n int) {
	for range n {
		garbage = make([]byte, 16<<10)
	}
}

type cell struct{ n, _ int }

// scattered returns objects whose addresses depend on when the collector has run.
func scattered() (all []*cell) {
	for i := range 100 {
		litter(2)
		for range 10 {
			garbage = &cell{}
		}
		all = append(all, &cell{n: i})
	}
	return all
}

func goroutineOrder() {
	var wg sync.WaitGroup
	for i := range 4 {
		wg.Go(func() {
			for range 4 {
				litter(10)
				fmt.Print(i)
				runtime.Gosched()
			}
		})
	}
	wg.Wait()
}

func selectCases() {
	ready := make(chan int)
	close(ready)
	for range 40 {
		litter(4)
		select {
		case <-ready:
			fmt.Print("a")
		case <-ready:
			fmt.Print("b")
		}
	}
}

func stringMap() {
	m := map[string]bool{}
	for i := range 500 {
		m[fmt.Sprint(i)] = true
	}
	litter(100)
	for k := range m {
		fmt.Print(k)
	}
}

func pointerMaps() {
	type pair struct {
		a, b *cell
	}
	pointers, interfaces, structs := map[*cell]bool{}, map[any]bool{}, map[pair]bool{}
	for _, c := range scattered() {
		pointers[c], interfaces[c], structs[pair{c, c}] = true, true, true
	}
	for c := range pointers {
		fmt.Print(c.n)
	}
	for c := range interfaces {
		fmt.Print(c.(*cell).n)
	}
	for p := range structs {
		delete(structs, p)
		fmt.Print(p.a.n)
	}
}

func syncMap() {
	var m sync.Map
	for _, c := range scattered() {
		m.Store(c, true)
	}
	for c := range m.Range {
		fmt.Print(c.(*cell).n, " ")
	}
}

func pool() {
	made := 0
	p := sync.Pool{New: func() any { made++; return new(cell) }}
	for range 3 {
		p.Put(p.Get())
		runtime.GC()
		runtime.GC()
	}
	fmt.Println(made)
}

func finalizers() {
	var ran atomic.Int32
	for range 10 {
		runtime.SetFinalizer(new(cell), func(*cell) { ran.Add(1) })
		runtime.AddCleanup(new(cell), func(int) { ran.Add(1) }, 0)
	}
	runtime.GC()
	time.Sleep(time.Second)
	fmt.Println(ran.Load())
}

func weakPointers() {
	w, handle := weak.Make(new(cell)), unique.Make("x")
	runtime.GC()
	runtime.GC()
	fmt.Println(w.Value() != nil, handle == unique.Make("x"))
}

// starvingMutex waits for more than a millisecond, after which a mutex is handed over in order.
func starvingMutex() {
	var mu sync.Mutex
	var wg sync.WaitGroup
	for i := range 5 {
		wg.Go(func() {
			for range 8 {
				mu.Lock()
				fmt.Print(i)
				litter(3)
				time.Sleep(3 * time.Millisecond)
				mu.Unlock()
			}
		})
	}
	wg.Wait()
}

func linkedClock() {
	began := nanotime()
	time.Sleep(time.Second)
	fmt.Println(time.Duration(nanotime() - began).Round(time.Microsecond))
}

func clockInAssembly() {
	var tv unix.Timeval
	err := unix.Gettimeofday(&tv)
	fmt.Println(err == nil && tv.Sec == time.Now().Unix())
}

func pollingLoops() {
	began := time.Now()
	var done atomic.Bool
	var mu sync.Mutex
	for _, turn := range []func(){runtime.Gosched, func() { garbage = time.Now() }, func() { mu.Lock(); defer mu.Unlock() }} {
		done.Store(false)
		time.AfterFunc(time.Millisecond, func() { done.Store(true) })
		for !done.Load() {
			turn()
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Millisecond)
	defer cancel()
	for !closed(ctx.Done()) {
	}
	fmt.Println(time.Since(began).Round(time.Millisecond))
}

func closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

func timers() {
	began := time.Now()
	at := func(t time.Time) time.Duration { return t.Sub(began).Round(time.Millisecond) }
	timer, ticker := time.NewTimer(time.Millisecond), time.NewTicker(7*time.Millisecond)
	time.Sleep(20 * time.Millisecond)
	fmt.Print(timer.Reset(time.Millisecond), at(<-timer.C), at(<-ticker.C), at(<-ticker.C), timer.Stop())
	next, stop := iter.Pull(func(yield func(time.Time) bool) { yield(<-ticker.C) })
	defer stop()
	tick, _ := next()
	fmt.Println("", at(tick))
}

func abandonedTimers() {
	ready := make(chan int, 1)
	for i := range 100 {
		go func() { ready <- i }()
		select {
		case <-ready:
		case <-time.After(time.Duration(i+1) * time.Second):
		}
		time.AfterFunc(time.Duration(i+1)*time.Second, func() {}).Stop()
	}
	time.Sleep(10 * time.Minute)
}

func bubble() {
	testing.Main(regexp.MatchString, []testing.InternalTest{{Name: "Test", F: func(t *testing.T) {
		var inside time.Duration
		began := time.Now()
		synctest.Test(t, func(*testing.T) {
			began := time.Now()
			go time.Sleep(time.Minute)
			synctest.Wait()
			time.Sleep(time.Hour)
			inside = time.Since(began)
		})
		fmt.Println(inside, time.Since(began).Round(time.Millisecond))
	}}}, nil, nil)
}

func machine() {
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	goroutines := runtime.NumGoroutine() - 1 // of os/signal
	runtime.LockOSThread()
	litter(100)
	time.Sleep(time.Millisecond)
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	host, _ := os.Hostname()
	fmt.Println(host, os.Getpid(), os.Getuid(), runtime.NumCPU(), runtime.GOMAXPROCS(0), m.NumGC, goroutines)
}

func childProcess() { fmt.Println(exec.Command("/bin/true").Run()) }

// movingStack passes buffers on the stack at many depths, so that it grows inside some system call.
func movingStack() {
	var descend func(depth int)
	descend = func(depth int) {
		var u syscall.Utsname
		if depth > 0 {
			descend(depth - 1)
		} else if err := syscall.Uname(&u); err != nil || u.Sysname[0] != 'L' {
			panic("the result went to the old stack")
		}
	}
	for depth := range 100 {
		var wg sync.WaitGroup
		wg.Go(func() { pad(depth, func() { descend(depth % 7) }) })
		wg.Wait()
	}
	fmt.Println("ok")
}

//go:noinline
func pad(frames int, then func()) {
	if frames == 0 {
		then()
		return
	}
	pad(frames-1, then)
}

func goroutineNumbers() {
	litter(100)
	var wg sync.WaitGroup
	wg.Go(func() {
		stack := make([]byte, 64)
		fmt.Printf("%s\n", regexp.MustCompile(`goroutine \d+`).Find(stack[:runtime.Stack(stack, false)]))
	})
	wg.Wait()
}
