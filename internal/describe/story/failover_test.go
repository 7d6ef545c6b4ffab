package story

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/history"
)

// lostInFailover tells a run of guests that start in these roles. n1 is cut off and acknowledges a write, n2 replaces it,
// and a read from the reader lacks the item.
func lostInFailover(reader sim.NodeID, roles ...string) (texts []string) {
	t := &sim.Trace{Names: []sim.Name{{}, {Name: guests.SeedDraw}}}
	add := func(r sim.Record) uint64 {
		r.Inc = 1
		t.Add(r)
		return t.Len
	}
	become := func(kind sim.Kind, id sim.NodeID, role string) {
		add(sim.Record{Core: sim.Core{Kind: kind, Node: id}, Fields: []sim.Field{{Name: "role", Text: role}}})
	}
	n1, n2, c1 := sim.Server(1), sim.Server(2), sim.Client(1)
	call := func(n int, input string, server sim.NodeID) history.Op {
		op := history.Op{ID: history.ID{Client: 1, N: n}, Input: input, Output: "ok", Outcome: history.OK}
		op.Invoked = add(sim.Record{Core: sim.Core{Kind: sim.KindInvoke, Node: c1}})
		sent := add(sim.Record{Core: sim.Core{Kind: sim.KindSend, Node: server, Peer: c1}, Text: "OK"})
		reply := add(sim.Record{Core: sim.Core{Kind: sim.KindDeliver, Node: c1, Peer: server, Cause: sent}, Text: "OK"})
		op.Returned = add(sim.Record{Core: sim.Core{Kind: sim.KindReturn, Node: c1, Cause: reply}})
		return op
	}
	var servers []sim.NodeID
	for i, role := range roles {
		servers = append(servers, sim.Server(i+1))
		role, elected := strings.CutSuffix(role, ", then elected")
		become(sim.KindBoot, servers[i], role)
		if elected {
			become(sim.KindTimer, servers[i], "primary")
		}
	}
	fault := add(sim.Record{Core: sim.Core{Kind: sim.KindFault}})
	t.Struck = []sim.Struck{{Fault: fault, Kind: "isolate", Nodes: []sim.NodeID{n1}, Words: "n1 is isolated"}}
	write := call(1, "add(x)", n1)
	become(sim.KindTimer, n2, "primary")
	become(sim.KindTimer, n1, "replica")
	read := call(2, "read()", reader)
	v := sim.Violation{Property: "no-lost-item", Detail: `lost write: the final read, read(), lacks "x", although add(x) was acknowledged before that read began (2 items are lost)`}
	for _, s := range New(t, servers, []sim.NodeID{c1}).Violation(v, []history.Op{read, write}).Steps {
		texts = append(texts, s.Text)
	}
	return texts
}

func TestServerThatCannotStartIsToldWithItsLastCrash(t *testing.T) {
	trace, n1, n2 := &sim.Trace{Names: []sim.Name{{}, {Name: guests.SeedDraw}}}, sim.Server(1), sim.Server(2)
	add := func(kind sim.Kind, id sim.NodeID, at sim.Time) {
		trace.Add(sim.Record{Core: sim.Core{Kind: kind, Node: id, At: at, Inc: 1}})
	}
	crash := func(id sim.NodeID, at sim.Time, words string) {
		add(sim.KindFault, 0, at)
		trace.Struck = append(trace.Struck, sim.Struck{Fault: trace.Len, Kind: "crash", Nodes: []sim.NodeID{id}, Words: words})
		add(sim.KindCrash, id, at)
		trace.Add(sim.Record{Core: sim.Core{Kind: sim.KindHeal, At: at, Cause: trace.Len - 1}})
	}
	crash(n1, 1, "n1 crashes early")
	add(sim.KindBoot, n1, 2)
	add(sim.KindHalt, n1, 2) // once, and it recovers
	add(sim.KindBoot, n1, 3)
	const later = sim.Time(5 * time.Second)
	crash(n1, later, "n1 crashes and breaks")
	trace.Erased = []sim.Erased{{Crash: trace.Len - 1, Words: "1 write"}}
	add(sim.KindBoot, n1, later)
	crash(n1, later, "n1 crashes again, and loses nothing")
	add(sim.KindBoot, n1, later+1)
	add(sim.KindHalt, n1, later+1)
	add(sim.KindBoot, n1, later+2)
	crash(n1, later+2, "n1 crashes in a failed start")
	add(sim.KindBoot, n1, later+3)
	add(sim.KindHalt, n1, later+3)
	for at := range sim.Time(2 * fewFaults) {
		crash(n2, later+4+at, "n2 crashes")
	}
	s := New(trace, []sim.NodeID{n1, n2}, nil).Violation(sim.Violation{Property: "starts", Nodes: []sim.NodeID{n1}, Stalled: true, Detail: "n1 keeps exiting"}, nil)
	first := slices.IndexFunc(s.Steps, func(s Step) bool { return strings.HasPrefix(s.Text, "n1 crashes") })
	if first < 0 || s.Steps[first].Text != "n1 crashes and breaks" || trace.At(s.Steps[first+1].Record).Kind != sim.KindBoot {
		t.Errorf("the steps are %+v", s.Steps)
	}
}

func TestRoleDuringABootIsNotTold(t *testing.T) {
	for after, want := range map[time.Duration]bool{100 * time.Millisecond: false, time.Second: true} {
		trace, n1 := &sim.Trace{Names: []sim.Name{{}, {Name: guests.SeedDraw}}}, sim.Server(1)
		trace.Add(sim.Record{Core: sim.Core{Kind: sim.KindBoot, Node: n1, Inc: 2}, Fields: []sim.Field{{Name: "role", Text: "primary"}}})
		trace.Add(sim.Record{Core: sim.Core{Kind: sim.KindTimer, Node: n1, Inc: 2, At: sim.Time(after)}, Fields: []sim.Field{{Name: "role", Text: "replica"}}})
		text, _ := New(trace, []sim.NodeID{n1}, nil).Event(1, "")
		if strings.HasSuffix(text, " as primary") != want {
			t.Errorf("if it is a replica after %v: got %q", after, text)
		}
	}
}

func TestLostWriteOfGuestsIsToldWithItsFailover(t *testing.T) {
	rest := []string{"c1 add(x) = ok", "n2 takes over as primary", "n1 steps down as primary", `c1 read() does not list "x"`}
	for first, roles := range map[string][]string{
		"n1, the primary, is isolated": {"primary", "replica"},
		"n1, a primary, is isolated":   {"primary", "replica", "primary", "replica"},
	} {
		if got, want := lostInFailover(sim.Server(2), roles...), append([]string{first}, rest...); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestPrimaryOfAnotherShardIsNoSuccessor(t *testing.T) {
	steps := lostInFailover(sim.Server(3), "primary", "replica", "primary", "replica")
	if slices.ContainsFunc(steps, func(s string) bool { return strings.HasPrefix(s, "n3 ") }) {
		t.Errorf("got %q, want no step of n3", steps)
	}
}

func TestRestartAsPrimaryTellsWhatTheCrashErased(t *testing.T) {
	trace, n1 := &sim.Trace{Names: []sim.Name{{}, {Name: guests.SeedDraw}}}, sim.Server(1)
	add := func(kind sim.Kind, inc uint32, fields ...sim.Field) uint64 {
		trace.Add(sim.Record{Core: sim.Core{Kind: kind, Node: n1, Inc: inc}, Fields: fields})
		return trace.Len
	}
	add(sim.KindBoot, 1, sim.Field{Name: "role", Text: "replica"})
	trace.Struck = []sim.Struck{{Fault: add(sim.KindFault, 1), Kind: "crash", Nodes: []sim.NodeID{n1}, Words: "n1 crashes"}}
	trace.Erased = []sim.Erased{{Crash: add(sim.KindCrash, 1), Words: "1 write"}}
	add(sim.KindBoot, 2, sim.Field{Name: "role", Text: "primary"})
	v := sim.Violation{Property: "panic", Nodes: []sim.NodeID{n1}, Seq: add(sim.KindTimer, 2), Detail: "it is corrupt"}
	s := New(trace, []sim.NodeID{n1}, nil).Violation(v, nil)
	if !slices.ContainsFunc(s.Steps, func(s Step) bool { return s.Note == "the crash erased 1 write" }) {
		t.Errorf("the steps are %+v", s.Steps)
	}
}

func TestFirstElectionOfAnotherShardIsNoFailover(t *testing.T) {
	reader := sim.Server(3)
	steps := lostInFailover(reader, "primary", "replica", "replica, then elected", "replica")
	if slices.Contains(steps, "n1 steps down as primary") {
		t.Errorf("got %q, want no failover from n1 to n3", steps)
	}
}
