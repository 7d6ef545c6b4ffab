package follow

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

func TestFailedCallBeforeAWrite(t *testing.T) {
	tell := func(given tracetest.Given) string {
		s := tracetest.New()
		s.Call(n1, n2, tracetest.Either(given("the item"), "PREPARE c1.3", "PREPARE c1.4"), "prepared")
		s.Wait(n2, tracetest.Either(given("soon"), time.Second, time.Hour))
		if given("no answer") {
			client, _ := s.Sockets(n2, n1)
			s.Lose(client.Control("tcp.Syn"))
		} else {
			s.Dial(n2, n1)
		}
		if !given("no crash") {
			s.Restart(n2)
		}
		if !given("no other message") {
			s.Call(n3, n2, "ping", "pong")
		}
		s.Wait(n2, time.Second)
		s.Disk(n2, "log", sim.KindWrite)
		s.Record(s.Len()).K = 16
		s.Wait(n2, time.Second)
		about := func(text string) bool { return strings.Contains(text, "c1.3") }
		return fmt.Sprint(FailedCalls(s.Trace(), []sim.NodeID{n2}, about, s.Len()))
	}
	tracetest.Rule(t, `n2 writes 16 bytes to "log"`, tell)
	tracetest.Want(t, tell(func(string) bool { return true }), "n2 cannot connect to n1:", "it gets no answer")
}

func TestGrantThatItsClientNeverReads(t *testing.T) {
	c1 := sim.Client(1)
	tracetest.Rule(t, "probably the last grant, since c1 later gets 409 Conflict; c1 never learns of it, and calls no release", func(given tracetest.Given) string {
		s := tracetest.New()
		first := s.Invoke(tracetest.Either(given("the same lock"), "acquire(l1)", "acquire(l2)"))
		client, server := s.Dial(c1, n1)
		s.Deliver(client.Send("POST /acquire?owner=c1.1"))
		reply := server.Send(tracetest.Either(given("another answer"), "200 OK", "409 Conflict"))
		tracetest.Either(given("unread"), s.Lose, s.Deliver)(reply)
		s.Wait(c1, time.Second)
		s.Complete(first, "refused")
		if !given("no release") {
			s.Complete(s.Invoke("release(l1)"), "released")
		}
		if !given("no later grant") {
			other := s.Invoke("acquire(l1)")
			s.Call(c1, n1, "POST /acquire?owner=c1.3", "409 Conflict")
			s.Call(c1, n1, "POST /acquire?owner=c1.3", "200 OK")
			s.Complete(other, "refused")
		}
		if !given("no grant by another server") {
			s.Complete(s.Invoke("acquire(l1)"), "granted")
		}
		second := s.Invoke(tracetest.Either(given("a lock"), "acquire(l1)", "get(k1)"))
		s.Call(c1, n1, "POST /acquire?owner=c1.2", "409 Conflict")
		s.Complete(second, "refused")
		s.Wait(c1, time.Minute)
		return fmt.Sprint(UnreadGrant(s.Trace(), []sim.NodeID{c1}, s.Len()))
	})
}

func TestUnreadDenialIsNoGrant(t *testing.T) {
	s, c1 := tracetest.New(), sim.Client(1)
	s.Invoke("acquire(l1)")
	client, server := s.Dial(c1, n1)
	s.Deliver(client.Send("Lock{Owner:c1.1}"))
	s.Lose(server.Send("{Granted:false}"))
	s.Call(c1, n1, "Lock{Owner:c1.2}", "{Granted:true}")
	s.Wait(c1, time.Minute)
	if rows := UnreadGrant(s.Trace(), []sim.NodeID{c1}, s.Len()); rows != nil {
		t.Errorf("got %v", rows)
	}
}

func TestFailedCallLastsUntilItsLastSyn(t *testing.T) {
	tell := func(given tracetest.Given) string {
		s := tracetest.New()
		write := func(file string) {
			s.Wait(n2, 300*time.Millisecond)
			s.Disk(n2, file, sim.KindWrite)
			s.Record(s.Len()).K = 16
		}
		s.Call(n1, n2, "PREPARE c1.3", "prepared")
		s.Add(sim.KindCrash, n1, 0, "", "")
		client, _ := s.Sockets(n2, n1)
		s.Lose(client.Control("tcp.Syn"))
		write("meanwhile")
		if !given("down throughout") {
			s.Boot(n1)
		}
		s.Wait(n2, time.Second)
		s.Lose(client.Packet("tcp.Syn", guests.Packet{Resent: true}))
		write("log")
		s.Wait(n2, time.Second)
		return fmt.Sprint(FailedCalls(s.Trace(), []sim.NodeID{n2}, func(string) bool { return true }, s.Len()))
	}
	tracetest.Rule(t, "n1 is down, so it gets no answer", tell)
	tracetest.Want(t, tell(func(string) bool { return true }), `bytes to "log"`, "!meanwhile")
}

// The client takes and releases the lock with another request, while its first one is held.
func TestGrantOfAHeldRequest(t *testing.T) {
	c1, s := sim.Client(1), tracetest.New()
	first := s.Invoke("acquire(l1)")
	client, server := s.Dial(c1, n1)
	held := client.Send("POST /acquire?owner=c1.1")
	s.Call(c1, n1, "POST /acquire?owner=c1.2", "200 OK")
	s.Complete(first, "granted")
	s.Complete(s.Invoke("release(l1)"), "released")
	s.Wait(c1, time.Second)
	s.Deliver(held)
	s.Lose(server.Send("200 OK"))
	s.Invoke("acquire(l1)")
	s.Call(c1, n1, "POST /acquire?owner=c1.3", "409 Conflict")
	tracetest.Want(t, fmt.Sprint(UnreadGrant(s.Trace(), []sim.NodeID{c1}, s.Len())), "owner=c1.1", "never learns of it, and calls no release")
}

func TestAnswersThatSayNo(t *testing.T) {
	for answer, want := range map[string]bool{
		`200 OK`:                           false,
		`200 OK busy`:                      true,
		`200 OK {"ok":true,"held":true}`:   false,
		`{Granted:true Reentrant:false}`:   false,
		`{"success":true,"granted":false}`: true,
	} {
		if got := saysNo(answer); got != want {
			t.Errorf("saysNo(%s) = %t, want %t", answer, got, want)
		}
	}
}
