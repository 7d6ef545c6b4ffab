package simtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/sim"
)

// printing is Standard with 230 seeds. It prints the seed of each run, and fails the one that $BAD names.
func printing() Config {
	cfg := Standard()
	cfg.Seeds, cfg.Repeat, cfg.Accept = 230, -1, ofOneRead
	cfg.Check = func(w *sim.World) error {
		fmt.Println("ran", w.Seed())
		if os.Getenv("BAD") == fmt.Sprint(w.Seed()) {
			return errors.New("a bad seed")
		}
		return nil
	}
	return cfg
}

// ofOneRead are the doubts about that world, which ends before any fault.
var ofOneRead = []string{"no-faults", "no-checker"}

func oneRead(w *sim.World) {
	w.AddServer(durable)
	w.AddClient(sim.Go(func(p *sim.Proc) { p.Invoke(p.NextOp(), "read").OK(0) }))
}

func init() {
	properties["long"] = func(t *testing.T) { Check(t, printing(), oneRead) }
	properties["long, own model"] = func(t *testing.T) { Check(t, Config{Seeds: 230, Accept: ofOneRead}, oneRead) }
	properties["long, with input"] = func(t *testing.T) {
		cfg := printing()
		cfg.Seeds = 1020
		CheckWith(t, cfg, rapid.Just(1), func(w *sim.World, _ int) { oneRead(w) })
	}
	properties["long machine"] = func(t *testing.T) {
		CheckStateMachine(t, printing(), machineOf(durable), func(t *rapid.T, _ *Cluster[ask]) {
			n, size := seeds().Draw(t, "n"), rapid.IntRange(0, 1000).Draw(t, "size")
			fmt.Println("drew", n, size)
			if os.Getenv("BAD") == fmt.Sprint(n) && size >= 5 {
				t.Fatalf("%d is too large", size)
			}
		})
	}
	properties["long and costly"] = func(t *testing.T) {
		cfg := Standard()
		cfg.Faults = faults.Model{}
		Check(t, cfg, withGuest("a"))
	}
}

// defaultChecks is a module whose tests get no number of checks from this one.
func defaultChecks(t *testing.T) module {
	t.Setenv("RAPID_CHECKS", "")
	must(t, os.Unsetenv("RAPID_CHECKS"))
	return newModule(t)
}

func TestCheckSearchesAsLongAsRun(t *testing.T) {
	m := defaultChecks(t)
	for system, want := range map[string]string{
		"long, with input": "020 plans with 102 inputs\n", "long, own model": "in 100 plans\n",
		"long and costly": "in 40 plans (the default budget", // each is counted as a second
	} {
		m.passes(t, system, "RAPID_SEED=1", want)
	}
	m.passes(t, "long", "RAPID_CHECKS=100", "in 100 plans\n")
	for flag, want := range map[string]string{"-rapid.seed=0": "in 230 plans\n", "-rapid.checks=100": "in 100 plans\n", "-test.short": "in 20 plans\n"} {
		m.flags = []string{flag}
		m.passes(t, "long", "", want)
	}
}

func TestBatchesContinueTheSequenceOfASeed(t *testing.T) {
	m, ran := defaultChecks(t), regexp.MustCompile(`(?m)^ran \d+`)
	got := ran.FindAllString(m.passes(t, "long", "RAPID_SEED=7"), -1)
	want := ran.FindAllString(m.passes(t, "long", "RAPID_SEED=7 RAPID_CHECKS=230"), -1)
	if !slices.Equal(got, want) || len(got) < 230 {
		t.Fatalf("the batches %v, and a single call %v", got, want)
	}
	bad := "SIM_SHRINK=0 BAD=" + got[len(got)-1][len("ran "):]
	found := m.fails(t, "long", bad+" RAPID_SEED=7", "[rapid] failed after 229 tests")
	newModule(t).fails(t, "long", bad+" RAPID_SEED="+submatch(t, found, `-rapid.seed=(\d+)`), "[rapid] failed after 0 tests")

	must(t, os.RemoveAll(filepath.Join(m.dir, "testdata", "sim"))) // the fail file is left
	m.fails(t, "long", bad+" RAPID_SEED=8", "[rapid] failed after 0 tests")
}

func TestAFailureOfALaterBatchIsShrunk(t *testing.T) {
	m := defaultChecks(t)
	large := regexp.MustCompile(`drew (\d+) \d{3}`).FindAllStringSubmatch(m.passes(t, "long machine", "RAPID_SEED=1", "in 230 plans\n"), -1)
	env := "RAPID_SEED=1 BAD=" + large[len(large)-1][1]
	submatch(t, m.fails(t, "long machine", env), `failed after (\d{3}) tests: 5 is too large`)

	hurried := newModule(t)
	hurried.flags = []string{"-test.timeout=10s"} // rapid keeps that much for its last step
	submatch(t, hurried.fails(t, "long machine", env), `tests: (\d{3,}) is too large`)
}
