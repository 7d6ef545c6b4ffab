//go:build linux && (amd64 || arm64)

package guest_test

import (
	"os"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
)

// programs are what the tests run as guests, by name. Each test file adds its own.
var programs = map[string]func(){}

// named runs the program that its first argument names.
var named = guest.Func(func() { programs[os.Args[1]]() })

// start makes a world that records, and closes it when the test ends.
func start(t testing.TB, seed uint64) *sim.World {
	w := sim.New(sim.Config{Seed: seed, Records: true})
	t.Cleanup(w.Close)
	return w
}

// runAlone runs one client to its end, or for a virtual hour.
func runAlone(t testing.TB, seed uint64, p guest.Program, args ...string) *sim.World {
	w := start(t, seed)
	w.AddClient(p.Node(args...))
	w.RunClients(sim.Time(time.Hour))
	return w
}

// output returns what the guests have printed, and fails the test if the run has a violation.
func output(t testing.TB, w *sim.World) string {
	t.Helper()
	if v := w.Violations(); len(v) > 0 {
		t.Fatalf("%v\n%s\n%s", v[0], v[0].Stack, printed(w))
	}
	return printed(w)
}

func printed(w *sim.World) string {
	var lines []string
	for _, r := range w.Trace().Records() {
		if r.Kind == sim.KindLog {
			lines = append(lines, r.Text)
		}
	}
	return strings.Join(lines, "\n")
}

func count(w *sim.World, kind sim.Kind) (n int) {
	for _, r := range w.Trace().Records() {
		if r.Kind == kind {
			n++
		}
	}
	return n
}

func withEnv(p guest.Program, env ...string) guest.Program {
	p.Env = env
	return p
}
