package waits

import (
	"fmt"
	"testing"

	"distsim/internal/evidence"
	"distsim/sim"
)

// linked is how the line before it ends if a link leads to it.
func linked(link evidence.Link) string { return " <" + string(link) + ">" }

func TestLinkFromANamedNode(t *testing.T) {
	rule(t, ofClient, "has not returned"+linked(evidence.Named), func(s *scene) {
		s.at(c1, either(s.given("the operation is old"), second, recent))
		op := s.Invoke("get(k)")
		if !s.given("it is open") {
			s.Complete(op, "1")
		}
		if !s.given("its process lives") {
			s.Restart(c1)
		}
	})
}

func TestLinkFromTheProbe(t *testing.T) {
	rule(t, ofAudit, "has not returned"+linked(evidence.Probe), func(s *scene) {
		s.at(c1, either(s.given("the operation is old"), second, recent))
		s.Invoke("get(k)")
	})
}

func TestStuckRequestWithTheViolationsIDIsNoHint(t *testing.T) {
	const line = "n2 has waited since 0.002s for the reply to `ACK %s`"
	chain := func(subject, id string) string {
		trace := traceOf(nil, func(s *scene) {
			s.connect(n2, n1).ask("ACK " + id)
			s.losePower(n1)
		})
		return linesOf(trace, sim.Violation{Stalled: true, Subject: subject})
	}
	want(t, chain("c1.3", "c1.3"), "path: "+fmt.Sprintf(line, "c1.3"), linked(evidence.CarriesID))
	for subject, id := range map[string]string{"c1.3": "c1.30", "": "c1.3", "7": "7", "c1.3 c1.4": "c1.3"} {
		want(t, chain(subject, id), "hint: "+fmt.Sprintf(line, id))
	}
}

func TestLostReplyWithTheViolationsIDComesFirst(t *testing.T) {
	rule(t, sim.Violation{Stalled: true, Subject: "c1.3"}, "path: n2 has waited since 0.005s for the reply to `POP jobs`", func(s *scene) {
		s.connect(n2, n1).ask("POP mail")
		p := s.connect(n2, n1).ask("POP jobs")
		s.Lose(p.server.Send(either(s.given("the reply has the id"), "job c1.3", "job c1.4")))
		s.losePower(n1)
	})
}

func TestLinkFromAThreadToItsConnection(t *testing.T) {
	rule(t, ofClient, linked(evidence.Blocks), func(s *scene) {
		reader := s.blockIn(either(s.given("it is no event loop"), "IO wait", "epoll_wait")).ID
		s.at(c1, either(s.given("the connection has long been idle"), second, recent))
		s.connect(c1, n1).ask("GET /a").near.Reader = either(s.given("the thread reads it"), reader, 0)
		if !s.given("it reads no other") {
			s.connect(c1, n2).near.Reader = reader
		}
	})
}

func TestLinkFromAMutexToItsHolder(t *testing.T) {
	const holds = "goroutine 1 of c1 holds that mutex, and sleeps in shop.nap (a.go:1); no timer is set"
	rule(t, ofClient, holds+linked(evidence.Holds), func(s *scene) {
		holder := s.run(c1, "sleep", "shop.nap").ID
		s.blockIn("sync.Mutex.Lock").Holder = either(s.given("the holder is known"), holder, 0)
	})
}

func TestLinkFromARequestToItsServer(t *testing.T) {
	rule(t, ofClient, "n1 sleeps in shop.serve (a.go:1); no timer is set"+linked(evidence.Serves), func(s *scene) {
		if !s.given("the request is on the path") {
			s.Invoke("get(k)")
			s.Wait(c1, second)
		}
		s.blockIn("select")
		s.Wait(c1, second)
		p := s.connect(c1, n1).ask("GET /a")
		p.far.LastReader = either(s.given("the thread has read it"), s.run(n1, "sleep", "shop.serve").ID, 0)
	})
}

func TestLinkFromTheOnlyOpenOperation(t *testing.T) {
	rule(t, ofClient, linked(evidence.During), func(s *scene) {
		s.Invoke("get(k0)")
		s.Restart(c1)
		s.blockIn("select")
		other := s.Invoke("get(k1)")
		if s.given("the other operation has ended") {
			s.Complete(other, "1")
		}
		s.connect(c1, n1).ask("GET /a")
		s.Invoke("get(k2)")
	})
}

func TestLinkByAChainOfCauses(t *testing.T) {
	rule(t, ofClient, "`SELECT a`, which n2 has read but not answered"+linked(evidence.Descends), func(s *scene) {
		db := s.connect(n1, n2)
		s.order(n1, "GET /a")
		if !s.given("no timer lies between them") {
			s.Wait(n1, second)
		}
		db.ask("SELECT a")
	})
}

func TestLinkByASharedID(t *testing.T) {
	rule(t, ofClient, "which n2 has read but not answered"+linked(evidence.SharesID), func(s *scene) {
		id := either(s.given("it is no small number"), "c1.3", "7")
		s.order(n1, "GET /orders/"+id)
		s.Wait(n1, second)
		s.connect(n1, n2).ask("SELECT orders " + either(s.given("the ids are equal"), id, "c1.4"))
	})
	rule(t, ofClient, linked(evidence.SharesID), func(s *scene) {
		s.blockIn("select")
		s.Invoke("get(k)")
		s.connect(c1, n1).ask(either(s.given("it has the id of the operation"), "GET /c1.3", "GET /c1.4"))
	})
}

func TestWhatFollowsAHintIsAHint(t *testing.T) {
	rule(t, sim.Violation{Stalled: true, Subject: "c1.3"}, "hint: n2 has waited", func(s *scene) {
		reader := s.run(n2, "IO wait", "q.ack").ID
		s.connect(n2, n1).ask(either(s.given("it lacks the id"), "ACK c1.4", "ACK c1.3")).near.Reader = reader
		s.losePower(n1)
	})
	rule(t, ofAudit, "hint: n1 has been down", func(s *scene) {
		s.every(n2, 5*second, second, recent, func() { s.refuse(n2, n1) })
		s.exit(n1)
	})
	rule(t, sim.Violation{Stalled: true, Subject: "c1.3"}, "path: goroutine 1 of n2", func(s *scene) {
		reader := s.run(n2, "IO wait", "q.ack").ID
		s.connect(n2, n1).ask(either(s.given("it has the id"), "ACK c1.3", "ACK c1.4")).near.Reader = reader
		s.losePower(n1)
	})
}
