package activity

import (
	"strings"
	"testing"

	"distsim/internal/guests"
	"distsim/sim"
)

func TestWhatANodeIsDoingAtAFault(t *testing.T) {
	var idle, serving, between, over uint64
	trace, events := play(func(s *script) {
		client, server := s.Dial(n1, n2)
		idle = s.Len()
		s.Exchange(client, server, "begin", "BEGIN")
		s.Deliver(client.Send("UPDATE a"))
		s.Disk(n2, "wal", sim.KindWrite, sim.KindSync)
		serving = s.Len()
		s.Disk(n2, "wal", sim.KindSynced)
		s.Deliver(server.Send("UPDATE 1"))
		between = s.Add(sim.KindFault, 0, 0, "", "")
		s.Exchange(client, server, "commit", "COMMIT")
		over = s.Add(sim.KindFault, 0, 0, "", "")
	})
	for _, c := range []struct {
		node sim.NodeID
		at   uint64
		want string
	}{
		{n2, idle, ""},
		{n2, serving, `while serving UPDATE a from n1 in an open transaction and syncing "wal"`},
		{n1, serving, "while waiting for the reply of n2 to UPDATE a in an open transaction"},
		{n1, between, "while a transaction of n1 is open, after UPDATE a"},
		{n1, over, ""},
	} {
		if got := Doing(trace, events, c.node, trace.At(c.at)); got != c.want {
			t.Errorf("%v at #%d: got %q, want %q", c.node, c.at, got, c.want)
		}
	}
}

func TestANodeIsNotDoingWhatIsOver(t *testing.T) {
	long := "MULTI" + strings.Repeat("; SET a b", 30)
	for name, c := range map[string]struct{ request, reply, want string }{
		"cut value":    {`MULTI; HSET a b '{"c": "d…'; EXEC`, "OK; QUEUED; (1)", "!while"},
		"without EXEC": {long, "OK" + strings.Repeat("; QUEUED", 30), "a transaction of n1 is open"},
		"one-way":      {"gossip a", "", "!while"},
		"blocking":     {"blpop a 0", "", "while serving blpop a 0"},
	} {
		trace, events := play(func(s *script) {
			client, server := s.Dial(n1, n2)
			s.Deliver(client.Send(c.request))
			if c.reply != "" {
				s.Deliver(server.Send(c.reply))
			}
		})
		t.Run(name, func(t *testing.T) { want(t, Doing(trace, events, n2, trace.At(trace.Len)), c.want) })
	}
}

func TestANodeDoesNotWaitForARequestThatItHasCancelled(t *testing.T) {
	var before uint64
	trace, events := play(func(s *script) {
		client, _ := s.Dial(n1, n2)
		part := guests.Part{Role: guests.Request, Number: 1, Text: "GET /a"}
		s.Deliver(client.SendPayload(guests.Payload{Protocol: guests.HTTP2, Title: part.Text, Parts: []guests.Part{part}}))
		before = s.Len()
		part.Text, part.Continues, part.Cancels = "RST_STREAM CANCEL /a", true, true
		s.Deliver(client.SendPayload(guests.Payload{Protocol: guests.HTTP2, Title: part.Text, Parts: []guests.Part{part}}))
	})
	want(t, Doing(trace, events, n1, trace.At(before)), "waiting for the reply of n2 to GET /a")
	want(t, Doing(trace, events, n1, trace.At(trace.Len)), "!waiting")
}
