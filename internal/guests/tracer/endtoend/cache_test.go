//go:build linux && amd64

package tracer_test

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/guests"
	"distsim/internal/guests/bootcache"
	"distsim/internal/plan/settings"
	simrun "distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
)

// useCache gives the test an empty one.
func useCache(t *testing.T) *bootcache.Cache {
	bootcache.Override = &bootcache.Cache{Dir: t.TempDir(), Limit: bootcache.DefaultLimit, Eager: true, Strict: true}
	t.Cleanup(func() { bootcache.Override = nil })
	return bootcache.Override
}

func cachedFiles(c *bootcache.Cache, suffix string) []string {
	files, _ := filepath.Glob(c.Dir + "/*/*" + suffix) // the pattern is valid
	return files
}

// A cachedRun has one server, which is killed after 2 s and after 4 s.
type cachedRun struct {
	node      func() sim.Node
	seed      uint64
	sharing   settings.Settings
	semantics int    // 0: the current ones
	probe     func() // is called after a second
}

func (c cachedRun) run(t *testing.T) (r *simrun.Result, logs []string) {
	t.Helper()
	const length = 6 * time.Second
	system := simrun.System{Chaos: length, Settings: c.sharing, Build: func(s *simrun.Setup) {
		s.World.AddServer(c.node)
		s.World.AddClient(func() sim.Node { return sim.NewProc(func(p *sim.Proc) { p.Sleep(length) }) })
		if c.probe != nil {
			s.World.At(sim.Time(time.Second), func(*sim.World) { c.probe() })
		}
	}}
	plan := faults.Plan{Version: faults.Version, Seed: max(c.seed, 1), Semantics: cmp.Or(c.semantics, faults.Semantics), Start: sim.Time(time.Second / 2)}
	for _, at := range []time.Duration{2 * time.Second, 4 * time.Second} {
		plan.Faults = append(plan.Faults, faults.Entry{At: sim.Time(at), For: time.Second, Fault: kill})
	}
	r, err := system.Run(plan, simrun.Options{Records: true})
	must(t, err)
	for _, x := range r.Trace.Records() {
		if x.Kind == sim.KindLog {
			logs = append(logs, x.Text)
		}
	}
	return r, logs
}

var cached = settings.Settings{Cached: true}

func supervised(p guest.Program, args ...string) func() sim.Node {
	p.Restart = time.Hour
	return p.Node(args...)
}

func shell(t *testing.T, script string) func() sim.Node {
	return supervised(guest.Native(t, "sh"), "-c", script)
}

// With a snapshot at every step, the loss of a tape has the processes restored at its beginning.
func TestSweepARunIsTheSameWhereverItIsRestored(t *testing.T) {
	nodes := map[string]func() sim.Node{
		"processes": shell(t, `trap 'echo caught' USR1; (sleep 0.1; kill -USR1 $$) & seq 3 | while read n; do sleep 0.1; date +$n%N; done; wait`),
	}
	for _, args := range []string{"threads", "spin", "poll_ids", "await_signal", "left_first", "count_boots 3", "count_in_shared", "spool", "saved_state"} {
		nodes[args] = supervised(probe(t), strings.Fields(args)...)
	}
	for name, node := range nodes {
		t.Run(name, func(t *testing.T) {
			cache, random := useCache(t), rand.New(rand.NewPCG(1, 1))
			want, wantLogs := cachedRun{node: node}.run(t)
			for round := range testlevel.Pick(t, 5, 5, 40) {
				if got, logs := (cachedRun{node: node, sharing: cached}).run(t); got.Hash != want.Hash || !slices.Equal(logs, wantLogs) {
					t.Fatalf("round %d prints %q, and a run without the cache %q", round, logs, wantLogs)
				}
				tapes := cachedFiles(cache, ".tape")
				if len(tapes) == 0 || len(cachedFiles(cache, ".snapshot")) == 0 {
					t.Fatal("the cache has no tape, or no snapshot")
				}
				for range 1 + len(tapes)/4 {
					_ = os.Remove(tapes[random.IntN(len(tapes))]) // it may have been
				}
			}
		})
	}
}

// No catching up can hide here what a snapshot lacks.
func TestASnapshotHasWhatTheTracerDoesNotSee(t *testing.T) {
	cache, node := useCache(t), supervised(probe(t), "saved_state")
	const want = "vectors 1, hidden 7, wiped 0, on its stack 1, protected 1"
	for round := range 2 {
		_, logs := cachedRun{node: node, sharing: cached}.run(t)
		if len(logs) != 3 || logs[0] != want {
			t.Fatalf("round %d prints %q, want %q", round, logs, want)
		}
		folders, _ := filepath.Glob(cache.Dir + "/*")
		for _, folder := range folders {
			tapes, _ := filepath.Glob(folder + "/*.tape")
			slices.SortFunc(tapes, func(a, b string) int { return size(t, b) - size(t, a) })
			for _, tape := range tapes[1:] { // the largest loads the program
				must(t, os.Remove(tape))
			}
		}
	}
}

// The second run restores the snapshot of the first step, and then compares the signal's frame with that on a tape.
func TestARestoredProgramGetsTheSameSignalFrame(t *testing.T) {
	for signal, want := range map[syscall.Signal]string{syscall.SIGUSR1: "trap 0 at 0", syscall.SIGSEGV: "trap 0 at 0", syscall.SIGILL: "trap 6 at 0"} {
		t.Run(signal.String(), func(t *testing.T) {
			cache := useCache(t)
			c := cachedRun{node: supervised(probe(t), "signal_after_fault", strconv.Itoa(int(signal))), sharing: cached}
			for round := range 2 {
				if _, logs := c.run(t); len(logs) == 0 || logs[0] != want {
					t.Fatalf("round %d prints %q, want %q", round, logs, want)
				}
				for _, file := range cachedFiles(cache, "") {
					isTape := strings.HasSuffix(file, ".tape")
					if isTape && contains(t, file, "later: 1\n") || !isTape && contains(t, file, want) {
						must(t, os.Remove(file))
					}
				}
			}
		})
	}
}

func size(t *testing.T, file string) int {
	info, err := os.Stat(file)
	must(t, err)
	return int(info.Size())
}

func TestARepeatedRunHasNoRealProcess(t *testing.T) {
	useCache(t)
	discards := bootcache.CountDiscards()
	var processes []int
	c := cachedRun{node: supervised(probe(t), "await_sigterm"), sharing: cached}
	c.probe = func() { processes = append(processes, len(descendants(os.Getpid()))-1) }
	c.run(t)
	c.run(t)
	c.sharing.Cached = false
	if c.run(t); !slices.Equal(processes, []int{1, 0, 1}) {
		t.Errorf("the first run, the second and one without the cache have %v processes beside the tracer", processes)
	}
	if discards.Count() != 0 {
		t.Error(discards)
	}
}

func TestDamageToTheCacheChangesNoRun(t *testing.T) {
	node := shell(t, "for n in 1 2 3; do echo line $n; sleep 0.1; done; sleep 9")
	want, _ := cachedRun{node: node}.run(t)
	rewrite := func(file string, change func([]byte) []byte) {
		b, err := os.ReadFile(file)
		must(t, err, os.WriteFile(file, change(b), 0o600))
	}
	flip := func(b []byte) []byte { return slices.Replace(b, len(b)/2, len(b)/2+1, ^b[len(b)/2]) }
	forge := func(file string) { // as if the program had once printed something else
		rewrite(file, func(b []byte) []byte {
			b = bytes.ReplaceAll(b[:len(b)-4], []byte("line 1\n"), []byte("lies 1\n"))
			sum := crc32.Checksum(append([]byte(filepath.Base(file)), b...), crc32.MakeTable(crc32.Castagnoli))
			return binary.LittleEndian.AppendUint32(b, sum)
		})
	}
	for name, c := range map[string]struct{ tape, snapshot func(file string) }{
		"tapes":       {tape: func(file string) { rewrite(file, flip) }},
		"snapshots":   {snapshot: func(file string) { rewrite(file, flip) }},
		"another run": {forge, func(file string) { must(t, os.Remove(file)) }},
	} {
		cache := useCache(t)
		cachedRun{node: node, sharing: cached}.run(t)
		cache.Strict = false
		for _, file := range cachedFiles(cache, "") {
			switch isTape := strings.HasSuffix(file, ".tape"); {
			case isTape && contains(t, file, "line 3\n"): // so that the processes are needed
				must(t, os.Remove(file))
			case isTape && c.tape != nil:
				c.tape(file)
			case !isTape && c.snapshot != nil:
				c.snapshot(file)
			}
		}
		discards := bootcache.CountDiscards()
		if got, logs := (cachedRun{node: node, sharing: cached}).run(t); got.Hash != want.Hash {
			t.Errorf("%s: the run differs, and prints %q", name, logs)
		}
		if discards.Count() == 0 {
			t.Errorf("%s: no discarded entry was counted", name)
		}
	}
	*useCache(t) = bootcache.Cache{Dir: "/dev/full", Limit: bootcache.DefaultLimit, Eager: true}
	if got, logs := (cachedRun{node: node, sharing: cached}).run(t); got.Hash != want.Hash {
		t.Errorf("without a folder the run differs, and prints %q", logs)
	}
}

func contains(t *testing.T, file, text string) bool {
	b, err := os.ReadFile(file)
	must(t, err)
	return bytes.Contains(b, []byte(text))
}

// The tracer does not read the constants of a program, which only its processes map.
func TestAChangedProgramIsNotTakenFromTheCache(t *testing.T) {
	useCache(t)
	code, err := os.ReadFile(compile(t))
	must(t, err)
	program := filepath.Join(t.TempDir(), "probe")
	for _, want := range []string{"waiting", "WAITING"} {
		must(t, os.WriteFile(program, bytes.ReplaceAll(code, []byte("waiting"), []byte(want)), 0o777))
		if _, logs := (cachedRun{node: supervised(guest.Native(t, program), "await_sigterm"), sharing: cached}).run(t); logs[0] != want {
			t.Errorf("it prints %q, want %q", logs, want)
		}
	}
}

func TestSeedsOfOneBootDifferOnceTheyHaveParted(t *testing.T) {
	node := shell(t, "random() { od -An -N8 -tx8 /dev/urandom; }; random; sleep 0.7; touch f; sync f; random; sleep 9")
	version := semantics.IndependentRestarts.Before()
	of := func(boot, seed uint64) []string {
		_, logs := cachedRun{node: node, seed: seed, semantics: version, sharing: settings.Settings{BootSeed: boot}}.run(t)
		if distinct := slices.Compact(slices.Sorted(slices.Values(logs))); len(distinct) != 6 {
			t.Fatalf("three boots print %q, want six different numbers", logs)
		}
		return logs
	}
	first, second, otherBoot := of(1, 1), of(1, 2), of(2, 2)
	for i := range first {
		if shared := i%2 == 0; (first[i] == second[i]) != shared || shared && second[i] == otherBoot[i] {
			t.Errorf("line %d: got %s and %s with one boot seed, and %s with another", i, first[i], second[i], otherBoot[i])
		}
	}
	version = semantics.IndependentRestarts.Since()
	first, second = of(1, 1), of(1, 2)
	for i := range first {
		if (first[i] == second[i]) != (i == 0) {
			t.Errorf("line %d: got %s and %s, want only the first boot to be shared", i, first[i], second[i])
		}
	}
}

func TestAWrongClockFailsNoRun(t *testing.T) {
	const script = "old=$(cat f 2>/dev/null || echo 0); now=$(date +%s); echo $now; sleep 1; sync /etc/hosts; date +%s >f; "
	fast := settings.Settings{BootSeed: 1, FastRestarts: guests.AllNodes}
	_, exact := cachedRun{node: shell(t, script+"sleep 9"), sharing: settings.Settings{BootSeed: 1}}.run(t)
	_, lagged := cachedRun{node: shell(t, script+"sleep 9"), sharing: fast}.run(t)
	if exact[1] == exact[0] || lagged[1] != lagged[0] {
		t.Fatalf("the boots read the times %q, and with fast restarts %q", exact, lagged)
	}
	fragile := guest.Native(t, "sh").Node("-c", strings.ReplaceAll(script, "sleep 1", "test $now -ge $old || exit 1; sleep 1")+"sleep 9")
	if r, logs := (cachedRun{node: fragile, sharing: fast}).run(t); len(r.Findings) > 0 || !slices.Equal(logs, exact) {
		t.Errorf("a program that checks its clock has the findings %v, and prints %q; want none, and %q", r.Findings, logs, exact)
	}
}
