package simtest

import (
	"maps"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/guests"
	"distsim/internal/kernel/hosted"
	"distsim/sim"
)

// script is a guest that an interpreter runs, and that has a bug which shows in some incarnations.
type script struct {
	interpreter string
	shows       func(incarnation uint32) bool
}

func (s script) Program() guests.Program { return guests.Program{Digest: s.interpreter} }

func (s script) Host(k hosted.Kernel) {
	digest := uint64(len(s.interpreter))
	k.Machine().Files = map[string]uint64{s.interpreter: digest, "/opt/guest/app.py": 1}
	k.Digest(digest)
}

func (s script) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	if s.shows(env.Incarnation()) {
		panic("a race")
	}
}

func init() {
	const recorded, other = "/usr/bin/python3.11", "/opt/python/bin/python3.12"
	with := func(interpreter string, shows func(seed uint64, incarnation uint32) bool) system {
		cfg := Config{Seeds: 1, Chaos: time.Second, AllowNoSuccess: true}
		cfg.Script = []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(time.Millisecond), For: time.Millisecond}}
		return system{cfg: cfg, build: func(_ *testing.T, w *sim.World) {
			w.AddServer(guests.Mark(func() sim.Node {
				return script{interpreter, func(incarnation uint32) bool { return shows(w.Seed(), incarnation) }}
			}))
		}}
	}
	maps.Copy(systems, map[string]system{
		"script":                    with(recorded, func(uint64, uint32) bool { return true }),
		"script, after a crash":     with(other, func(_ uint64, incarnation uint32) bool { return incarnation > 1 }),
		"script, with another seed": with(other, func(seed uint64, _ uint32) bool { return seed == 4 }),
		"script, fixed":             with(other, func(uint64, uint32) bool { return false }),
	})
}

func TestShrunkPlanWithAnotherInterpreter(t *testing.T) {
	testlevel.Costly(t)
	const (
		small   = "SIM_PLAN=testdata/sim/TestInChild/seed-1-small.yaml"
		changed = "the program python (it was /usr/bin/python3.11, and is /opt/python/bin/python3.12)"
	)
	m := newModule(t)
	m.fails(t, "script", "SIM_SHRINK=10s", "seed-1-small.yaml")
	m.fails(t, "script, after a crash", small, "seed-1-small.yaml passes, but its original fails", changed, "SIM_PLAN=testdata/sim/TestInChild/seed-1.yaml")
	m.fails(t, "script, with another seed", small, "passes, but fails with seed 4", changed, "SIM_PLAN=testdata/sim/TestInChild/seed-4.yaml")
	m.passes(t, "script, fixed", small, "passes now", changed)
}

// native is a guest that stands for a native program.
type native struct{ standIn }

func (native) Program() guests.Program { return guests.Program{Native: true} }

func TestDivergedNativeProgramIsNotBlamed(t *testing.T) {
	o := Try(Config{}, 1, func(w *sim.World) { w.AddServer(guests.Mark(func() sim.Node { return native{} })) })
	expect := o.Result.Recorded().Expect
	expect.Hash = "0123456789abcdef"
	same, text := o.compare(expect)
	if same || !strings.Contains(text, "a difference between the machines") || strings.Contains(text, "not deterministic") {
		t.Errorf("got %t and %q, want a divergence that the machine may explain", same, text)
	}
}
