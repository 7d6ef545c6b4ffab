package waits

import (
	"fmt"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
)

// poll sends a request every five seconds from one instant to another.
func (p *pipe) poll(from, to time.Duration, request, reply string) {
	p.s.every(p.from, 5*second, from, to, func() { p.ask(request).reply(reply) })
}

func TestRequestsThatKeepFailing(t *testing.T) {
	rule(t, ofAudit, "and keeps getting `", func(s *scene) {
		from, to, gap := 10*second, recent, 5*second
		if !s.given("there are three") {
			gap = 40 * second
		}
		if !s.given("they began long ago") {
			from, gap = 52*second, second
		}
		if !s.given("they go on") {
			to = 20 * second
		}
		p, reply := s.connect(n2, n1), either(s.given("the reply is an error"), "ERR no group", "none")
		s.every(n2, gap, from, to, func() { p.ask("READ group").reply(reply) })
		if !s.given("the last has failed too") {
			p.ask("READ group").reply("a job")
		}
	})
}

func TestAttemptThatIsUnderWayDoesNotEndTheRetries(t *testing.T) {
	rule(t, ofAudit, "keeps getting `ERR no group`", func(s *scene) {
		p := s.connect(n2, n1)
		p.poll(10*second, 45*second, "READ group", "ERR no group")
		s.at(n2, either(s.given("it is recent"), recent, 49*second))
		p.ask("READ group")
	})
}

func TestRepliesThatAreErrors(t *testing.T) {
	for reply, part := range map[string]string{
		"HTTP/1.1 503 Busy": "keeps", "LOADING the data": "keeps", "PANIC now": "keeps", "200 OK": "!keeps",
	} {
		rule(t, ofAudit, part, func(s *scene) { s.connect(n2, n1).poll(second, recent, "READ group", reply) })
	}
}

func TestErrorFromBeforeTheFaultsIsUsual(t *testing.T) {
	rule(t, ofAudit, "!keeps getting", func(s *scene) {
		p := s.connect(n2, n1)
		if !s.given("it came before the fault") {
			s.Fault("partition")
		}
		p.ask("READ lease").reply(either(s.given("it is the same"), "ERR not found", "ERR busy"))
		s.Fault("partition")
		p.poll(second, recent, "READ lease", "ERR not found")
	})
}

func TestErrorThatAPassingProbeHasHadIsUsual(t *testing.T) {
	rule(t, ofClient, "keeps getting `ERR exists`", func(s *scene) {
		result := either(s.given("no run has passed with it"), "failed (no table)", "ok")
		s.every(c1, 15*second, second, recent, func() {
			s.Restart(c1)
			op := s.Invoke("run()")
			s.connect(c1, n1).ask("CREATE table").reply("ERR exists")
			s.Complete(op, result)
			result = "failed (no table)"
		})
	})
}

func TestRefusedPartOfAHandshakeIsNoFailure(t *testing.T) {
	rule(t, ofAudit, "!keeps getting", func(s *scene) {
		s.every(n2, 5*second, second, recent, func() {
			p := s.connect(n2, n1).ask("[client hello 3]").reply("[(error) ERR unknown]")
			if s.given("the client goes on") {
				p.ask("get a").reply("x")
			}
		})
	})
	rule(t, ofAudit, "!keeps getting", func(s *scene) {
		command := either(s.given("it only names the library"), "[client SETINFO a]", "[client AUTH a]")
		s.every(n2, 5*second, second, recent, func() { s.connect(n2, n1).ask(command).reply("[(error) ERR unknown]") })
	})
}

func TestOneWayStreamIsNoRetry(t *testing.T) {
	rule(t, ofAudit, "!gets no reply", func(s *scene) {
		for range either(s.given("the server replies to hardly any"), 0, 20) {
			s.Call(n3, n1, "get a", "x")
		}
		p := s.connect(n2, n1)
		s.every(n2, 5*second, second, recent, func() {
			if !s.given("there is one connection") {
				p = s.connect(n2, n1)
			}
			p.ask("beat")
		})
	})
}

func TestWhyRequestsGetNoReply(t *testing.T) {
	for part, then := range map[string]func(*pipe){
		": the connection ends first":             (*pipe).reset,
		" in time":                                func(p *pipe) { p.close(); p.reply("late") },
		", on a connection that n1 no longer has": func(p *pipe) { p.far = nil },
	} {
		rule(t, ofAudit, "and gets no reply"+part, func(s *scene) {
			s.every(n2, 10*second, 5*second, 45*second, func() {
				if p := s.connect(n2, n1).ask("GET /a"); s.given("that happens to each") {
					then(p)
				}
				s.connect(n3, n2).ask("GET /b")
			})
		})
	}
}

func TestFailedOperationsLeadToTheHandlerOfTheirRequests(t *testing.T) {
	rule(t, ofClient, "path: n1 sleeps in shop.serve", func(s *scene) {
		handler := s.run(n1, "sleep", "shop.serve").ID
		s.every(c1, 15*second, second, recent, func() {
			op, p := s.Invoke("order()"), s.connect(c1, n1).ask("GET /order")
			p.far.LastReader = handler
			p.far = either(s.given("the server still has the requests"), p.far, nil)
			s.Wait(c1, second)
			p.close()
			s.Complete(op, "unknown (timeout)")
		})
	})
}

func TestAnswerThatDoesNotChange(t *testing.T) {
	rule(t, ofClient, "keeps getting `not ready`", func(s *scene) {
		p := s.connect(c1, n1)
		if !s.given("it has not asked before its operation") {
			p.ask("STATE").reply("not ready")
		}
		s.blockIn("sleep")
		p.poll(second, recent, "STATE", "not ready")
	})
	rule(t, ofClient, "keeps getting `not ready`", func(s *scene) {
		p := s.connect(c1, n1)
		p.poll(second, 6*second, "STATE", either(s.given("it once got another answer"), "ready", "not ready"))
		p.ask("STATE").reply("not ready")
		s.blockIn("sleep")
		p.poll(10*second, recent, "STATE", "not ready")
	})
	rule(t, ofClient, "keeps getting `loading`", func(s *scene) {
		s.blockIn("sleep")
		p := s.connect(c1, n1)
		s.every(c1, 5*second, second, recent, func() {
			if !s.given("it is no handshake") {
				p = s.connect(c1, n1)
			}
			p.ask(either(s.given("it is no heartbeat"), "[client info]", "[client ping]")).reply("[loading]")
		})
	})
}

func TestFailuresComeBeforePolls(t *testing.T) {
	rule(t, ofClient, "has sent `READ group`", func(s *scene) {
		s.blockIn("sleep")
		p := s.connect(c1, n1)
		s.every(c1, 5*second, second, recent, func() {
			p.ask("STATE").reply("same").ask("STATE").reply("same")
			p.ask("READ group").reply(either(s.given("it fails"), "ERR no group", "none"))
		})
	})
}

func TestRetriesAtOtherServersShareALine(t *testing.T) {
	rule(t, ofAudit, "to n1 11 times since 1.000s (and likewise to n3)", func(s *scene) {
		first, other := s.connect(n2, n1), s.connect(n2, n3)
		s.every(n2, 5*second, second, recent, func() {
			first.ask("READ a").reply("ERR no leader")
			other.ask(either(s.given("the request is alike"), "READ a", "SCAN b")).reply(either(s.given("the outcome is the same"), "ERR no leader", "ERR busy"))
		})
	})
}

func TestAnswersThatDifferAreNotQuotedAsOne(t *testing.T) {
	rule(t, ofAudit, "keeps getting answers like `ERR term", func(s *scene) {
		p, term := s.connect(n2, n1), 0
		s.every(n2, 5*second, second, recent, func() {
			term += points(1, s.given("they differ"))
			p.ask("READ a").reply(fmt.Sprint("ERR term ", term))
		})
	})
}

func TestErrorsLeadIntoTheirServer(t *testing.T) {
	rule(t, ofClient, "path: n1 has tried to connect to port 80 of n2", func(s *scene) {
		s.blockIn("sleep")
		p := s.connect(c1, n1)
		s.every(c1, 5*second, second, recent, func() {
			p.ask("GET /a")
			s.refuse(n1, n2)
			p.reply(either(s.given("the answer is an error"), "503 Busy", "200 OK"))
		})
	})
}

func TestRefusalsLeadToAServerThatDoesNotListen(t *testing.T) {
	rule(t, ofAudit, "n1 has been up since 0.000s, but does not listen there; its main goroutine sleeps", func(s *scene) {
		s.run(n1, "sleep", "main.main")
		s.every(n2, 5*second, second, recent, func() {
			if s.given("it refuses") {
				s.refuse(n2, n1)
			} else {
				s.connect(n2, n1)
			}
		})
	})
}

func TestServerThatHasBootedSinceTheLastAttemptMayListen(t *testing.T) {
	rule(t, ofAudit, "!does not listen", func(s *scene) {
		s.every(n2, 5*second, second, recent, func() { s.refuse(n2, n1) })
		if s.given("it has booted since") {
			s.at(n1, recent+second)
			s.start(n1)
		}
		s.run(n1, "sleep", "main.main")
	})
}

func TestAttemptsToConnectThatGetNoAnswer(t *testing.T) {
	rule(t, ofAudit, "and gets no answer", func(s *scene) {
		s.every(n2, 5*second, second, recent, func() {
			if client, _ := s.Sockets(n2, n1); s.given("the SYN is lost") {
				s.Lose(client.Control("tcp.Syn"))
			} else {
				s.refuse(n2, n1)
			}
		})
	})
}

func TestRetriesNameTheCommandsErrorInABatch(t *testing.T) {
	rule(t, ofAudit, "keeps getting `ERR no group`", func(s *scene) {
		p := s.connect(n2, n1)
		s.every(n2, 5*second, second, recent, func() {
			p.ask("get a; get b")
			number := 2 * (int(time.Duration(s.Now)/(5*second)) + 1)
			parts := []guests.Part{
				{Role: guests.Reply, Number: number - 1, Text: "x"},
				{Role: guests.Reply, Number: number, Text: "ERR no group"},
			}
			parts[1].Failed = s.given("the decoder has marked it")
			s.Deliver(p.server.SendPayload(guests.Payload{Title: "x; ERR no group", Parts: parts}))
		})
	})
}

func TestRequestsThatDifferInIdentifiersAreOneSeries(t *testing.T) {
	for _, format := range []string{"READ j%d", "evalsha 5e1f %d", "READ a b c %c"} {
		rule(t, ofAudit, "has sent requests like", func(s *scene) {
			p, i := s.connect(n2, n1), 'a'
			s.every(n2, 5*second, second, recent, func() {
				i++
				p.ask(fmt.Sprintf(either(s.given("their first words are equal"), format, "READ %c"), i)).reply("ERR no")
			})
		})
	}
}

func TestVainAttemptsLeadToAServerThatIsDown(t *testing.T) {
	for name, attempt := range map[string]func(*scene){
		"refused": func(s *scene) { s.refuse(c1, n1) },
		"silence": func(s *scene) {
			client, _ := s.Sockets(c1, n1)
			client.Control("tcp.Syn")
		},
		"reset": func(s *scene) { s.connect(c1, n1).ask("GET /a").reset() },
	} {
		rule(t, ofClient, "path: n1 has been down", func(s *scene) {
			s.blockIn("sleep")
			s.every(c1, second, 45*second, recent, func() {
				attempt(s)
				if name == "reset" {
					s.pipes[len(s.pipes)-1].near = nil
				}
			})
			s.exit(n1)
			if !s.given("it stays down") {
				s.start(n1)
			}
		})
	}
}

func TestRetriesThatHaveStopped(t *testing.T) {
	rule(t, ofAudit, "!keeps getting", func(s *scene) {
		p := s.connect(n2, n1)
		p.poll(second, either(s.given("three gaps have passed"), 20*second, 48*second), "READ group", "ERR no group")
		s.connect(n2, n3).poll(49*second, recent, "BEAT", "OK")
	})
}

func TestRefusalsLeadToAServerThatKeepsExiting(t *testing.T) {
	rule(t, ofClient, "path: n1 has exited", func(s *scene) {
		s.blockIn("sleep")
		s.every(c1, 5*second, second, recent, func() {
			s.refuse(c1, n1)
			if s.given("it exits each time") {
				s.exit(n1)
				s.start(n1)
			}
		})
		s.run(n1, "sleep", "main.main")
	})
}

func TestRetriesOnALostConnectionGoBackToItsFault(t *testing.T) {
	rule(t, ofAudit, "[drop_connection]", func(s *scene) {
		p := s.connect(n2, n1)
		s.Call(n3, n1, "get a; get a; get a", "x; x; x")
		s.every(n2, 20*second, second, 41*second, func() { p.ask("get a") })
		s.at(n1, recent+4*second)
		if s.given("a fault has dropped it") {
			p.drop()
		}
	})
}

func TestPollsAreToldOnlyOfANodeThatIsHeldUp(t *testing.T) {
	rule(t, ofAudit, "keeps getting `none`", func(s *scene) {
		if s.given("it has an open operation") {
			s.blockIn("sleep")
		}
		p := s.connect(c1, n1)
		p.poll(second, 6*second, "POP jobs", "a job")
		p.poll(10*second, recent, "POP jobs", "none")
	})
}

func TestLinkedRetriesComeFirst(t *testing.T) {
	rule(t, ofClient, "path: c1 has sent `GET c1.3`", func(s *scene) {
		s.blockIn("sleep")
		s.Invoke("get(k)")
		p := s.connect(c1, n1)
		s.every(c1, 5*second, second, recent, func() {
			p.ask("STATE").reply("same").ask("STATE").reply("same")
			p.ask(either(s.given("they have the operation's id"), "GET c1.3", "GET c1.4")).reply("none")
		})
	})
}

func TestRefusalsFromBeforeARestartArePast(t *testing.T) {
	const past = "n2 tried to connect to port 80 of n1 3 times from 1.000s to 41.000s, and was refused; " +
		"it has not retried that with n1, which has been up since 45.000s"
	rule(t, ofAudit, past, func(s *scene) {
		s.exit(n1)
		s.every(n2, 20*second, second, 41*second, func() { s.refuse(n2, n1) })
		s.at(n3, 45*second)
		if s.given("the server is back") {
			s.start(n1)
		}
		if !s.given("no attempt is under way") {
			s.at(n2, recent)
			client, _ := s.Sockets(n2, n1)
			client.Control("tcp.Syn")
		}
	})
}

func TestErrorsFromBeforeTheEndOfTheFaultsArePast(t *testing.T) {
	rule(t, ofAudit, "and got `ERR no quorum`; it has not retried that with n1", func(s *scene) {
		p := s.connect(n2, n1)
		s.Fault("partition")
		s.every(n2, 20*second, second, 41*second, func() { p.ask("READ group").reply("ERR no quorum") })
		if s.given("a fault has healed since") {
			s.Add(sim.KindHeal, 0, 0, "", "")
		}
	})
}

// The lines are asides, so the root stays. The long gap between the queries must not hide the silence.
func TestOperationWithoutAThreadIsFollowedIntoItsServer(t *testing.T) {
	trace := traceOf(nil, func(s *scene) {
		p := s.connect(n2, n1)
		s.every(n2, 30*second, second, 31*second, func() { p.ask("READ notes").reply("none") })
		s.losePower(n1)
		s.Call(n3, n2, "GET /health", "200 OK")
		s.every(n2, second, 32*second, 35*second, func() { s.refuse(n2, n1) })
		s.Invoke("run()")
		s.connect(c1, n2).ask("GET /query")
	})
	want(t, linesOf(trace, ofClient), "path: c1's run()", "path: aside: c1 has waited", "`GET /query`, which n2 has read but not answered",
		"aside: n2 last tried to connect to n1 at 35.000s, and was refused, like its 3 earlier attempts since 32.000s; it has sent no request since")
}
