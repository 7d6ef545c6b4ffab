package faults

import (
	"errors"
	"slices"

	"distsim/sim"
)

// Recreate replaces the containers of nodes that run an image, as a deployment does, or any restart in Kubernetes. Each is
// stopped as by terminate. Healing starts a new one from the image, with only the volumes and bind mounts of the old one;
// what those have is then durable.
//
// In a Compose test the new container also gets another address, unless its service has an ipv4_address.
//
// The fault shows state that a service keeps outside its volumes, and callers that resolve its name only once. A test has it only if it lists it. Nodes without an image are left alone.
type Recreate struct{ Target Target }

func (Recreate) Kind() Kind       { return "recreate" }
func (f Recreate) String() string { return spell(f) }

func (f Recreate) tells() string {
	return people(f.Target.Known()) + verb(f.Target, " is stopped for a new container", " are stopped for new containers")
}

func (f Recreate) Fields(v Fields) Fault {
	v.Target(&f.Target)
	return f
}

func (f Recreate) Check() error { return f.Target.required() }

func (f Recreate) Blocked(s *Stage) error {
	victims := withImages(s.World, f.Target.Known())
	if len(victims) == 0 {
		return errors.New("no target runs a container image")
	}
	return s.allDown(victims)
}

func (f Recreate) Apply(s *Stage) func() {
	victims := s.up(withImages(s.World, f.Target.Known()))
	for _, id := range victims {
		s.World.Internals().Guest(uint32(id)).Recreated = true
	}
	return Terminate{Target: On(victims...)}.Apply(s)
}

func withImages(w *sim.World, nodes []sim.NodeID) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(id sim.NodeID) bool { return !w.Internals().Guest(uint32(id)).HasImage() })
}

func (f Recreate) stops() Target      { return f.Target }
func (Recreate) serversOnly()         {}
func (Recreate) Within(m Model) error { return Terminate{}.Within(m) }

// Weaker proposes a restart of the same container.
func (f Recreate) Weaker() []Fault { return []Fault{Terminate{Target: f.Target}} }

func (Recreate) draw(d *dice) Fault {
	if len(d.containers) == 0 {
		return nil
	}
	return Recreate{On(d.containers[d.below("node", int64(len(d.containers)))])}
}

// recreatable lists the servers for which planners generate Recreate.
func (m Model) recreatable(w *sim.World) []sim.NodeID {
	if !m.Allows(Recreate{}.Kind()) || m.MinDowntime > 0 {
		return nil
	}
	return withImages(w, without(w.Servers(), m.Protected))
}
