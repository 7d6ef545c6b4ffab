//go:build linux && amd64

package tracer_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
)

func TestSilentExitHasItsLastFailedCall(t *testing.T) {
	const inUse = "was bind: EADDRINUSE (address already in use)"
	p := guest.Native(t, compileFile(t, "silent"))
	for then, want := range map[string]string{
		"exit":           "; its last failed system call " + inUse,
		"/usr/share/tmp": "; its last failed system call, apart from routine ones, " + inUse,
		"/data/state":    `; its last failed system call was openat of "/data/state": ENOENT (no such file or directory)`,
		"":               "",
		"print":          "",
		"retry":          "",
		"sleep":          "",
		"work":           "",
	} {
		v := run(t, 1, p.Node(strings.Fields(then)...)).Violations()
		if len(v) != 1 {
			t.Fatalf("%q: got the violations %v, want one", then, v)
		}
		if !strings.HasSuffix(v[0].Detail, want) || want == "" && strings.Contains(v[0].Detail, "system call") {
			t.Errorf("%q: got %s, want it to end with %q", then, v[0].Detail, want)
		}
	}

	p.Restart = time.Minute
	w := sim.New(sim.Config{Seed: 1, Records: true})
	defer w.Close()
	w.AddServer(p.Node("exit"))
	w.RunUntil(sim.Time(time.Second))
	tells := func(r sim.Record) bool { return r.Kind == sim.KindHalt && strings.Contains(r.Text, inUse) }
	if !slices.ContainsFunc(w.Trace().Records(), tells) {
		t.Errorf("with a supervisor, no record of an exit has %q", inUse)
	}
}
