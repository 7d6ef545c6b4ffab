package story

import (
	"strings"
	"testing"

	"distsim/internal/guests"
	"distsim/sim"
)

// takeoverNote is the note on the promotion of n2 after a fault, given the roles in which the servers start.
func takeoverNote(roles ...string) string {
	t := &sim.Trace{Names: []sim.Name{{}, {Name: guests.SeedDraw}}}
	var servers []sim.NodeID
	become := func(kind sim.Kind, id sim.NodeID, role string) {
		t.Add(sim.Record{Core: sim.Core{Kind: kind, Node: id, Inc: 1}, Fields: []sim.Field{{Name: "role", Text: role}}})
	}
	for i, role := range roles {
		servers = append(servers, sim.Server(i+1))
		become(sim.KindBoot, servers[i], role)
	}
	t.Add(sim.Record{Core: sim.Core{Kind: sim.KindFault}})
	t.Struck = []sim.Struck{{Fault: t.Len, Kind: "partition"}}
	become(sim.KindTimer, sim.Server(2), "primary")
	_, note := New(t, servers, nil).Event(t.Len, "")
	return note
}

func TestPrimariesOfOtherShardsAreNoRivals(t *testing.T) {
	if note := takeoverNote("primary", "replica", "replica"); note != "n1 still believes it is the primary" {
		t.Errorf("with one primary the note is %q", note)
	}
	if note := takeoverNote("primary", "replica", "primary", "replica"); strings.Contains(note, "believe") {
		t.Errorf("with two shards the note is %q", note)
	}
}
