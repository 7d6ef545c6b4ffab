package protocoltest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"distsim/internal/plan/settings"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// clients is the number of clients of each workload.
const clients = 3

// require panics if an adapter is misused.
func require(ok bool, remedy string) {
	if !ok {
		panic("protocoltest: " + remedy)
	}
}

func applies(w *sim.World, rule semantics.Rule) bool { return w.Internals().State().Rules.Has(rule) }

// A sizing is what an adapter says about the size of its cluster.
type sizing struct {
	adapter, field string // such as Raft and Servers
	fixed          int    // that field, which overrides the list; 0: it is not set
	listed         []int
}

// kit checks the listed sizes, and describes them to simtest.
func (s sizing) kit(least, byDefault int) settings.Kit {
	for _, n := range s.listed {
		require(n >= least, fmt.Sprintf("each of %s.Sizes must be at least %d", s.adapter, least))
	}
	kit := settings.Kit{Default: cmp.Or(s.fixed, byDefault), Least: least, Fixed: s.fixed != 0}
	switch {
	case len(s.listed) == 0:
		kit.NotTested = fmt.Sprintf("other values of %s.%s than %d; list some in %[1]s.Sizes", s.adapter, s.field, kit.Default)
	case kit.Fixed:
		kit.NotTested = fmt.Sprintf("%s.Sizes, since %[1]s.%s is set too", s.adapter, s.field)
	default:
		kit.Sizes = slices.Clone(s.listed)
	}
	return kit
}

// in is the size in a world; 0 stands for the default. The first that is listed serves the runs that measure a test.
func (s sizing) in(w *sim.World) int {
	facts := settings.Of(w)
	size := cmp.Or(s.fixed, facts.Servers)
	if facts.Servers != 0 && size != facts.Servers {
		facts.Unchecked = append(facts.Unchecked, fmt.Sprintf("%s.Sizes, since the adapter that builds the world sets %s to %d", s.adapter, s.field, size))
	}
	if size == 0 && len(s.listed) > 0 {
		return s.listed[0]
	}
	return size
}

// oneSeedIn chooses seeds independently of their faults. It never chooses seed 1, which measures the time scale for
// plans of all semantics.
func oneSeedIn(n uint64, w *sim.World) bool {
	return w.Seed() != 1 && sim.Draw(w.Seed(), sim.Identity{Subject: sim.OfPlanner, Name: "protocoltest", K: 1})%n == 0
}

// audited is Standard with a last client, which must succeed once all faults have healed.
func audited(audit func() sim.Node) simtest.Config {
	cfg := simtest.Standard()
	cfg.Audit = audit
	cfg.Settle = -1
	return cfg
}

// worldAudit is an audit that the runner shows the world.
type worldAudit struct {
	*sim.Proc
	world *sim.World
}

func (a *worldAudit) SetWorld(w *sim.World) { a.world = w }

// auditOf returns one. Its world is nil in a test that does not call Build.
func auditOf(read func(p *sim.Proc, w *sim.World)) func() sim.Node {
	return func() sim.Node {
		a := &worldAudit{}
		a.Proc = sim.NewProc(func(p *sim.Proc) { read(p, a.world) })
		return a
	}
}

// stateShown is the invariant "adapter", without which the others could hold for lack of evidence.
// Once an operation that writes has succeeded, missing must return "".
func stateShown(writes func(input any) bool, missing func() string) sim.Invariant {
	acknowledged := func(op history.Op) bool { return op.Outcome == history.OK && writes(op.Input) }
	return sim.Assert("adapter", func(w *sim.World, id sim.NodeID) error {
		if !id.IsClient() || missing() == "" {
			return nil
		}
		// A crash in the middle of a step hides that step's state.
		crashed := func(id sim.NodeID) bool { return !w.Up(id) || w.Incarnation(id) > 1 }
		if slices.ContainsFunc(w.Servers(), crashed) || !slices.ContainsFunc(w.PeekHistory(), acknowledged) {
			return nil
		}
		return errors.New("a write has succeeded, but State has never returned " + missing() +
			": complete the adapter, unless a server replies too early")
	})
}

// except leaves out the invariants that need more than an adapter shows, so that no report lists them as checked.
func except(all []sim.Invariant, names ...string) []sim.Invariant {
	return slices.DeleteFunc(all, func(inv sim.Invariant) bool { return slices.Contains(names, inv.Name()) })
}
