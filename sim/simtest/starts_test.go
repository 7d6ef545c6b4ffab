package simtest

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/kernel/hosted"
	"distsim/sim"
)

// costlyFailure is a guest without a process, which fails at each boot. A boot costs a second.
type costlyFailure struct{ kernel hosted.Kernel }

func (*costlyFailure) Program() guests.Program { return guests.Program{Digest: "a"} }
func (g *costlyFailure) Host(k hosted.Kernel)  { g.kernel = k }

func (g *costlyFailure) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	m, now := g.kernel.Machine(), g.kernel.Now()
	g.kernel.Account().Work += work(time.Second)
	m.Boots = append(m.Boots, now)
	m.Exits = append(m.Exits, guests.Exit{Booted: now, At: now, Why: "a bad setting"})
	g.kernel.RestartAfter(100 * time.Millisecond)
	env.Fatal("a bad setting")
}

func TestCostlyBootsDoNotHideAServerThatCannotStart(t *testing.T) {
	o := Try(Config{Script: []faults.Entry{}}, 1, func(w *sim.World) {
		w.AddServer(guests.Mark(func() sim.Node { return &costlyFailure{} }))
		w.AddClient(sim.Go(func(*sim.Proc) {}))
	})
	contains(t, o.String(), "starts (liveness) violated", "a bad setting")
}
