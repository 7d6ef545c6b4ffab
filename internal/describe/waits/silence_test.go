package waits

import (
	"fmt"
	"testing"
	"time"

	"distsim/sim"
)

// beat keeps n2 from being quiet.
func (s *scene) beat() { s.connect(n2, n3).poll(40*second, end-second, "BEAT", "OK") }

func TestPollWhoseLastWasCutOff(t *testing.T) {
	rule(t, ofAudit, "n2 has not sent `POP jobs` to n1", func(s *scene) {
		p := s.connect(n2, n1)
		if !s.given("it is sent of the node's own accord") {
			s.connect(n3, n2).ask("GET /job")
		}
		s.every(n2, second, second, either(s.given("it was periodic"), 4*second, second), func() { p.ask("POP jobs").reply("none") })
		s.at(n2, 5*second)
		p.ask("POP jobs")
		if !s.given("the last has no reply") {
			p.reply("none")
		}
		if s.given("no reply can come") {
			p.reset()
		}
		if !s.given("no other server has taken over") {
			s.Call(n2, n3, "POP jobs", "none")
		}
		s.beat()
	})
}

func TestBlockingReadThatWasCutOff(t *testing.T) {
	rule(t, ofAudit, "after 2 such requests; the last got no reply, on a connection that was reset", func(s *scene) {
		p := s.connect(n2, n1).ask("POP jobs")
		s.Wait(n1, either(s.given("the server has held one"), second, 0))
		p.reply("a job").ask("POP jobs").reset()
		s.beat()
	})
	rule(t, ofAudit, "n2 has not sent `POP jobs`", func(s *scene) {
		p := s.connect(n2, n1).ask("POP jobs")
		s.Wait(n1, either(s.given("the server has held it"), second, 0))
		p.reset()
		s.beat()
	})
}

func TestPeriodicRequestThatEndsAtAFault(t *testing.T) {
	rule(t, ofAudit, "as it did about every 5.000s [partition]", func(s *scene) {
		s.connect(n2, n1).poll(second, 11*second, either(s.given("it is no housekeeping"), "set lease", "[client lease]"), "OK")
		s.at(n1, either(s.given("the fault is near"), 12*second, 30*second))
		s.Fault(either(s.given("it disturbs"), "partition", "clock_offset"), either(s.given("it reaches the node"), n1, c1))
		s.beat()
	})
}

func TestABurstIsNoPeriodicRequest(t *testing.T) {
	rule(t, ofAudit, "as it did about every 0.050s", func(s *scene) {
		const gap = second / 20
		p := s.connect(n2, n1)
		s.every(n2, gap, second, either(s.given("it has lasted"), 2*second, second+5*gap), func() { p.ask("SHOW version").reply("15") })
		s.Fault("partition", n1)
		s.beat()
	})
}

func TestAPollThatHasMovedToAnotherNode(t *testing.T) {
	rule(t, ofAudit, "before its restart at 11.002s; n3 has sent it since", func(s *scene) {
		s.connect(n2, n1).poll(second, 11*second, "set lease", "OK")
		s.Fault("partition")
		if s.given("it has restarted") {
			s.start(n2)
		}
		s.connect(n3, n1).ask(either(s.given("another sends the same"), "set lease", "set other")).reply("OK")
		s.beat()
	})
}

func TestRequestsForClientsAreNoPoll(t *testing.T) {
	rule(t, ofAudit, "has not sent `UNWATCH`", func(s *scene) {
		p, caller := s.connect(n2, n1), s.connect(n3, n2)
		s.every(n2, second, second, 4*second, func() {
			if s.given("it was sent of the node's own accord") {
				s.Wait(n2, time.Millisecond)
				p.ask("UNWATCH").reply("OK")
				return
			}
			caller.ask("POST /job")
			p.ask("UNWATCH").reply("OK")
			caller.reply("200 OK")
		})
		s.at(n2, 5*second+time.Millisecond)
		p.ask("UNWATCH").reply("OK")
		s.Fault("partition")
		s.beat()
	})
}

func TestAPeriodIsTrueOfMostGaps(t *testing.T) {
	rule(t, ofAudit, "about every 1.000s", func(s *scene) {
		p := s.connect(n2, n1)
		for _, at := range either(s.given("the earlier ones have it too"), []time.Duration{1, 2, 3, 4, 5, 6}, []time.Duration{1, 4, 11, 20, 21, 22}) {
			s.at(n2, at*second)
			p.ask(fmt.Sprint("RENEW ", at)).reply("OK")
		}
		s.Fault("partition")
		s.beat()
	})
}

func TestPeriodAllowsJitterOnlyForIdlePolls(t *testing.T) {
	rule(t, ofAudit, "about every", func(s *scene) {
		p := s.connect(n2, n1)
		for i, at := range []time.Duration{second, 3 * second, 6 * second, 8500 * time.Millisecond} {
			s.at(n2, at)
			p.ask(fmt.Sprint("POP ", either(s.given("the requests are equal"), 0, i)))
			p.reply(fmt.Sprint(either(s.given("they succeed"), "job ", "ERR "), either(s.given("so are the replies"), 0, i)))
		}
		s.Fault("partition")
		s.beat()
	})
}

func TestSeriesIsNotOverdueWithinItsUsualGap(t *testing.T) {
	rule(t, ofAudit, "has not sent", func(s *scene) {
		p, gap := s.connect(n2, n1), either(s.given("three gaps have passed"), second, 15*second)
		s.every(n2, gap, gap, 3*gap, func() { p.ask("RENEW a").reply("OK") })
		s.Fault("partition")
	})
}

func TestWhatASilentNodeStillSends(t *testing.T) {
	play := func(s *scene) {
		s.connect(n2, n1).poll(second, 11*second, "RENEW a", "OK")
		s.Fault("partition")
		s.connect(n2, n3).poll(40*second, recent, either(s.given("it sends one kind"), "BEAT", "BEAT; STATS"), "OK")
	}
	rule(t, ofAudit, "aside: n2 is alive, but since 11.000s it has sent only `BEAT`", play)
	want(t, linesOf(traceOf(func(string) bool { return false }, play), ofAudit), "n2 still sends other requests, such as")
}

func TestNodeThatHasGivenUpConnecting(t *testing.T) {
	const line = "n2 last tried to connect to n1 at 3.000s, and was refused, like its 2 earlier attempts since 1.000s; it has no connection now"
	rule(t, ofAudit, "n2 last tried", func(s *scene) {
		if !s.given("it serves no requests") {
			s.Call(n3, n2, "ping", "pong")
		}
		s.refuse(n2, n1)
		if !s.given("the last attempt has failed") {
			s.Call(n2, n1, "HELLO", "OK")
		}
	})
	rule(t, ofAudit, line, func(s *scene) { s.every(n2, second, second, 3*second, func() { s.refuse(n2, n1) }) })
}

func TestNodeThatHasGivenUpAfterAnError(t *testing.T) {
	rule(t, ofAudit, "n2 sent its last request", func(s *scene) {
		if !s.given("it is sent of the node's own accord") {
			s.connect(n3, n2).ask("GET /job")
		}
		s.connect(n2, n1).ask("JOIN").reply(either(s.given("it has failed"), "ERR full", "OK"))
		if !s.given("the node is quiet") {
			s.beat()
		}
	})
}

func TestLastRequestOfAStuckClient(t *testing.T) {
	for part, then := range map[string]func(*pipe){
		"it got `OK`; it has sent no request since":       func(p *pipe) { p.reply("OK") },
		"it got no reply before c1 closed the connection": (*pipe).close,
		"it got `OK`, on a connection that was reset":     func(p *pipe) { p.reply("OK").reset() },
		"it has sent only housekeeping, such as `client ping`": func(p *pipe) {
			p.reply("OK").poll(second, recent, "[client ping]", "[PONG]")
		},
	} {
		rule(t, ofClient, part, func(s *scene) {
			if p := s.order(n1, "get a"); s.given("that has happened") {
				then(p)
			}
		})
	}
}

func TestReplyThatNoThreadReads(t *testing.T) {
	rule(t, ofAudit, "n2 has not read the reply to `STATE`", func(s *scene) {
		if !s.given("it is sent of the node's own accord") {
			s.connect(n3, n2).ask("GET /job")
		}
		p := s.connect(n2, n1).ask("STATE")
		s.at(n1, either(s.given("it is old"), second, recent))
		p.reply("OK")
		if !s.given("nothing has followed it") {
			p.reply("shutting down")
		}
		p.near.Unread = either(s.given("it is in the socket"), 9, 0)
		p.near.Reader = either(s.given("no thread waits"), 0, s.run(n2, "IO wait").ID)
	})
}

func TestSubscriptionOnAHalfOpenConnection(t *testing.T) {
	rule(t, ofAudit, "for data from n1 after `", func(s *scene) {
		p := s.connect(n2, n1).ask(either(s.given("it is no WATCH of Redis"), "SUBSCRIBE news", "WATCH news")).reply("OK")
		s.at(n1, either(s.given("the crash is old"), second, recent+4*second))
		s.Restart(n1)
		if !s.given("the client does not know") {
			p.reset()
		}
		if !s.given("it keeps the connection") {
			p.near = nil
		}
		if !s.given("it has not subscribed again") {
			s.connect(n2, n1).ask("SUBSCRIBE news").reply("OK")
		}
	})
}

func TestPushesMakeASubscriptionOfTheLastRequest(t *testing.T) {
	rule(t, ofAudit, "for data from n1 after `GET /events`", func(s *scene) {
		p := s.connect(n2, n1).ask("GET /events").reply("200 OK")
		for range either(s.given("there are two"), 2, 1) {
			s.Wait(n1, either(s.given("they come later"), second, 0))
			p.reply(either(s.given("they are no housekeeping"), "news", "[ping]"))
		}
		s.losePower(n1)
	})
}

func TestSubscriptionThatHasEnded(t *testing.T) {
	rule(t, ofAudit, "and has not sent it again", func(s *scene) {
		p := s.connect(n2, n1).ask("SUBSCRIBE news").reply("OK")
		if !s.given("the client has not closed it first") {
			p.close()
		}
		p.reset()
		if !s.given("its process lives") {
			s.losePower(n2)
		}
	})
}

func TestQuietNodeWhoseLastRequestWasCutOff(t *testing.T) {
	rule(t, ofAudit, "n2 has not sent `PUT a`", func(s *scene) {
		for range either(s.given("the server replies to most requests"), 0, 5) {
			s.connect(n3, n1).ask("gossip")
		}
		s.connect(n2, n1).ask("PUT a").reset()
		if !s.given("the node is quiet") {
			s.beat()
		}
	})
}

func TestStoppedSeriesIsFollowedByTheLastAttempt(t *testing.T) {
	rule(t, ofAudit, "aside: n2 last tried to connect", func(s *scene) {
		s.connect(n2, n1).ask("PUT a").reset()
		if s.given("there is a later one") {
			s.refuse(n2, n1)
		}
	})
}

func TestLongestOfEquallyStoppedSeriesIsTold(t *testing.T) {
	rule(t, ofAudit, "has not sent `RENEW b`", func(s *scene) {
		p := s.connect(n2, n1)
		p.poll(second, 11*second, "RENEW a", "OK")
		s.every(n2, second, 12*second, either(s.given("it is the longer"), 15*second, 14*second), func() { p.ask("RENEW b").reply("OK") })
		s.Fault("partition")
	})
}

func TestHeartbeatsDoNotEndASilence(t *testing.T) {
	rule(t, ofClient, "sent its last request at 0.003s", func(s *scene) {
		ping := either(s.given("they are housekeeping"), "[client ping]", "client ping")
		s.order(n1, "get a").reply("x").poll(second, recent, ping, "[PONG]")
	})
}

func TestSilentNodeIsToldWithItsErrorAndItsRetries(t *testing.T) {
	for part, add := range map[string]func(*scene){
		"aside: n2 logged its last error": func(s *scene) { s.Log(n2, "cannot renew") },
		"aside: n2 has sent `JOIN`":       func(s *scene) { s.connect(n2, n3).poll(40*second, recent, "JOIN", "ERR full") },
	} {
		rule(t, ofAudit, part, func(s *scene) {
			s.faultWith()
			if s.given("there is that") {
				add(s)
			}
		})
	}
}

func TestFaultCountsUntilItHeals(t *testing.T) {
	rule(t, ofAudit, "n2 has not sent `RENEW a`", func(s *scene) {
		fault := s.Fault("partition").Fault
		s.connect(n2, n1).poll(20*second, 30*second, "RENEW a", "OK")
		s.Step = fault
		if s.given("it was in force until the last request") {
			s.Add(sim.KindHeal, 0, 0, "", "")
		}
		s.beat()
	})
}

func TestFailedRequestsHaveNoPeriod(t *testing.T) {
	rule(t, ofAudit, "about every", func(s *scene) {
		s.connect(n2, n1).poll(second, 11*second, "RENEW a", either(s.given("they succeed"), "OK", "ERR no"))
		s.Fault("partition")
	})
}

func TestSubscriptionThatWasSentAgainHasNotEnded(t *testing.T) {
	rule(t, ofAudit, "has not sent it again", func(s *scene) {
		p := s.connect(n2, n1).ask("SUBSCRIBE news").reply("OK")
		if !s.given("it was sent once") {
			p.ask("SUBSCRIBE news").reply("OK")
		}
		p.reset()
	})
}

func TestSubscriptionOfAnOpaqueConnection(t *testing.T) {
	rule(t, ofAudit, "for data from n1 after a message (9 B)", func(s *scene) {
		p := s.connect(n2, n1).ask("").ask("").reply("")
		s.every(n1, second, second, 2*second, func() {
			if !s.given("the server sends unasked") {
				p.ask("")
			}
			p.reply("")
		})
		s.losePower(n1)
	})
}

func TestFailingClientThatNoRequestExplains(t *testing.T) {
	rule(t, ofClient, "c1 sent its last request", func(s *scene) {
		s.Call(c1, n1, "JOIN", "OK")
		s.at(c1, recent)
		s.Complete(s.Invoke("get(a)"), "unknown (closed)")
		if !s.given("it still runs") {
			s.exit(c1)
		}
		s.Log(c1, "idle")
	})
}
