package follow

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests/tracetest"
	"distsim/sim"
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
		first := s.Invoke("acquire(l1)")
		client, server := s.Dial(c1, n1)
		s.Deliver(client.Send("POST /acquire?owner=c1.1"))
		reply := server.Send(tracetest.Either(given("another answer"), "200 OK", "409 Conflict"))
		tracetest.Either(given("unread"), s.Lose, s.Deliver)(reply)
		s.Wait(c1, time.Second)
		s.Complete(first, "refused")
		if !given("no release") {
			s.Complete(s.Invoke("release(l1)"), "released")
		}
		second := s.Invoke(tracetest.Either(given("a lock"), "acquire(l1)", "get(k1)"))
		s.Call(c1, n1, "POST /acquire?owner=c1.2", "409 Conflict")
		s.Complete(second, "refused")
		s.Wait(c1, time.Minute)
		return fmt.Sprint(UnreadGrant(s.Trace(), []sim.NodeID{c1}, s.Len()))
	})
}
