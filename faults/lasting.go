package faults

import (
	"slices"
	"time"

	"distsim/internal/plan/faultkind"
	"distsim/sim"
)

// UnderCuts requires progress during a partial partition, in which two servers cannot reach each other but a third
// reaches both. If the plan leaves such a partition unhealed, it stays during the liveness phase, and no other server
// is stopped. This applies only if enough servers can still all reach each other, and if the [Core] has a single group.
type UnderCuts struct {
	Bound time.Duration           // the time limit for the response; it replaces Core.Bound
	If    func(w *sim.World) bool // called after all faults have healed; if it returns false, the partition stays healed
}

// lastingCuts are the cuts of the plan that have struck and have no end of their own.
func (in *Installed) lastingCuts() []Fault {
	var cuts []Fault
	for i, e := range in.entries {
		if in.struck[i] && e.For == 0 && isOf(e.Fault, faultkind.CutsBothWays) {
			cuts = append(cuts, e.Fault)
		}
	}
	return cuts
}

// Lasting reports whether the plan has injected a partition without a duration, which does not heal by itself.
func (in *Installed) Lasting() bool { return len(in.lastingCuts()) > 0 }

// coreUnderCuts brings the lasting cuts of the plan back to a healed world, if they are partial, and
// returns a core that is whole; nil: nothing is promised, and all links stay healed.
func (in *Installed) coreUnderCuts(c *Core, probe sim.NodeID) []sim.NodeID {
	s, cuts := &in.stage, in.lastingCuts()
	if len(cuts) == 0 || c.Cuts == nil || len(c.Groups) != 1 || c.Groups[0].Members != nil || !c.Cuts.If(s.world) {
		return nil
	}
	heals := make([]func(), len(cuts))
	for i, f := range cuts {
		heals[i] = f.apply(s)
	}
	var core []sim.NodeID
	if up := s.up(s.world.Servers()); partial(s.world, up) {
		s.name = "core"
		core = whole(s.world, []sim.NodeID{probe}, s.some(len(up), up), c.Groups[0].Well)
	}
	inTurn(heals)()
	if core == nil {
		return nil
	}
	for _, f := range cuts {
		in.impose(f)
	}
	return sorted(core[1:])
}

// partial reports whether some server reaches two that do not reach each other.
func partial(w *sim.World, servers []sim.NodeID) bool {
	return slices.ContainsFunc(servers, func(between sim.NodeID) bool {
		near := slices.DeleteFunc(slices.Clone(servers), func(id sim.NodeID) bool { return !linked(w, between, id) })
		return slices.ContainsFunc(near, func(a sim.NodeID) bool {
			return slices.ContainsFunc(near, func(b sim.NodeID) bool { return !linked(w, a, b) })
		})
	})
}

// whole adds so many of some servers to a core in which all reach each other; nil if it cannot.
func whole(w *sim.World, core, of []sim.NodeID, more int) []sim.NodeID {
	if more == 0 {
		return core
	}
	for i, id := range of {
		if slices.ContainsFunc(core, func(other sim.NodeID) bool { return !linked(w, id, other) }) {
			continue
		}
		if all := whole(w, append(slices.Clip(core), id), of[i+1:], more-1); all != nil {
			return all
		}
	}
	return nil
}

// linked reports whether two machines reach each other.
func linked(w *sim.World, a, b sim.NodeID) bool { return w.Reachable(a, b) && w.Reachable(b, a) }
