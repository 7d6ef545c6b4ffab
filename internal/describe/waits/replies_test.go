package waits

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests"
)

func TestReplyThatCannotCome(t *testing.T) {
	rule(t, ofAudit, "for the reply to `POP jobs`, on a connection that n1 lost in its crash", func(s *scene) {
		for range either(s.given("the server replies to most requests"), 0, 5) {
			s.connect(n3, n1).ask("gossip")
		}
		p, old := s.connect(n2, n1), s.given("the request is old")
		if old {
			p.ask("POP jobs")
		}
		if !s.given("it has no reply") {
			p.reply("none")
		}
		s.at(n1, either(s.given("the crash is old"), second, recent+4*second))
		s.Restart(n1)
		if !old {
			s.at(n2, recent)
			p.ask("POP jobs")
		}
		if !s.given("the client does not know") {
			p.reset()
		}
		if !s.given("it keeps the connection") {
			p.close()
		}
	})
}

func TestRequestIsNotServedForEver(t *testing.T) {
	rule(t, ofAudit, "!hint: n2 has waited", func(s *scene) {
		for range either(s.given("the node replies to most requests"), 0, 5) {
			s.connect(n3, n2).ask("gossip")
		}
		in := s.connect(n3, n2).ask("GET /job")
		if !s.given("it has yet to reply") {
			in.reply("OK")
		}
		if !s.given("its process has got the request") {
			s.Restart(n2)
		}
		s.at(n2, either(s.given("that was not long ago"), second, 40*second))
		s.connect(n2, n1).ask("POP jobs")
		s.losePower(n1)
	})
}

func TestLostRepliesAreToldOnceForEachVerb(t *testing.T) {
	trace := traceOf(nil, func(s *scene) {
		for _, request := range []string{"POP a", "POP b", "ACK c", "PUT d"} {
			s.connect(n2, n1).ask(request)
		}
		s.losePower(n1)
		s.Log(n2, "cannot reach n1")
	})
	want(t, linesOf(trace, ofAudit), "hint: n2 has waited since 0.002s for the reply to `POP a`", "!POP b", "ACK c", "PUT d",
		"aside: n2 logged its last error")
}

func TestWhatHasBecomeOfARequest(t *testing.T) {
	for part, then := range map[string]func(*scene, *pipe){
		"which n1 has not even accepted": func(_ *scene, p *pipe) { p.far.Queued = true },
		"which n1 has not read":          func(_ *scene, p *pipe) { p.far.Unread = 9 },
		"which n1 has received": func(s *scene, p *pipe) {
			p.far, s.states[n1].Partial = nil, true
		},
		"which n1 sent at 0.004s, but which has not arrived":              func(s *scene, p *pipe) { s.Lose(p.server.Send("OK")) },
		"that n1 no longer has":                                           func(_ *scene, p *pipe) { p.far = nil },
		"that was reset at 0.005s, and that it has not closed":            func(_ *scene, p *pipe) { p.reset() },
		"that was closed by n1":                                           func(s *scene, p *pipe) { s.Deliver(p.server.Control("tcp.Fin")) },
		"that n1 lost in its exit at 0.004s; set a timeout or keep-alive": func(s *scene, _ *pipe) { s.exit(n1) },
		"that a fault dropped at 0.004s; set a timeout <":                 func(_ *scene, p *pipe) { p.drop() },
		"; keep-alive only begins after 2h0m0s": func(_ *scene, p *pipe) {
			p.far, p.near.KeepAlive = nil, 2*time.Hour
		},
		"no longer has; set a timeout <": func(_ *scene, p *pipe) { p.far, p.near.KeepAlive = nil, second },
		"; its current call times out at 3600.000s": func(s *scene, p *pipe) {
			p.far, p.near.Reader = nil, 1
			s.states[c1].Threads[0].Due = time.Hour
		},
	} {
		rule(t, ofClient, part, func(s *scene) {
			if p := s.order(n1, "GET /a"); s.given("that has happened") {
				then(s, p)
			}
		})
	}
}

func TestRequestThatHasNotArrived(t *testing.T) {
	rule(t, ofClient, "the request has not reached n1", func(s *scene) {
		s.blockIn("select")
		if sent := s.connect(c1, n1).client.Send("GET /a"); !s.given("it is lost") {
			s.Deliver(sent)
		}
	})
}

func TestWithdrawnRequestIsNotAwaited(t *testing.T) {
	rule(t, ofClient, "for the reply to `GET /b`", func(s *scene) {
		s.blockIn("select")
		p := s.connect(c1, n1)
		send := func(part guests.Part) {
			s.Deliver(p.client.SendPayload(guests.Payload{Protocol: guests.HTTP2, Title: part.Text, Parts: []guests.Part{part}}))
		}
		send(guests.Part{Role: guests.Request, Number: 1, Text: "GET /a"})
		send(guests.Part{Role: guests.Request, Number: 2, Text: "GET /b"})
		if s.given("the older one is cancelled") {
			send(guests.Part{Role: guests.Request, Number: 1, Text: "RST_STREAM", Continues: true, Cancels: true})
		}
	})
}

func TestAnyDataAnswersOnAnUnpairedConnection(t *testing.T) {
	rule(t, ofClient, "for the reply to a message (9 B)", func(s *scene) {
		p := s.order(n1, "").ask("")
		if !s.given("the server is silent") {
			p.reply("")
		}
	})
}

func TestWaitToConnectLeadsToAServerThatIsDown(t *testing.T) {
	const down = "n1 to accept a connection to port 80 <that thread is blocked on its connection>\n" +
		"path: n1 has been down since its exit at 0.000s: exited"
	rule(t, ofClient, down, func(s *scene) {
		s.exit(n1)
		if !s.given("it stays down") {
			s.start(n1)
		}
		reader := s.blockIn("IO wait").ID
		client, _ := s.Sockets(c1, n1)
		client.Control("tcp.Syn")
		k := client.State()
		k.Writer = reader
		s.states[c1].Sockets = []guests.Socket{k}
	})
}

func TestWaitForDataNamesTheLastRequest(t *testing.T) {
	rule(t, ofClient, "for data from n1 after `HELLO`", func(s *scene) {
		reader, p := s.blockIn("IO wait").ID, s.connect(c1, n1)
		p.near.Reader = reader
		if s.given("there is one") {
			p.ask("HELLO").reply("OK")
		}
	})
}

func TestOfSeveralOpenRequestsTheLikeliestIsFollowed(t *testing.T) {
	rule(t, ofClient, "reply to `GET /b`", func(s *scene) {
		s.order(n1, "GET /a")
		s.connect(c1, n2).ask("GET /b")
		if s.given("its connection is broken") {
			s.losePower(n2)
		}
	})
	rule(t, ofClient, "reply to `GET /b", func(s *scene) {
		s.blockIn("select")
		s.Invoke("get(k)")
		s.connect(c1, n1).ask("GET /a")
		s.connect(c1, n2).ask(either(s.given("it has a link"), "GET /b/c1.3", "GET /b"))
	})
	rule(t, ofClient, "!for the reply", func(s *scene) {
		if s.given("it is older than the operation") {
			s.connect(c1, n1).ask("GET /a")
		} else {
			s.order(n1, "GET /a")
		}
		s.blockIn("select")
	})
	rule(t, ofClient, "for the reply", func(s *scene) {
		for range either(s.given("the server replies to most requests"), 0, 5) {
			s.connect(n3, n1).ask("gossip")
		}
		s.blockIn("select")
		s.at(c1, either(s.given("the request is old"), second, recent))
		s.connect(c1, n1).ask("GET /a")
	})
}

func TestThreadThatReadsALostConnection(t *testing.T) {
	rule(t, ofAudit, "goroutine 1 of n2 waits to read from n1 in q.pop", func(s *scene) {
		s.states[n2].Native = !s.given("it is of a Go program")
		reader := s.run(n2, "IO wait", "q.pop").ID
		s.connect(n2, n1).ask("POP jobs").near.Reader = reader
		s.losePower(n1)
	})
}

func TestThreadThatTurnsToALostConnectionLater(t *testing.T) {
	rule(t, ofAudit, "has been blocked on its lost connection", func(s *scene) {
		reader := s.run(n2, either(s.given("it is no event loop"), "read", "epoll_wait"))
		reader.Since = either(s.given("it came after the crash"), 10*second, second)
		reader.Since = either(s.given("that was long ago"), reader.Since, recent)
		reader.Due = either(s.given("it has no timeout"), 0, time.Hour)
		s.connect(n2, n1).ask("POP jobs").near.Reader = reader.ID
		s.at(n1, 2*second)
		s.losePower(n1)
	})
}

func TestBrokenConnectionComesBeforeAnIntactOne(t *testing.T) {
	rule(t, ofClient, "path: c1 has waited since 0.006s for the reply to `GET /b`", func(s *scene) {
		s.order(n1, "GET /a")
		s.connect(c1, n2).ask("GET /b")
		if s.given("it is broken") {
			s.losePower(n2)
		}
	})
}

func TestRequestBeforeAnAnsweredOneIsNotAwaited(t *testing.T) {
	rule(t, ofClient, "!for the reply to `get a`", func(s *scene) {
		p := s.order(n1, "get a")
		s.Lose(p.server.Send("x"))
		p.ask("get b")
		if s.given("a later reply has arrived") {
			p.reply("y")
		}
	})
}

func TestSocketOfALaterConnectionIsNotThatOfAnEarlierOne(t *testing.T) {
	rule(t, ofClient, "!for the reply", func(s *scene) {
		if p := s.order(n1, "GET /a"); s.given("it has the same ports") {
			p.client.Control("tcp.Syn")
		}
	})
}

func TestWaitForDataLeadsIntoItsServer(t *testing.T) {
	rule(t, ofClient, "for data from n1 after `SUBSCRIBE news`"+linked(evidence.Blocks)+"\npath: n1 sleeps", func(s *scene) {
		reader := s.blockIn("IO wait").ID
		p := s.connect(c1, n1).ask("SUBSCRIBE news").reply("OK").ask("HELLO").reply("OK")
		p.near.Reader, p.far.LastReader = reader, either(s.given("a thread serves it"), s.run(n1, "sleep", "q.serve").ID, 0)
	})
}

func TestServerIsEnteredOnce(t *testing.T) {
	rule(t, ofClient, "!`GET /d`", func(s *scene) {
		s.order(n1, "GET /a")
		s.connect(n1, n2).ask("GET /b")
		back := either(s.given("the chain returns to it"), n1, n3)
		s.connect(n2, back).ask("GET /c")
		s.connect(back, n2).ask("GET /d")
	})
}

func TestLostReplyOfAPipelineWasSent(t *testing.T) {
	for _, answersAll := range []bool{false, true} {
		rule(t, ofClient, "the reply to `get b`, which n1 sent at 0.005s, but which has not arrived", func(s *scene) {
			p := s.order(n1, "get a; get b; get c").reply("x")
			s.Lose(p.server.Send("y"))
			if s.Wait(n1, second); answersAll {
				s.Lose(p.server.Send("z"))
			}
		})
	}
}

func TestBlockedThreadFollowsItsConnection(t *testing.T) {
	trace := traceOf(nil, func(s *scene) {
		reader := s.run(n2, "read")
		reader.Since = 10 * second
		s.connect(n2, n1).ask("POP jobs").near.Reader = reader.ID
		s.connect(n2, n1).ask("ACK job")
		s.losePower(n1)
	})
	before, _, _ := strings.Cut(linesOf(trace, ofAudit), "blocked on its lost connection")
	want(t, before, "POP jobs", "!ACK job")
}

func TestWaitInsideTLSAfterAHandshakeInClear(t *testing.T) {
	rule(t, ofClient, "for the reply to a message (TLS)", func(s *scene) {
		s.blockIn("select")
		p, encrypted := s.connect(c1, n1), guests.Payload{Protocol: guests.TLS, Title: "TLS"}
		p.statement(1, "encryption request", &guests.Session{})
		s.Deliver(p.client.SendPayload(encrypted))
		if !s.given("the server is silent") {
			s.Deliver(p.server.SendPayload(encrypted))
		}
	})
}

func TestWaitForTheNextReplyOfAStream(t *testing.T) {
	rule(t, ofClient, "for the reply to `gRPC /Renew 2`", func(s *scene) {
		s.blockIn("select")
		p := s.connect(c1, n1)
		payload := func(part guests.Part) guests.Payload {
			part.Number = 1
			return guests.Payload{Protocol: guests.HTTP2, Title: part.Text, Parts: []guests.Part{part}}
		}
		s.Deliver(p.client.SendPayload(payload(guests.Part{Role: guests.Request, Text: "gRPC /Renew 1"})))
		s.Deliver(p.server.SendPayload(payload(guests.Part{Role: guests.Reply, Text: "gRPC reply"})))
		s.Deliver(p.client.SendPayload(payload(guests.Part{Role: guests.Request, Text: "gRPC /Renew 2", Continues: true})))
		if !s.given("the server is silent") {
			s.Deliver(p.server.SendPayload(payload(guests.Part{Role: guests.Reply, Text: "gRPC reply", Continues: true})))
		}
	})
}
