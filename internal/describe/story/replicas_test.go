package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/describe/causalslice"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/testdata/generators/tracetest"
)

// showReplica gives the current step a view with a role, term, vote, commit index and log.
func showReplica(s *tracetest.Script, state string) {
	var v sim.View
	for i, value := range strings.SplitN(state, " ", 5) {
		v.Text([]string{"role", "term", "vote", "commit", "log"}[i], value)
	}
	s.Record(s.Step).Fields = v.Fields
}

// twoTerms has n1 append an entry in term 1, and win term 2. The program numbers its servers from 0.
func twoTerms() *tracetest.Script {
	s, a, b := tracetest.New(), sim.Server(1), sim.Server(2)
	s.Boot(b)
	showReplica(s, "follower 1 0 0 [0]")
	for _, state := range []string{"leader 1 0 0 [0]", "leader 1 0 0 [0 1]", "candidate 2 0 0 [0 1]"} {
		s.Wait(a, time.Second)
		showReplica(s, state)
	}
	client, server := s.Dial(a, b)
	s.Deliver(client.Send("RequestVote{Term:2}"))
	showReplica(s, "follower 2 0 0 [0]")
	s.Deliver(server.Send("{Granted:true}"))
	showReplica(s, "leader 2 0 0 [0 1]")
	return s
}

func replicaTrail(s *tracetest.Script, detail string) (text string) {
	servers := []sim.NodeID{sim.Server(1), sim.Server(2)}
	v := sim.Violation{Seq: s.Len(), Detail: detail, Fields: []sim.Place{{Node: servers[0], Field: "term"}}}
	steps := New(s.Trace(), servers, nil).Trail(v, nil, 10)
	slices.SortFunc(steps, func(a, b Step) int { return cmp.Compare(a.Record, b.Record) })
	for _, step := range steps {
		text += "\n" + strings.TrimSuffix(fmt.Sprintf("%s (%s)", step.Text, step.Note), " ()")
	}
	return text
}

const secondElection = `
n1 starts an election in term 2
n2 votes for n1 in term 2 (on n1 → n2 RequestVote{Term:2}: {Granted:true})
n1 becomes leader in term 2 (on the reply to n1 → n2 RequestVote{Term:2}: {Granted:true})`

func TestLostVoteOfAGuest(t *testing.T) {
	s := twoTerms()
	s.Restart(sim.Server(2))
	showReplica(s, "follower 2 -1 0 [0]")
	want := secondElection + "\nn2 restarts as follower in term 2 (it has lost its vote for n1)"
	if got := replicaTrail(s, "n1 was elected in term 2"); got != want {
		t.Errorf("got:%s\nwant:%s", got, want)
	}
}

// A restart that leaves the vote empty is a change too. The election after it is no restart.
func TestElectionAfterARestartWithoutAVote(t *testing.T) {
	s, a, b := tracetest.New(), sim.Server(1), sim.Server(2)
	for _, id := range []sim.NodeID{a, b} {
		s.Restart(id)
		showReplica(s, "follower 0 ")
	}
	s.Wait(a, time.Second)
	showReplica(s, "candidate 1 n1")
	s.Wait(b, time.Millisecond)
	showReplica(s, "follower 1 n1")
	want := "\nn1 starts an election in term 1\nn2 votes for n1 in term 1"
	if got := replicaTrail(s, "n1 was elected in term 1"); got != want {
		t.Errorf("got:%s\nwant:%s", got, want)
	}
}

// The servers that lack the vote have led in earlier terms, which is no part of the cause.
func TestDroppedVoteIsToldInPlaceOfEarlierElections(t *testing.T) {
	s, servers := tracetest.New(), []sim.NodeID{sim.Server(1), sim.Server(2), sim.Server(3)}
	changes := []struct {
		server int
		state  string
	}{
		{3, "follower 0 -1 0 [0]"}, {1, "follower 0 -1 0 [0]"}, {2, "follower 0 -1 0 [0]"},
		{3, "leader 1 2 0 [0]"}, {1, "leader 2 0 0 [0]"}, {2, "candidate 4 1 0 [0]"}, {3, "follower 4 1 0 [0]"},
		{2, "leader 4 1 0 [0]"}, {3, "follower 4 -1 0 [0]"}, {1, "follower 3 -1 0 [0]"},
	}
	for _, c := range changes {
		s.Wait(sim.Server(c.server), time.Second)
		showReplica(s, c.state)
	}
	lacking := []sim.NodeID{servers[0], servers[2]}
	v := sim.Violation{Seq: s.Len(), Detail: "n2 was elected in term 4", Nodes: lacking, Fields: []sim.Place{{Field: "vote"}}}
	var told string
	for _, step := range New(s.Trace(), servers, nil).ofGuests(v, nil, mostSteps, causalslice.Result{}).Steps {
		told += step.Text + "\n"
	}
	if first := New(s.Trace(), servers, nil).Trail(v, nil, 2); !strings.Contains(fmt.Sprint(first), "n3 drops its vote") {
		t.Errorf("the two most telling changes are %v, want the dropped vote among them", first)
	}
	if !strings.Contains(told, "n3 drops its vote for n2 in term 4") || strings.Contains(told, "leader in term 1") {
		t.Errorf("want the dropped vote, and no election of term 1:\n%s", told)
	}
}

// Each candidate takes over in a later step than that of the reply, as after a stall.
func TestTwoLeadersWithoutTheFieldVote(t *testing.T) {
	s, servers := tracetest.New(), []sim.NodeID{sim.Server(1), sim.Server(2), sim.Server(3)}
	for _, id := range servers[:2] {
		s.Wait(id, time.Second)
		showReplica(s, "candidate 2  0 [0]")
		for _, request := range []string{"PreVote{Term:2}", "RequestVote{Term:2}", "Status{}"} {
			s.Call(id, servers[2], request, "{OK:true}")
		}
		s.Wait(id, time.Millisecond)
		showReplica(s, "leader 2  0 [0]")
	}
	v := sim.Violation{Property: "one-leader-per-term", Seq: s.Len(), Detail: "term 2", Fields: []sim.Place{{Field: "term"}}}
	var got []string
	for _, step := range New(s.Trace(), servers, nil).Trail(v, nil, 10) {
		if strings.HasPrefix(step.Text, "n3 answers") {
			got = append(got, step.Note)
		}
	}
	want := []string{"on n2 → n3 RequestVote{Term:2}: {OK:true}", "on n1 → n3 RequestVote{Term:2}: {OK:true}"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEntryOfAGuestIsFollowed(t *testing.T) {
	s := twoTerms()
	for _, state := range []string{"leader 2 0 1 [0 1]", "leader 2 0 1 [0 1 2]", "follower 3 -1 1 [0 3×2]"} {
		s.Wait(sim.Server(1), time.Second)
		showReplica(s, state)
	}
	want := "\nn1 appends entry 1 of term 1" + secondElection + `
n1 commits entry 1 of term 1
n1 becomes follower in term 3 and replaces entries 1-2 of terms 1-2 with entries 1-2 of term 3`
	if got := replicaTrail(s, "n1 committed entry 1 in term 2"); got != want {
		t.Errorf("got:%s\nwant:%s", got, want)
	}
}

func TestAnswerOfADeposedLeader(t *testing.T) {
	a, b := sim.Server(1), sim.Server(2)
	for server, want := range map[sim.NodeID]string{a: "n1 answers as the leader of term 2, although n2 has won term 3", b: ""} {
		s := twoTerms()
		s.Wait(b, time.Second)
		showReplica(s, "leader 3 1 0 [0]")
		read := s.Invoke("get(k)")
		s.Call(sim.Client(1), server, "GET /k", "200 OK")
		s.Complete(read, "nil")
		ops := []history.Op{{Invoked: read.Invoked, Returned: read.Returned}}
		if got := New(s.Trace(), []sim.NodeID{a, b}, nil).deposedLeader(ops); got != want {
			t.Errorf("via %v: got %q, want %q", server, got, want)
		}
	}
}
