package story

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/testdata/generators/tracetest"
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
		teller := &Teller{packets: true, servers: []sim.NodeID{n1, n2}}
		teller.cast = &cast{scenes: map[sim.NodeID][]scene{n1: {{1, belief{role: "primary"}}}, n2: {{2, belief{role: other}}}}}
		if got := teller.standalone("primary"); got != want {
			t.Errorf("beside a server with the role %q: got %v", other, got)
		}
		if got := teller.turn(n1, belief{}, belief{role: "primary"}, 3); strings.Contains(got, "takes over") == want {
			t.Errorf("beside a server with the role %q, a restart is told as %q", other, got)
		}
	}
}

func TestWhichFaultsInterruptAGuest(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	for _, kind := range []string{"crash", "terminate", "kill_child", "disk_full"} {
		tracetest.Rule(t, "while serving get a", func(given tracetest.Given) string {
			s := tracetest.New()
			client, _ := s.Dial(n2, n1)
			s.Deliver(client.Send("get a"))
			nodes := tracetest.Either(given("it is on one node"), []sim.NodeID{n1}, []sim.NodeID{n1, n2})
			s.Fault(tracetest.Either(given("it interrupts"), kind, "partition"), nodes...)
			teller := New(s.Trace(), []sim.NodeID{n1, n2}, nil)
			teller.packets = given("the node is a guest")
			return teller.interrupted(teller.faults[0])
		})
	}
}

func TestFaultThatHasStoppedANode(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	tracetest.Rule(t, "true", func(given tracetest.Given) string {
		s := tracetest.New()
		s.Fault(tracetest.Either(given("it ends a process"), "terminate", "partition"), tracetest.Either(given("of that node"), n1, n2))
		s.Wait(n1, tracetest.Either(given("at once"), 0, time.Second))
		crash := s.Add(sim.KindCrash, n1, 0, "", "")
		return fmt.Sprint(New(s.Trace(), []sim.NodeID{n1, n2}, nil).stoppedBy(s.Record(crash)) != nil)
	})
}

func TestFirstLineOfARestart(t *testing.T) {
	n1 := sim.Server(1)
	tracetest.Rule(t, "true", func(given tracetest.Given) string {
		s := tracetest.New()
		s.Log(n1, "starting")
		s.Wait(n1, time.Minute)
		s.Crash(n1)
		boot := s.Len()
		if !given("it is in the step of the boot") {
			s.Wait(n1, time.Millisecond)
		}
		s.Log(n1, tracetest.Either(given("not every boot logs it"), "the log is torn", "starting"))
		return fmt.Sprint(New(s.Trace(), []sim.NodeID{n1}, nil).firstWords(s.Record(boot)) != nil)
	})
}

func TestOperationThatAsksNoServer(t *testing.T) {
	c1, n1 := sim.Client(1), sim.Server(1)
	tracetest.Rule(t, "true", func(given tracetest.Given) string {
		s := tracetest.New()
		client, server := s.Sockets(c1, n1)
		tracetest.Either(given("the client talks to servers"), client, server).Send("get a")
		op := s.Invoke("get(a)")
		if !given("it sends nothing meanwhile") {
			client.Send("get a")
		}
		if !given("the operation takes one step") {
			s.Wait(c1, time.Millisecond)
		}
		s.Complete(op, "1")
		if !given("that step sends nothing afterwards") {
			client.Send("get a")
		}
		s.Log(c1, "done")
		asked := history.Op{ID: history.ID{Client: 1}, Invoked: op.Invoked, Returned: op.Returned}
		return fmt.Sprint(New(s.Trace(), []sim.NodeID{n1}, nil).unasked(asked))
	})
}

func TestLossesOfSyncedFilesComeFirst(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	s := tracetest.New()
	s.Disk(n1, "wal", sim.KindWrite, sim.KindSync)
	s.Disk(n1, "log", sim.KindWrite)
	s.Disk(n1, "pid", sim.KindWrite)
	s.Disk(n2, "log", sim.KindWrite, sim.KindSync)
	s.Restart(n1)
	losses := []string{`"log"`, `"pid"`, `"wal"`}
	New(s.Trace(), []sim.NodeID{n1, n2}, nil).sortByImportance(losses, s.Record(s.Len()))
	tracetest.Want(t, strings.Join(losses, " "), `"wal" "pid" "log"`)
}

func TestACrashIsToldIfAnErrorNamesWhatItErased(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	tracetest.Rule(t, `the crash erased 1 write to "objects/5aa27741"`, func(given tracetest.Given) string {
		s := tracetest.New()
		s.Crash(n1, "first", "second", "objects/5aa27741")
		for range fewFaults {
			s.Crash(n2)
		}
		s.Log(tracetest.Either(given("its own node logs it"), n1, n2), tracetest.Either(given("it is an error"), "error", "note")+": 5aa27741 is empty")
		v := sim.Violation{Property: "check", Seq: s.Len(), Detail: "the clone fails"}
		return fmt.Sprint(New(s.Trace(), []sim.NodeID{n1, n2}, nil).Violation(v, nil).Steps)
	})
}

func TestSeveralLeadersAreNormal(t *testing.T) {
	servers := []sim.NodeID{sim.Server(1), sim.Server(2), sim.Server(3)}
	for name, c := range map[string]struct {
		roles   []string // that n2 has in turn, while n1 leads
		leaders int
		fault   uint64
		want    bool
	}{
		"each from its start":   {[]string{"", "primary"}, 2, 0, true},
		"one after a promotion": {[]string{"replica", "primary"}, 2, 0, false},
		"one after a demotion":  {[]string{"primary", "replica", "primary"}, 2, 0, false},
		"three":                 {[]string{"replica", "primary"}, 3, 0, true},
		"two before a fault":    {[]string{"replica", "primary"}, 2, 5, true},
		"one before a fault":    {[]string{"replica", "primary"}, 2, 2, false},
		"the fault comes later": {[]string{"replica", "primary"}, 2, 20, false},
	} {
		scenes := map[sim.NodeID][]scene{servers[0]: {{1, belief{role: "primary"}}}}
		for i, role := range c.roles {
			scenes[servers[1]] = append(scenes[servers[1]], scene{uint64(i + 1), belief{role: role}})
		}
		teller := &Teller{servers: servers, cast: &cast{scenes: scenes}}
		if c.fault != 0 {
			teller.faults = []*fault{{Struck: sim.Struck{Fault: c.fault, Kind: "partition"}}}
		}
		if got := teller.hasGroups(servers[:c.leaders], 10); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestLastCrashOfTheFailingNodeIsTold(t *testing.T) {
	n1, n2 := sim.Server(1), sim.Server(2)
	tracetest.Rule(t, "n1 crashes", func(given tracetest.Given) string {
		s := tracetest.New()
		for _, id := range []sim.NodeID{n1, n2, n2, n2} {
			f := s.Fault("crash", id)
			f.Words, s.Step = fmt.Sprint(id, " crashes at record ", f.Fault), f.Fault
			s.Add(sim.KindHeal, 0, 0, "", "")
			s.Restart(id)
			s.Wait(id, time.Second)
		}
		v := sim.Violation{Property: "panic", Seq: s.Len(), Detail: "no index", Nodes: []sim.NodeID{tracetest.Either(given("it fails"), n1, n2)}}
		return fmt.Sprint(New(s.Trace(), []sim.NodeID{n1, n2}, nil).Violation(v, nil).Steps)
	})
}
