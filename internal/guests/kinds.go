package guests

import (
	"slices"

	"distsim/internal/traits"
)

// Kinds says which kinds of programs the nodes of a run have. The zero value is a run with only handlers.
type Kinds struct {
	Go      bool // Go guests that talk through sockets
	Native  bool // native programs that do
	Console bool // programs of either kind that talk through their standard streams, as Maelstrom's do

	Locking bool `json:",omitempty"` // clients take locks
}

// KindsOf classifies the programs of some machines.
func KindsOf(machines []*Machine) (k Kinds) {
	for _, m := range machines {
		for _, p := range m.Programs {
			switch {
			case p.Console:
				k.Console = true
			case p.Native:
				k.Native = true
			default:
				k.Go = true
			}
		}
	}
	return k
}

// Any reports whether the run has a guest of any kind. The stages ask Traits instead.
func (k Kinds) Any() bool { return k != Kinds{} }

// Traits answers the questions of the stages about a run with such nodes.
func (k Kinds) Traits() traits.Kind {
	if !k.Any() {
		return traits.Handlers{}
	}
	return programs(k)
}

// programs is the traits.Kind of a run with at least one guest.
type programs Kinds

func (p programs) haveSockets() bool { return p.Go || p.Native }

func (p programs) Cost() traits.Cost {
	c := traits.Cost{Costly: true, Lingers: p.haveSockets(), Explanation: 16_000_000}
	if p.Console { // their shrunk runs are short, and a learner is waiting
		c.Explanation = 12_000_000
	}
	if p.Native { // as in matrix.TimeOf
		c.Surcharge = 50
	}
	return c
}

func (p programs) Evidence() traits.Evidence {
	return traits.Evidence{Stacks: true, Packets: p.haveSockets(), Causes: p.haveSockets()}
}

// Takes has Workloads for programs on a console, whose clients are distsim's own.
func (p programs) Takes() traits.Faults {
	return traits.Faults{Processes: true, Sectors: true, Connections: p.haveSockets(), Workloads: !p.haveSockets(), StrandsLocks: p.Locking}
}

// HasReplicas reports whether three servers or more run the same program.
func HasReplicas(all []*Machine, isServer func(id uint32) bool) bool {
	var programs []string
	for _, m := range all {
		if isServer(m.ID) {
			programs = append(programs, m.Programs[0].Digest)
		}
	}
	slices.Sort(programs)
	for i := 2; i < len(programs); i++ {
		if programs[i] == programs[i-2] {
			return true
		}
	}
	return false
}
