package faults

import (
	"fmt"
	"slices"

	"distsim/sim"
)

// Upgrade moves nodes to another build, To, of their program. The process is stopped
// as by the fault terminate (a guest is sent SIGTERM; memory, timers and held sends are
// lost, all writes are kept) and started on the new build. `for` is the downtime; messages to the node are lost
// meanwhile. Healing starts the node, unless it has already restarted. It then stays on
// that build until another upgrade, which may also go back to an older build. A rolling
// upgrade is one such fault for each node.
//
// A node that is already down gets the build for its next start, but is started by the
// fault that stopped it; one that has terminated itself is started by this one. A node
// that already runs the build is left alone.
//
// World.AddBuild names the builds; the first is v1. A build that cannot read the files of
// another may terminate itself; the next upgrade starts it again.
type Upgrade struct {
	Target Target
	To     string
}

func (Upgrade) Kind() Kind       { return "upgrade" }
func (f Upgrade) String() string { return spell(f) }
func (f Upgrade) tells() string {
	return people(f.Target.Known()) + verb(f.Target, " is", " are") + " upgraded to " + f.To
}

func (f Upgrade) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Name("to", &f.To)
	return f
}

func (f Upgrade) validate() error {
	if f.To == "" {
		return missing("to", "the build to run from then on, such as v2")
	}
	return firstError(checkName("to", f.To), f.Target.required())
}

// fits says which machine that may be meant has no such build, or nil.
func (f Upgrade) fits(w *sim.World) error {
	mayBe := f.Target.Known()
	if len(mayBe) == 0 {
		mayBe = f.Target.Who.among(w)
	}
	for _, id := range mayBe {
		if builds := w.Builds(id); !slices.Contains(builds, f.To) {
			return wrong("to", "%v has no build %s; it has %v", id, f.To, builds)
		}
	}
	return nil
}

// outdated lists the targets that run, or would run, another build.
func (f Upgrade) outdated(s *arena) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(f.Target.Known()), func(id sim.NodeID) bool { return s.world.Build(id) == f.To })
}

func (f Upgrade) blocked(s *arena) error {
	if len(f.outdated(s)) > 0 {
		return nil
	}
	return reason{text: fmt.Sprintf("%s: already on build %s", nodesText(f.Target.Known()), f.To)}
}

func (f Upgrade) apply(s *arena) func() {
	return onEach(f.outdated(s), func(id sim.NodeID) func() {
		w := s.world
		ours := w.Up(id) || w.Halted(id)
		w.Upgrade(id, f.To)
		return inTurn([]func(){s.terminate(id, 0), restartsIf(ours, s, id)})
	})
}

func (f Upgrade) stops() Target { return f.Target }

func (f Upgrade) within(m Model) error {
	if slices.Contains(m.Builds, f.To) {
		return nil
	}
	return fmt.Errorf("to is %s, allowed are %v", f.To, m.Builds)
}

func (Upgrade) weaker() []Fault { return nil }

func (Upgrade) needs(m Model) []need { return []need{oneOrMore("Builds", m.Builds)} }

func (Upgrade) draw(d *dice) Fault {
	builds := d.model.Builds
	if d.model.Thorough && d.k == 1 && len(builds) > 1 && builds[0] == sim.FirstBuild {
		builds = builds[1:] // all run the first one
	}
	return Upgrade{d.aim(3, 1), builds[d.below("to", int64(len(builds)))]}
}
