package story

import (
	"slices"

	"distsim/internal/kernel/role"
	"distsim/sim"
	"distsim/sim/history"
)

// custom reports whether the node has a role that only its protocol knows, such as head.
func (b belief) custom() bool { return b.role != "" && role.Of(b.role) == role.Custom }

// withRole names a node, with its custom role if that sets it apart from another server: "n1, the head".
func (t *Teller) withRole(id sim.NodeID, seq uint64) string {
	b := t.cast.at(id, seq)
	differs := func(other sim.NodeID) bool {
		name := t.cast.at(other, seq).role
		return name != "" && name != b.role
	}
	if !id.IsServer() || b.down || !b.custom() || !slices.ContainsFunc(t.servers, differs) {
		return id.String()
	}
	return id.String() + ", the " + plain(b.role)
}

// standalone reports whether a guest's role says nothing, because no server ever has another. A lone Redis is a primary.
func (t *Teller) standalone(name string) bool {
	differs := func(s scene) bool { return s.role != "" && s.role != name }
	hasOther := func(server sim.NodeID) bool { return slices.ContainsFunc(t.cast.scenes[server], differs) }
	return t.packets && !slices.ContainsFunc(t.servers, hasOther)
}

// sentAt is the record that sent the response to an operation. The operation must have one.
func (t *Teller) sentAt(op history.Op) uint64 {
	return t.trace.At(t.trace.At(op.Returned).Cause).Message()
}

// promoted is the last record until seq at which a node changed to the custom role that it has then; 0: none.
func (c *cast) promoted(id sim.NodeID, seq uint64) uint64 {
	now, scenes := c.at(id, seq), c.scenes[id]
	for i := len(scenes) - 1; i > 0 && now.custom(); i-- {
		if was := scenes[i-1]; scenes[i].seq <= seq && was.role != now.role {
			if was.role == "" || was.down {
				return 0
			}
			return scenes[i].seq
		}
	}
	return 0
}
