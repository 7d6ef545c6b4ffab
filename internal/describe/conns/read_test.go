package conns

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/internal/text/words"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

type (
	script = tracetest.Script
	given  = tracetest.Given
)

var n1, n2, n3 = sim.Server(1), sim.Server(2), sim.Server(3)

func either[T any](condition bool, ifTrue, ifFalse T) T {
	return tracetest.Either(condition, ifTrue, ifFalse)
}

// describe spells the connections of a trace, with a line for each message.
func describe(t *sim.Trace) (text string) {
	flags := func(all map[string]bool) (set string) {
		for _, name := range slices.Sorted(maps.Keys(all)) {
			set += either(all[name], " "+name, "")
		}
		return set + "\n"
	}
	for i, c := range Of(t, t.Len).Conns {
		text += fmt.Sprint("conn ", i+1, flags(map[string]bool{"unpaired": c.Unpaired, "replaced": c.Replaced, "dropped": c.Dropped != nil,
			"closed": c.ClosedBefore(t.At(t.Len)), "ended": c.EndArrived != nil}))
		for _, m := range c.Messages {
			withdrawn := slices.ContainsFunc(m.Exchanges, func(x *Exchange) bool { return x.Withdrawn })
			text += "<" + words.Join(" → ", m.Text, m.Answer) + ">" + flags(map[string]bool{
				"unanswered": m.Unanswered(), "withdrawn": withdrawn, "disturbed": m.Disturbed(), "stale": m.Stale, "opaque": m.Opaque,
				"held": m.Readable != m.Arrived, "failed": m.Failed(),
			})
		}
	}
	return text
}

// rule checks the connections of a script for a part, and those of each control for the opposite. The first is from n1 to n2.
func rule(t *testing.T, part string, play func(s *script, client, server tracetest.Socket, given given)) {
	t.Helper()
	tracetest.Rule(t, part, func(given given) string {
		s := tracetest.New()
		client, server := s.Dial(n1, n2)
		play(s, client, server, given)
		s.Wait(n3, time.Minute)
		return describe(s.Trace())
	})
}

// payload has one part.
func payload(protocol guests.Protocol, part guests.Part) guests.Payload {
	title := either(part.Housekeeping, "["+part.Text+"]", part.Text)
	return guests.Payload{Protocol: protocol, Title: title, Parts: []guests.Part{part}, Housekeeping: part.Housekeeping}
}

func request(number int, text string) guests.Part {
	return guests.Part{Role: guests.Request, Number: number, Text: text}
}

func reply(number int, text string) guests.Part {
	return guests.Part{Role: guests.Reply, Number: number, Text: text}
}

func TestWithdrawnRequest(t *testing.T) {
	rule(t, "<GET /a> unanswered withdrawn", func(s *script, client, _ tracetest.Socket, given given) {
		s.Deliver(client.SendPayload(payload(guests.HTTP2, request(1, "GET /a"))))
		reset := request(either(given("the reset is of its stream"), 1, 7), "RST_STREAM")
		reset.Continues, reset.Cancels = true, given("it cancels")
		s.Deliver(client.SendPayload(payload(guests.HTTP2, reset)))
	})
}

func TestOpenRequestOfAnUntrackedConnectionMayBeAnswered(t *testing.T) {
	rule(t, "conn 1 unpaired\n<get a>\n", func(s *script, client, server tracetest.Socket, given given) {
		s.Deliver(client.Send("get a"))
		s.Deliver(server.SendPayload(guests.Payload{Title: "x", Untracked: given("the decoder has lost track")}))
		s.Deliver(server.SendPayload(guests.Payload{Title: "y"}))
	})
}

func TestDatagramsAreNotPairedOrJoined(t *testing.T) {
	rule(t, "conn 2 unpaired\n<a>\n<b>\n", func(s *script, _, _ tracetest.Socket, given given) {
		client, _ := either(given("there is no handshake"), s.Sockets, s.Dial)(n1, n2)
		client.Send("a")
		client.Send("b")
	})
}

func TestRepliesThatCannotBeToldApart(t *testing.T) {
	for _, unreadable := range []string{"", "(0x0102)"} {
		rule(t, "unpaired", func(s *script, client, server tracetest.Socket, given given) {
			s.Deliver(client.Send("a"))
			s.Deliver(client.Send("b"))
			s.Deliver(server.Send("x"))
			s.Deliver(server.Send(either(given("one is unreadable"), unreadable, "y")))
		})
	}
	rule(t, "<a → x>", func(s *script, client, server tracetest.Socket, given given) {
		if sent := client.Send("a"); given("the request has arrived") {
			s.Deliver(sent)
		}
		s.Deliver(server.Send("x"))
	})
}

func TestSegmentsOfOneStepAreOneMessage(t *testing.T) {
	type piece struct {
		text                    string
		housekeeping, continues bool
	}
	for _, c := range []struct {
		protocol guests.Protocol
		pieces   []piece
		want     string
	}{
		{guests.Redis, []piece{{text: "get a"}, {text: "get b"}}, "<get a; get b>"},
		{guests.Redis, []piece{{"hello", true, false}, {"ping", true, false}}, "<[hello; ping]>"},
		{guests.Redis, []piece{{"hello", true, false}, {text: "get a"}, {"ping", true, false}}, "<hello; get a; ping>"},
		{guests.Redis, []piece{{text: "get a"}, {}}, "<get a>"},
		{guests.Postgres, []piece{{"Parse", true, false}, {text: "SELECT a"}, {"Sync", true, false}, {text: "END"}}, "<SELECT a; END>"},
		{guests.HTTP2, []piece{{text: "POST /a"}, {"… body", false, true}, {"PING", true, false}}, "<POST /a body>"},
		{guests.TLS, []piece{{text: "TLS"}, {text: "TLS"}}, "<TLS> opaque"},
	} {
		rule(t, c.want, func(_ *script, client, _ tracetest.Socket, _ given) {
			for i, p := range c.pieces {
				part := request(i+1, p.text)
				part.Housekeeping, part.Continues = p.housekeeping, p.continues
				client.SendPayload(payload(c.protocol, part))
			}
		})
	}
}

func TestBodyOfALaterStepBelongsToItsRequest(t *testing.T) {
	rule(t, "<POST /a body>", func(s *script, client, _ tracetest.Socket, given given) {
		s.Deliver(client.SendPayload(payload(guests.HTTP1, request(1, "POST /a"))))
		body := request(1, "… body")
		body.Continues = given("it continues the request")
		s.Deliver(client.SendPayload(payload(guests.HTTP1, body)))
	})
}

func TestFragmentIsNoMessage(t *testing.T) {
	rule(t, "!<", func(_ *script, client, _ tracetest.Socket, given given) {
		client.SendPayload(guests.Payload{Fragment: given("another segment shows it")})
	})
}

func TestHousekeepingOfPostgresIsLeftOutOfAnAnswer(t *testing.T) {
	rule(t, "→ done>", func(s *script, client, server tracetest.Socket, given given) {
		protocol, parse, parsed := either(given("it is PostgreSQL"), guests.Postgres, guests.Redis), request(1, "Parse"), reply(1, "parsed")
		parse.Housekeeping, parsed.Failed = given("it is housekeeping"), !given("it has succeeded")
		s.Deliver(client.SendPayload(guests.Payload{Protocol: protocol, Title: "a", Parts: []guests.Part{parse, request(2, "a")}}))
		s.Deliver(server.SendPayload(guests.Payload{Protocol: protocol, Title: "done", Parts: []guests.Part{parsed, reply(2, "done")}}))
	})
}

func TestWhichMessagesAreDisturbed(t *testing.T) {
	rule(t, "<get a> disturbed", func(s *script, client, _ tracetest.Socket, given given) {
		if sent := client.Send("get a"); given("it is lost") {
			s.Add(sim.KindTimer, n2, 0, "", "")
			s.Step = sent
			s.Add(sim.KindMiss, n2, n1, "", "")
		}
	})
	rule(t, "<get a> stale unanswered", func(s *script, client, _ tracetest.Socket, given given) {
		if given("it is for the process before a restart") {
			s.Restart(n2)
		}
		s.Deliver(client.Send("get a"))
	})
	rule(t, "<get c → x> disturbed", func(s *script, client, server tracetest.Socket, given given) {
		s.Exchange(client, server, "get a", "x")
		s.Deliver(client.Send("get c"))
		sent := server.Send("x")
		s.Wait(n1, either(given("its reply is late"), time.Second, 0))
		s.Deliver(sent)
	})
	rule(t, "<get a → x> disturbed", func(s *script, client, server tracetest.Socket, given given) {
		sent := client.Send("get a")
		s.Wait(n1, either(given("the client closes later than it asks"), time.Millisecond, 0))
		client.Control("tcp.Fin")
		s.Deliver(sent)
		s.Deliver(server.Send("x"))
	})
}

func TestMessageIsHeldUntilThoseBeforeItArrive(t *testing.T) {
	rule(t, "<get b> held", func(s *script, client, _ tracetest.Socket, given given) {
		first := client.Send("get a")
		s.Wait(n1, time.Millisecond)
		if !given("it overtakes another") {
			s.Deliver(first)
		}
		s.Deliver(client.Send("get b"))
		s.Deliver(first)
	})
}

func TestEndsOfAConnection(t *testing.T) {
	rule(t, "conn 1 closed ended", func(s *script, _, server tracetest.Socket, given given) {
		s.Deliver(server.Packet("tcp:80", guests.Packet{Size: 1, Fin: given("data has the FIN"), ByFault: !given("the server has sent it")}))
	})
	rule(t, "conn 1 closed\n", func(s *script, client, _ tracetest.Socket, _ given) { s.Deliver(client.Control("tcp.Fin")) })
	rule(t, "conn 1 replaced\nconn 2", func(_ *script, client, _ tracetest.Socket, given given) {
		client.Packet("tcp.Syn", guests.Packet{Resent: !given("the SYN is a new one")})
	})
}

func TestFaultThatDropsConnections(t *testing.T) {
	rule(t, "conn 1 dropped", func(s *script, client, _ tracetest.Socket, given given) {
		from, to := either(given("it is on the client"), n1, n3), either(given("and on the server"), n2, n3)
		s.Fault(either(given("it drops"), "drop_connection", "hold_connection"), from, to)
		if sent := client.Send("get a"); !given("nothing arrives after it") {
			s.Deliver(sent)
		}
	})
	rule(t, "!conn 2 dropped", func(s *script, client, _ tracetest.Socket, given given) {
		s.Dial(n1, n2)
		s.Fault("drop_connection", n1, n2).Send = either(given("it has taken a packet of another"), client.Send("get a"), 0)
	})
	rule(t, "!conn 2 dropped", func(s *script, _, _ tracetest.Socket, _ given) {
		s.Fault("drop_connection", n1, n2)
		s.Dial(n1, n2)
	})
}

func TestQueryOfPostgresHasSeveralCommands(t *testing.T) {
	for protocol, want := range map[guests.Protocol]int{guests.Postgres: 2, guests.Redis: 1} {
		if got := connOf(protocol, ">1:a; b").Messages[0].Commands(); len(got) != want {
			t.Errorf("%s: got %q, want %d commands", protocol, got, want)
		}
	}
}

func TestPiecesOfARequestAreOneExchange(t *testing.T) {
	if got := connOf(guests.HTTP1, ">1:POST /a", ">+1:… body").Exchange(1).Text; got != "POST /a body" {
		t.Errorf("got %q, want the request with its body", got)
	}
}

func TestStreamThatFailsLaterHasFailed(t *testing.T) {
	m := connOf(guests.HTTP2, ">1:GET /a", "<1:200 OK", "<+!1:RST_STREAM", "<+1:… x").Messages[0]
	if !m.Failed() || m.Answer != "200 OK; RST_STREAM" {
		t.Errorf("got %q, failed: %v; want the failure after the status", m.Answer, m.Failed())
	}
}

func TestCopyOfASegmentIsNoMessage(t *testing.T) {
	rule(t, "!<get a> unanswered\n<get a>", func(s *script, client, _ tracetest.Socket, given given) {
		s.Deliver(client.Send("get a"))
		again := client.Send("get a")
		s.Record(again).Copy = either[uint8](given("the network has made it"), 1, 0)
		s.Deliver(again)
	})
}

func TestRestartedServerAcceptsAConnectionAnew(t *testing.T) {
	rule(t, "!stale", func(s *script, client, server tracetest.Socket, given given) {
		s.Restart(n2)
		if given("it has sent a SYN-ACK") {
			s.Deliver(server.Control("tcp.SynAck"))
		}
		s.Deliver(client.Send("get a"))
	})
}

func TestARetransmissionIsOfTheSegmentWithItsNumber(t *testing.T) {
	trace := tracetest.Play(func(s *script) {
		client, _ := s.Dial(n1, n2)
		beat := func(number int64, resent bool) uint64 {
			s.Wait(n1, time.Millisecond)
			return client.Packet("tcp:80", guests.Packet{Size: 4, Checksum: 7, Number: number, Resent: resent, Payload: guests.Payload{Title: "beat"}})
		}
		s.Lose(beat(1, false))
		s.Deliver(beat(2, false))
		s.Deliver(beat(1, true))
	})
	messages := lastConn(trace).Messages
	if len(messages) != 2 || messages[0].Lost() || messages[1].Readable != messages[0].Arrived {
		t.Errorf("want two messages that can be read once the first has arrived, got:\n%s", describe(trace))
	}
}

func TestPostgresSaysWhetherATransactionIsOpen(t *testing.T) {
	for _, open := range []int{0, 1} {
		trace := tracetest.Play(func(s *script) {
			client, server := s.Dial(n1, n2)
			payload := func(role guests.Role, text string, session *guests.Session) guests.Payload {
				return guests.Payload{Protocol: guests.Postgres, Title: text, Parts: []guests.Part{{Role: role, Number: 1, Text: text}}, Session: session}
			}
			s.Deliver(client.SendPayload(payload(guests.Request, "DO $$ DECLARE x int; BEGIN …", nil)))
			s.Deliver(server.SendPayload(payload(guests.Reply, "DO", &guests.Session{Transaction: open})))
		})
		c := lastConn(trace)
		if got := c.TransactionAfter(c.Messages[0].Sent.Seq) != nil; got != (open != 0) {
			t.Errorf("the session has the transaction %d, but one is open: %t", open, got)
		}
	}
}

func lastConn(t *sim.Trace) *Conn {
	all := Of(t, t.Len).Conns
	return all[len(all)-1]
}
