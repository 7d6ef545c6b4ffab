package simtest

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/kernel/hosted"
	"distsim/internal/run"
	"distsim/sim"
)

// standIn is a guest without a process. It costs a second, and makes a system call that is not supported.
type standIn struct{ digest string }

func (g standIn) Program() guests.Program { return guests.Program{Digest: g.digest} }
func (standIn) Host(k hosted.Kernel)      { k.Account().Work += work(time.Second) }

func (standIn) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) { env.Reached("unsupported: ptrace") }

func withGuest(digest string) func(*sim.World) {
	return func(w *sim.World) {
		w.AddServer(guests.Mark(func() sim.Node { return standIn{digest} }))
		w.AddClient(sim.Go(func(*sim.Proc) {}))
	}
}

// seedsRun counts the runs of each seed of a test with a guest.
func seedsRun(t *testing.T, cfg Config) map[string]int {
	runs := map[string]int{}
	t.Run("run", func(t *testing.T) {
		Run(t, cfg, func(t *testing.T, w *sim.World) {
			runs[t.Name()[strings.LastIndexByte(t.Name(), '/')+1:]]++
			withGuest("a")(w)
		})
	})
	return runs
}

func TestSeedsOfGuests(t *testing.T) {
	for _, c := range []struct{ seeds, repeat, want, again int }{{0, 0, 40, 2}, {60, 0, 60, 2}, {60, 3, 60, 3}, {2, 0, 2, 2}, {1, 0, 1, 1}} {
		cfg := Standard()
		cfg.Seeds, cfg.Repeat, cfg.Faults = c.seeds, c.repeat, faults.Model{}
		if runs := seedsRun(t, cfg); len(runs)-1 != c.want || runs["again"] != c.again {
			t.Errorf("Seeds %d: %d seeds ran and %d were repeated, want %d and %d", c.seeds, len(runs)-1, runs["again"], c.want, c.again)
		}
	}
}

func TestGuestsGetTheTimesOfALAN(t *testing.T) {
	const want = "[{latency 300µs} {timeout 1s} {fault_phase 7s} {recovery_phase 1m10s} {long_fault 1m0s}]"
	cfg := Config{Adapt: true}
	o := Try(cfg, 1, withGuest("a"))
	if got := fmt.Sprint(o.Plan.Params); got != want {
		t.Errorf("the parameters are %s, want %s", got, want)
	}
	if again, err := Replay(cfg, o.Plan, withGuest("a")); err != nil || fmt.Sprint(again.Plan.Params) != want {
		t.Errorf("a replay has the error %v, or other parameters", err)
	}
}

func TestAnotherGuestIsAnotherBuild(t *testing.T) {
	expect := Try(Config{}, 1, withGuest("a")).Result.Recorded().Expect
	expect.Hash = "0123456789abcdef"
	for digest, want := range map[string]string{"a": "the same build recorded", "b": "another build recorded"} {
		if _, text := Try(Config{}, 1, withGuest(digest)).compare(expect); !strings.Contains(text, want) {
			t.Errorf("guest %s: got %q, want %q", digest, text, want)
		}
	}
}

func TestSummaryListsUnsupportedCalls(t *testing.T) {
	var s sightings
	s.enter(Try(Config{}, 1, withGuest("a")))
	contains(t, fmt.Sprint(s.Coverage.Raised()), "not simulated, and failed: ptrace")
}

func TestUnsupportedGuestSkipsTheTest(t *testing.T) {
	var test *testing.T
	builds := 0
	t.Run("run", func(t *testing.T) {
		test = t
		Run(t, Config{}, func(*testing.T, *sim.World) {
			builds++
			panic(guests.SetupError{Err: fmt.Errorf("guests need Linux: %w", errors.ErrUnsupported)})
		})
	})
	if !test.Skipped() || builds != 1 {
		t.Errorf("skipped: %t after %d builds, want true after 1", test.Skipped(), builds)
	}
}

func TestGuestThatDoesNotCompileHasNoStack(t *testing.T) {
	const text = "main.go:3: undefined: x"
	_, err := Replay(Config{}, faults.Plan{Version: faults.Version, Seed: 1}, func(*sim.World) { panic(guests.SetupError{Err: errors.New(text)}) })
	if err == nil || err.Error() != text {
		t.Errorf("got the error %v, want %s", err, text)
	}
}

// stopper is a guest that fails as it boots.
type stopper struct{ standIn }

func (stopper) Step(*sim.Env, sim.NodeID, sim.Message) { panic("stop") }

func TestTheBuildDoesNotDependOnTheNodesThatCameToExist(t *testing.T) {
	marked := func(n sim.Node) func() sim.Node { return guests.Mark(func() sim.Node { return n }) }
	result := func(audit string, build func(*sim.World)) *run.Result {
		return Try(Config{Audit: marked(standIn{audit})}, 1, build).Result
	}
	audited := result("audit", withGuest("a"))
	early := result("audit", func(w *sim.World) {
		withGuest("a")(w)
		w.AddServer(marked(stopper{standIn{"a"}}))
	})
	if audited.Auditor == 0 || early.Auditor != 0 || early.Build != audited.Build {
		t.Errorf("a run with the auditor %v has the build %s, and one with %v has %s", audited.Auditor, audited.Build, early.Auditor, early.Build)
	}
	if result("another audit", withGuest("a")).Build == audited.Build {
		t.Error("the build does not cover the program of the audit")
	}
	late := func(digest string) *run.Result {
		return result("audit", func(w *sim.World) {
			withGuest("a")(w)
			w.AddServer(func() sim.Node { return standIn{digest} })
		})
	}
	if b := late("b"); b.Build != audited.Build || !strings.Contains(late("c").ChangedFiles(b.Recorded().Expect), "the program ") {
		t.Errorf("a guest that is known only once it boots has changed the build, or is not among the files: %v", b.Files)
	}
}

// renamer is a guest that syncs a file, and may have renamed one without StrictDirs.
type renamer struct{ lax bool }

func (renamer) Program() guests.Program { return guests.Program{Digest: "a"} }
func (r renamer) Host(k hosted.Kernel)  { k.Machine().LaxDirs = r.lax }

func (renamer) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	env.File("log").Append([]byte("x"))
	env.File("log").Sync()
}

func TestPassNamesStrictDirs(t *testing.T) {
	for _, c := range []struct {
		cfg       Config
		lax, want bool
	}{{Standard(), true, true}, {Standard(), false, false}, {Standard().Without("crash"), true, false}} {
		cfg := c.cfg.complete()
		build := func(w *sim.World) { w.AddNamedServer("db", guests.Mark(func() sim.Node { return renamer{c.lax} })) }
		if _, err := cfg.trial(faults.Plan{}, build, run.Options{}); err != nil {
			t.Fatal(err)
		}
		got := strings.Join(cfg.untested(build), "\n")
		if strings.Contains(got, "db creates or renames files; set StrictDirs") != c.want {
			t.Errorf("got %q; want a line about StrictDirs: %v", got, c.want)
		}
	}
}
