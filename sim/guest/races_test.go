//go:build linux && (amd64 || arm64)

package guest_test

import (
	"encoding/binary"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// racer runs a program with a race that only a stall exposes, or with the argument "fixed" its twin.
var racer = guest.Func(func() {
	map[string]func(fixed bool){"shop": shop, "bank": bank, "counter": counter, "client": counterClient}[os.Args[1]](slices.Contains(os.Args, "fixed"))
})

// rounds runs two functions concurrently, twenty times.
func rounds(before, a, b func()) {
	for range 20 {
		before()
		var wg sync.WaitGroup
		wg.Go(a)
		wg.Go(b)
		wg.Wait()
		time.Sleep(10 * time.Millisecond)
	}
}

// shop checks its stock, and sells in another critical section.
func shop(fixed bool) {
	var mu sync.Mutex
	var stock int
	buy := func() {
		mu.Lock()
		available := stock > 0
		mu.Unlock()
		mu.Lock() // @sell
		defer mu.Unlock()
		if available && (!fixed || stock > 0) {
			if stock--; stock < 0 {
				panic("the last item was sold twice")
			}
		}
	}
	rounds(func() { stock = 1 }, buy, buy)
}

// bank locks two accounts in the order of a transfer.
func bank(fixed bool) {
	var accounts [2]sync.Mutex
	transfer := func(from, to int) {
		if fixed {
			from, to = min(from, to), max(from, to)
		}
		accounts[from].Lock()
		defer accounts[from].Unlock()
		accounts[to].Lock() // @second
		defer accounts[to].Unlock()
	}
	rounds(func() {}, func() { transfer(0, 1) }, func() { transfer(1, 0) })
}

// counter answers each connection with the next number, and then saves that.
func counter(fixed bool) {
	var mu sync.Mutex
	save := func(n []byte) {
		mu.Lock() // @save
		defer mu.Unlock()
		f := orPanic(os.OpenFile("/count", os.O_WRONLY|os.O_CREATE, 0o666)) // @open
		defer f.Close()
		orPanic(f.Write(n)) // @store
		orPanic(0, f.Sync())
	}
	n := make([]byte, 4)
	saved, _ := os.ReadFile("/count") // there is none at first
	copy(n, saved)
	for l := orPanic(net.Listen("tcp", ":7000")); ; {
		c := orPanic(l.Accept())
		binary.BigEndian.PutUint32(n, binary.BigEndian.Uint32(n)+1)
		if fixed {
			save(n)
		}
		c.Write(n)
		c.Close() // @close
		save(n)
	}
}

func counterClient(bool) {
	var last uint32
	for range 40 {
		c, err := net.DialTimeout("tcp", "10.0.0.1:7000", 20*time.Millisecond)
		if err != nil {
			time.Sleep(10 * time.Millisecond)
			continue
		}
		c.SetDeadline(time.Now().Add(50 * time.Millisecond))
		var n [4]byte
		if _, err := io.ReadFull(c, n[:]); err == nil {
			if binary.BigEndian.Uint32(n[:]) <= last {
				panic("a number was handed out twice")
			}
			last = binary.BigEndian.Uint32(n[:])
		}
		c.Close()
	}
}

func orPanic[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

type race struct {
	program, property, line string
	kinds                   []faults.Kind // of the shrunk plan
}

var races = []race{
	{"shop", "panic", "@sell", []faults.Kind{"stall"}},
	{"bank", "deadlock", "@second", []faults.Kind{"stall"}},
	{"counter", "panic", "@save @open @store @close", []faults.Kind{"crash", "stall"}},
}

// system has the faults of simtest.Standard, without some kinds. Its crashes keep all writes, so that they expose
// the counter only between its reply and its write.
func (r race) system(arg string, without ...faults.Kind) *run.System {
	m := simtest.Standard().Without(without...).Faults
	m.Most, m.Delay, m.Window, m.Slow = 100*time.Millisecond, 10*time.Millisecond, 10*time.Millisecond, time.Millisecond
	m.CrashModels = []sim.CrashModel{sim.KeepAll}
	return &run.System{
		World: sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(100*time.Microsecond, time.Millisecond)}},
		Model: m, MinChaos: 300 * time.Millisecond, Chaos: 300 * time.Millisecond, Quiet: 10 * time.Second,
		Build: func(s *run.Setup) {
			s.World.AddServer(racer.Node(r.program, arg))
			if r.program == "counter" {
				s.World.AddClient(racer.Node("client"))
			}
		},
	}
}

// failures runs seeds until it has so many that fail.
func failures(t *testing.T, s *run.System, from, to, most int) (found []*run.Result) {
	t.Helper()
	for seed := from; seed < to && len(found) < most; seed++ {
		if r := runPlan(t, s, faults.Plan{Version: faults.Version, Seed: uint64(seed)}, run.Options{}); len(r.Findings) > 0 {
			found = append(found, r)
		}
	}
	return found
}

func runPlan(t *testing.T, s *run.System, plan faults.Plan, opt run.Options) *run.Result {
	t.Helper()
	r, err := s.Run(plan, opt)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// shrinksToItsLine checks that a failure replays, and reports whether nothing but the race is left of it. Shrinking
// is a local search, so a fault that only shifts the timing may stay.
func (r race) shrinksToItsLine(t *testing.T, s *run.System, failed *run.Result) bool {
	t.Helper()
	if again := runPlan(t, s, failed.Plan, run.Options{}); again.Hash != failed.Hash {
		t.Errorf("the recorded plan gives another run: %#v", failed.Plan)
	}
	small, err := reduce.Reduce(reduce.Subject{Run: s.Run}, failed, r.property, reduce.Options{})
	if err != nil {
		t.Fatalf("%v: %v", failed.Findings, err)
	}
	var kinds []faults.Kind
	var lines []string
	for _, e := range small.Plan.Faults {
		kinds = append(kinds, e.Fault.Kind())
		if f, ok := e.Fault.(faults.Stall); ok {
			lines = append(lines, f.Lines...)
		}
	}
	_, line, _ := strings.Cut(strings.Join(lines, " "), " at distsim/sim/guest/")
	if slices.Sort(kinds); !slices.Equal(kinds, r.kinds) || !slices.Contains(strings.Fields(withMarkedLines(t, "races_test.go", r.line)), line) {
		t.Logf("seed %d shrinks only to %#v", failed.Plan.Seed, small.Plan)
		return false
	}
	var summary strings.Builder
	orPanic(0, runPlan(t, s, small.Plan, run.Options{Records: true}).Stories()[0].WriteText(&summary, 200))
	told := summary.String()
	if want := "A goroutine of n1 stalls at " + line; !strings.Contains(told, want) {
		t.Errorf("the summary lacks %q:\n%s", want, told)
	}
	return true
}

func TestStallsFindRaces(t *testing.T) {
	for _, r := range races {
		t.Run(r.program, func(t *testing.T) {
			s := r.system("broken")
			for from, tries := 1, 0; tries < 4; tries++ {
				found := failures(t, s, from, 400, 1)
				if len(found) == 0 {
					break
				}
				if twin := runPlan(t, r.system("fixed"), found[0].Plan, run.Options{}); len(twin.Findings) > 0 {
					t.Errorf("the fixed twin fails: %v", twin.Findings)
				}
				if r.shrinksToItsLine(t, s, found[0]) {
					return
				}
				from = int(found[0].Plan.Seed) + 1
			}
			t.Errorf("no seed fails and shrinks to %v at %s", r.kinds, r.line)
		})
	}
}

func TestStallsFindRacesSweep(t *testing.T) {
	sweep.Only(t)
	for _, r := range races {
		t.Run(r.program, func(t *testing.T) {
			from, to := sweep.Seeds(t, 1, 150)
			to++ // it is included
			for _, s := range []*run.System{r.system("fixed"), r.system("broken", "stall")} {
				for _, failed := range failures(t, s, from, to, 1) {
					t.Errorf("%v under %#v", failed.Findings, failed.Plan)
				}
			}
			s := r.system("broken")
			tried, shrunk := failures(t, s, 1, 151, 6), 0 // these must fail, so they are not sampled
			for _, failed := range tried {
				if r.shrinksToItsLine(t, s, failed) {
					shrunk++
				}
			}
			t.Logf("%d of %d failures shrink to the line", shrunk, len(tried))
			if shrunk <= len(tried)/2 {
				t.Error("want most failures to shrink to the line")
			}
		})
	}
}
