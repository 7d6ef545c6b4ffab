package faults

import (
	"errors"
	"slices"

	"distsim/internal/plan/settings"
	"distsim/sim"
)

// Recreate replaces the containers of nodes, as a deployment or any restart in Kubernetes does. It stops each container
// as `terminate` does. Healing starts a new container from the image. The new container keeps only the volumes and bind
// mounts of the old one. Their contents are then durable.
//
// In a Compose test the new container also gets another address, unless its service has an ipv4_address. A service
// without an image keeps its files, and only changes its address. With KeepFiles, a service with an image keeps its
// files too.
//
// The fault reveals state that a service keeps outside its volumes, and callers that resolve its name only once. It
// skips nodes that would neither lose files nor change their address. To use it, list it among the test's faults. A
// Compose test that does not list it may still try a new address, and a resulting failure is the doubt `stale-address`.
type Recreate struct {
	Target    Target
	KeepFiles bool
}

func (Recreate) Kind() Kind       { return "recreate" }
func (f Recreate) String() string { return spell(f) }

func (f Recreate) tells() string {
	return people(f.Target.Known()) + verb(f.Target, " is stopped for a new container", " are stopped for new containers")
}

func (f Recreate) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Flag("keep_files", &f.KeepFiles)
	return f
}

func (f Recreate) validate() error { return f.Target.required() }

func (f Recreate) blocked(s *arena) error {
	victims := f.affected(s.world, f.Target.Known())
	if len(victims) == 0 {
		return errors.New("no target would lose the files of a container image, or get a new address")
	}
	return s.allDown(victims)
}

func (f Recreate) apply(s *arena) func() {
	victims := s.up(f.affected(s.world, f.Target.Known()))
	for _, id := range victims {
		m := s.world.Internals().Guest(uint32(id))
		m.Moving = true
		m.Recreated = m.Recreated || m.HasImage() && !f.KeepFiles
	}
	return Terminate{Target: On(victims...)}.apply(s)
}

// affected lists those of some nodes for which the fault is more than a restart.
func (f Recreate) affected(w *sim.World, nodes []sim.NodeID) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(id sim.NodeID) bool {
		losesFiles := !f.KeepFiles && w.Internals().Guest(uint32(id)).HasImage()
		return !losesFiles && !isMovable(w, id)
	})
}

func isMovable(w *sim.World, id sim.NodeID) bool {
	return slices.Contains(settings.Of(w).Movable, uint32(id))
}

func (f Recreate) stops() Target      { return f.Target }
func (Recreate) serversOnly()         {}
func (Recreate) within(m Model) error { return Terminate{}.within(m) }

// weaker proposes a restart of the same container.
func (f Recreate) weaker() []Fault { return []Fault{Terminate{Target: f.Target}} }

func (Recreate) draw(d *dice) Fault {
	if len(d.containers) == 0 {
		return nil
	}
	return Recreate{Target: On(d.containers[d.below("node", int64(len(d.containers)))])}
}

// recreatable lists the servers for which planners generate Recreate.
func (m Model) recreatable(w *sim.World) []sim.NodeID {
	if !m.Allows(Recreate{}.Kind()) || m.MinDowntime > 0 {
		return nil
	}
	return Recreate{}.affected(w, without(w.Servers(), m.Protected))
}

// movesUnasked reports whether the fault matrix gives a server a new address although the model lacks Recreate.
func (m Model) movesUnasked(w *sim.World, id sim.NodeID) bool {
	restarts := m.mayStop(Terminate{}.Kind()) && !slices.Contains(m.Protected, id)
	return restarts && !m.Allows(Recreate{}.Kind()) && isMovable(w, id) && !settings.Of(w).NoMoves
}
