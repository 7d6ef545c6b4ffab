package guests

import "slices"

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

// Any reports whether the run has a guest of any kind.
func (k Kinds) Any() bool { return k != Kinds{} }

// Sockets reports whether the run has a guest that talks through sockets.
func (k Kinds) Sockets() bool { return k.Go || k.Native }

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
