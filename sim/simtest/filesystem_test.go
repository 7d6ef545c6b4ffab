package simtest_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/simtest"
)

// fileWriter writes at its first boot, and notes what later boots find in its file.
type fileWriter struct {
	write func(*sim.Env, sim.File)
	found map[string]bool
}

func (s fileWriter) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	if f := env.File("data/log"); env.Incarnation() == 1 {
		s.write(env, f)
	} else {
		s.found[string(f.Bytes())] = true
	}
}

func saveA(env *sim.Env, f sim.File) {
	f.Append([]byte("a"))
	f.Sync()
	env.SyncDir()
}

func TestWhatACrashLeavesOfAHandlersFile(t *testing.T) {
	appends := func(env *sim.Env, f sim.File) {
		saveA(env, f)
		f.Append([]byte("b"))
		f.Append(nil)
		f.WriteAt(9, nil)
	}
	noSyncDir := func(_ *sim.Env, f sim.File) {
		f.Append([]byte("a"))
		f.Sync()
	}
	replaces := func(env *sim.Env, f sim.File) {
		saveA(env, f)
		env.File("new").Append([]byte("b"))
		env.Rename("new", "data/log")
		env.SyncDir()
	}
	before, since := semantics.HandlerFileSystems.Before(), semantics.HandlerFileSystems.Since()
	for i, c := range []struct {
		write     func(*sim.Env, sim.File)
		systems   []string
		semantics int
		after     time.Duration
		want      string
	}{
		{appends, nil, since, time.Second, `["a" "ab"]`},
		{appends, []string{"ext4", "xfs"}, since, time.Second, `["a" "ab"]`},
		{appends, []string{"ext4"}, before, time.Second, `["a" "ab"]`},
		{appends, []string{"ext4"}, since, time.Second, `["a" "a\x00" "ab"]`},
		{appends, []string{"ext4"}, since, time.Minute, `["ab"]`},
		{appends, []string{"xfs"}, since, time.Second, `["a" "ab"]`},
		{noSyncDir, []string{"ext4"}, since, time.Second, `["a"]`},
		{noSyncDir, []string{"posix"}, since, time.Second, `["" "a"]`},
		{replaces, []string{"ext4"}, since, time.Second, `["b"]`},
		{replaces, []string{"xfs"}, since, time.Second, `["" "b"]`},
	} {
		server := fileWriter{c.write, map[string]bool{}}
		system := run.System{FileSystems: c.systems, AnyNode: true, MinChaos: 2 * c.after, Chaos: 2 * c.after, Quiet: time.Second, Build: func(s *run.Setup) {
			s.World.AddServer(func() sim.Node { return server })
		}}
		crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.KeepSectors}, At: sim.Time(c.after), For: time.Millisecond}
		for seed := range uint64(40) {
			plan := faults.Plan{Version: faults.Version, Seed: seed, Semantics: c.semantics, Faults: []faults.Entry{crash}}
			if _, err := system.Run(plan, run.Options{}); err != nil {
				t.Fatal(err)
			}
		}
		if got := fmt.Sprintf("%q", slices.Sorted(maps.Keys(server.found))); got != c.want {
			t.Errorf("case %d, on %v: got %s, want %s", i, c.systems, got, c.want)
		}
	}
}

// byteLog appends a byte for each request, and trusts the size of its file.
type byteLog struct{}

func (byteLog) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	f := env.File("log")
	if slices.Contains(f.Bytes(), 0) {
		panic("the log has a zero")
	}
	if m == "take" {
		saveA(env, f)
		env.Reply(env.ReplyTo(), f.Size())
	}
}

func TestStandardFindsTheZerosOfAHandlersAppend(t *testing.T) {
	build := func(w *sim.World) {
		w.AddServer(func() sim.Node { return byteLog{} })
		w.AddClient(sim.Go(takeNumbers))
	}
	for system, want := range map[string]bool{"ext4": true, "xfs": false} {
		cfg, found := simtest.Standard(), false
		cfg.FileSystem = system
		for seed := uint64(1); seed <= 300 && !found; seed++ {
			o := simtest.Try(cfg, seed, build)
			found = len(o.Findings) > 0
			if p := o.Result.Plan; p.FileSystem != system || p.Semantics != faults.Semantics {
				t.Fatalf("the plan has the file system %q and semantics %d", p.FileSystem, p.Semantics)
			}
		}
		if found != want {
			t.Errorf("%s: a seed fails: %t, want %t", system, found, want)
		}
	}
}

// shuffler changes files at random, syncs them, and remembers their content.
type shuffler struct{ files map[string]string }

func (s *shuffler) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	names := []string{"a", "b/c", ".."}
	for range 6 {
		name, other := names[env.Intn("name", 3)], names[env.Intn("name", 3)]
		switch f := env.File(name); env.Intn("change", 7) {
		case 0:
			env.Rename(name, other)
		case 1:
			env.Remove(name)
		case 2:
			f.Truncate(env.Intn("size", 900))
		case 3:
			f.Sync()
		default:
			f.WriteAt(env.Intn("size", 900), slices.Repeat([]byte(other), env.Intn("size", 300)))
		}
	}
	clear(s.files)
	for _, name := range env.Files() {
		env.File(name).Sync()
		s.files[name] = string(env.File(name).Bytes())
	}
	env.SyncDir()
	if m == "take" {
		env.Reply(env.ReplyTo(), 1)
	}
}

func TestWhatAHandlerHasSyncedIsOnItsFileSystem(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Audit = sim.Go(takeNumbers)
	cfg.Check = func(w *sim.World) error {
		n1, durable := sim.Server(1), map[string]string{}
		for _, name := range w.DurableFiles(n1) {
			durable[name] = string(w.Durable(n1, name))
		}
		if read := w.Node(n1).(*shuffler).files; !maps.Equal(durable, read) {
			return fmt.Errorf("the disk has %q, but the handler has read %q", durable, read)
		}
		return nil
	}
	for seed := range uint64(150) {
		cfg.FileSystem = []string{"ext4", "xfs", "posix"}[seed%3]
		o := simtest.Try(cfg, seed, func(w *sim.World) {
			w.AddServer(func() sim.Node { return &shuffler{map[string]string{}} })
			w.AddClient(sim.Go(takeNumbers))
		})
		if o.Failed() {
			t.Fatalf("seed %d on %s: %v", seed, cfg.FileSystem, o.Findings)
		}
	}
}
