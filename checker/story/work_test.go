package story

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/history"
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

func TestTwoHoldersAreFollowedPastTheSecondGrant(t *testing.T) {
	trace := &sim.Trace{Names: []sim.Name{{}, {Name: guests.SeedDraw}}}
	add := func(kind sim.Kind, at time.Duration, node sim.NodeID, text string) {
		trace.Add(sim.Record{Core: sim.Core{Kind: kind, At: sim.Time(at), Node: node, Inc: 1}, Text: text})
	}
	add(sim.KindInvoke, 2*time.Second, sim.Client(2), "c2#1 try(job7)")
	add(sim.KindReturn, 3*time.Second, sim.Client(2), "c2#1 try(job7) -> granted")
	add(sim.KindLog, 5*time.Second, sim.Server(1), "renewing job7")
	add(sim.KindLog, time.Minute, sim.Server(1), "releasing job7")
	grant := []history.Op{{ID: history.ID{Client: 2, N: 1}, Input: "try(job7)", Outcome: history.OK, Invoked: 1, Returned: 2}}
	for anomaly, want := range map[string]string{"two holders": "n1 logs: renewing job7", "double grant": ""} {
		v := sim.Violation{Property: "one-holder", Detail: anomaly + ": lock job7 is held twice"}
		got := ""
		for _, s := range New(trace, []sim.NodeID{sim.Server(1)}, nil).Trail(v, grant, 5) {
			got += s.Text
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", anomaly, got, want)
		}
	}
}

func TestALoneGuestHasNoRoleToTell(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	for other, want := range map[string]bool{"": true, "primary": true, "replica": false} {
		teller := &Teller{guests: true, servers: []sim.NodeID{n1, n2}}
		teller.cast = &cast{scenes: map[sim.NodeID][]scene{n1: {{1, belief{role: "primary"}}}, n2: {{2, belief{role: other}}}}}
		if got := teller.standalone("primary"); got != want {
			t.Errorf("beside a server with the role %q: got %v", other, got)
		}
	}
}
