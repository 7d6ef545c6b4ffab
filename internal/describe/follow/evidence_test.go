package follow

import (
	"testing"
	"time"

	"distsim/internal/describe/conns"
	"distsim/internal/guests"
	"distsim/internal/text/words"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

func TestRequestsThatServeAnOperation(t *testing.T) {
	serve := func(s *scene, work func(app, db tracetest.Socket)) {
		app, db := s.Dial(n1, n2)
		op := s.Invoke("total()")
		_, server := s.ask(c1, n1, "GET /total")
		work(app, db)
		s.Deliver(server.Send("200 OK"))
		s.Complete(op, "ok")
		s.name(op)
	}
	rule(t, vague, "SELECT a", func(s *scene) {
		serve(s, func(app, db tracetest.Socket) {
			s.Wait(n1, time.Millisecond)
			s.Exchange(app, db, "SELECT a", "x")
			if !s.given("its reply leads to the end") {
				s.Wait(n1, time.Millisecond)
			}
		})
	})
	rule(t, vague, "SELECT a", func(s *scene) {
		serve(s, func(app, db tracetest.Socket) {
			if !s.given("it is sent in the first step") {
				s.Wait(n1, time.Millisecond)
			}
			s.Exchange(app, db, "SELECT a", "x")
			s.Wait(n1, time.Millisecond)
		})
	})
	rule(t, vague, "SELECT a", func(s *scene) {
		s.Complete(s.Invoke("size()"), "1")
		s.Invoke("size()")
		if s.given("no other operation is open") {
			s.Restart(c1)
		}
		op := s.Invoke("total()")
		_, server := s.ask(c1, n1, "GET /total")
		s.Call(n1, n2, "SELECT a", "x")
		s.Deliver(server.Send("200 OK"))
		s.Wait(c1, time.Millisecond)
		s.Complete(op, "ok")
		s.name(op)
		s.Invoke("size()")
	})
}

const misread = "probably read as the result"

func TestResultThatNoOtherReplyNeedsToExplain(t *testing.T) {
	rule(t, vague, misread, func(s *scene) {
		value := either(s.given("it is no small number"), "c2.7", "7")
		client, server := s.ask(c1, n1, "get k1")
		if !s.given("the other reply comes during the operation") {
			s.Deliver(server.Send(value))
		}
		op := s.Invoke(either(s.given("the call lacks it"), "get(k0)", "get(k0, c2.7)"))
		s.Deliver(client.Send("get k0"))
		own := either(s.given("its own reply lacks it"), "c1.1", value) + either(s.given("that is not cut"), "", "…")
		s.Deliver(server.Send(either(s.given("the other reply comes during the operation"), value+"; ", "") + own))
		s.Complete(op, value)
		s.name(op)
	})
}

func TestReplyThatEndsAnotherOperation(t *testing.T) {
	rule(t, vague, misread, func(s *scene) {
		client, server := s.ask(c1, n1, "get k1")
		op := s.Invoke("get(k0)")
		client.Send("get k0")
		client.Send("[client ping]")
		s.Deliver(server.Send("x"))
		if !s.given("its arrival ends the operation") {
			s.Wait(c1, time.Millisecond)
		}
		s.Complete(op, "true")
		op.Result = either(s.given("that has succeeded"), op.Result, "")
		s.name(op)
	})
	rule(t, vague, misread, func(s *scene) {
		s.Call(n2, n3, "ping", "pong")
		client, server := s.ask(c1, n1, "get k1")
		reply, op := server.Send("x"), s.Invoke("get(k0)")
		client.Send("get k0")
		s.Wait(c1, either(s.given("it is late"), time.Second, 0))
		s.Deliver(reply)
		s.Wait(c1, time.Millisecond)
		s.Complete(op, "true")
		s.name(op)
	})
}

func TestNeighborInABatchMustBeDistinct(t *testing.T) {
	rule(t, vague, "probably took", func(s *scene) {
		op, value := s.Invoke("get(k1)"), either(s.given("the value is no small number"), "alice", "7")
		batch := either(s.given("a command is the operation's own"), "GET k0; GET k1", "GET k0; GET k2")
		s.Call(c1, n1, batch, value+either(s.given("its reply is not cut"), "; bob", "; bob…"))
		s.Complete(op, value)
		s.name(op)
	})
}

const twice = "request reached n2 twice"

func TestSignsThatAnAttemptWasGivenUp(t *testing.T) {
	for name, giveUp := range map[string]func(s *scene, client, server tracetest.Socket){
		"the client has closed": func(_ *scene, client, _ tracetest.Socket) { client.Control("tcp.Fin") },
		"the server has":        func(s *scene, _, server tracetest.Socket) { s.Deliver(server.Control("tcp.Rst")) },
		"the server has exited": func(s *scene, _, _ tracetest.Socket) { s.Exit(n2, "") },
		"the reply is overdue": func(s *scene, _, server tracetest.Socket) {
			s.Lose(server.Send("OK"))
			s.Wait(n1, either(s.given("time has passed"), time.Second, 0))
		},
	} {
		rule(t, lost, twice, func(s *scene) {
			if client, server := s.ask(n1, n2, "pay c1.3"); s.given(name) {
				giveUp(s, client, server)
			} else {
				s.Wait(n1, time.Second)
			}
			if !s.given("the process is the same") {
				s.Restart(n1)
			}
			s.Call(n1, n2, "pay c1.3", "OK")
		})
	}
	rule(t, lost, twice, func(s *scene) {
		client, server := s.ask(n1, n2, "set k c1.3")
		if reply := server.Send("OK"); s.given("the reply on the same connection is lost") {
			s.Lose(reply)
		}
		s.Deliver(client.Send("set k c1.3"))
	})
}

func TestRetriesOfAClient(t *testing.T) {
	retry := func(s *scene, request string, between func()) {
		client, _ := s.ask(c1, n2, request)
		client.Control("tcp.Fin")
		between()
		s.Call(c1, n2, request, "OK")
	}
	rule(t, vague, twice, func(s *scene) {
		op := s.Invoke("add()")
		if !s.given("one operation is open") {
			s.Invoke("add()")
		}
		retry(s, "incr", func() {})
		s.Complete(op, "ok")
		s.name(op)
	})
	rule(t, lost, twice, func(s *scene) {
		op := s.Invoke("pay(c1.3)")
		retry(s, "pay c1.3", func() {
			if !s.given("the operation is still open") {
				s.Complete(op, "unknown (EOF)")
			}
			s.Invoke(either(s.given("no other asks the same"), "pay(c1.4)", "pay(c1.3)"))
		})
	})
	rule(t, lost, twice, func(s *scene) {
		s.Call(c1, n2, "pay c1.3", "OK")
		op := s.Invoke("pay(c1.3)")
		retry(s, "pay c1.3", func() {})
		s.Complete(op, "ok")
		if s.given("the operation of a poll is named") {
			s.name(op)
		}
	})
}

func TestRequestThatIsCutIsKnownByItsBytes(t *testing.T) {
	rule(t, lost, twice, func(s *scene) {
		for _, checksum := range []uint32{1, either[uint32](s.given("they are equal"), 1, 2)} {
			client, _ := s.Dial(n1, n2)
			s.Deliver(client.Packet("tcp:80", guests.Packet{Size: 1, Checksum: checksum, Payload: guests.Payload{Title: "pay c1.3 …"}}))
			client.Control("tcp.Fin")
		}
	})
}

func TestRetriesAreEvidenceIfTheViolationIsAboutThem(t *testing.T) {
	rule(t, lost, "reached n2 3 times, first at 5.003s) decisive", func(s *scene) {
		request := either(s.given("it is"), "pay c1.3", "pay d4")
		for range 3 {
			s.ask(n1, n2, request)
			s.Restart(n2)
		}
	})
}

func TestChangeThatWasConfirmedTooEarly(t *testing.T) {
	rule(t, lost, "n2 crashes () decisive", func(s *scene) {
		request := either(s.given("it changes something"), "UPDATE c1.3", "SELECT c1.3")
		request = either(s.given("it is no setting"), request, "SET name = c1.3")
		client, server := s.Dial(n1, n2)
		if !s.given("it is in no open transaction") {
			s.Exchange(client, server, "BEGIN", "BEGIN")
		}
		reply := either(s.given("it has found a row"), "UPDATE 1", "UPDATE 0")
		s.Exchange(client, server, request, either(s.given("it has succeeded"), reply, "ERROR no"))
		s.Disk(n3, "wal", sim.KindWrite)
		if !s.given("no later write is kept") {
			s.Disk(n2, "wal", sim.KindWrite)
		}
		s.Crash(n2, "index")
	})
	for _, request := range []string{"set k c1.3", "INSERT c1.3"} {
		rule(t, lost, "before any write to its disk, and exits", func(s *scene) {
			known := s.given("the server is Redis, or syncs")
			s.Disk(either(known && request[0] == 'I', n2, n3), "wal", sim.KindSync)
			s.Call(n1, n2, either(known, request, "INSERT c1.3"), "OK")
			s.Exit(n2, "")
		})
	}
}

func TestHandoverIsOfAServerThatGotTheWorkInAReply(t *testing.T) {
	rule(t, lost, "crashes 1.23s later, and has sent nothing about c1.3", func(s *scene) {
		s.v.Missing = either(s.given("the work is missing"), "c1.3", "")
		taker := either(s.given("it is a server"), n1, c1)
		request := either(s.given("it has not asked by the id"), "POP jobs", "POP c1.3")
		s.Call(taker, n2, request, either(s.given("the reply has it"), "c1.3", "c1.4"))
		s.Call(n3, n2, "POP jobs", "none")
		s.Wait(n1, 1230*time.Millisecond)
		s.Crash(taker)
	})
}

func TestKillAfterAGracePeriod(t *testing.T) {
	rule(t, vague, "end of its grace period", func(s *scene) {
		s.Fault(either(s.given("a fault has sent the signal"), "upgrade", "partition"), either(s.given("to that node"), n1, n2))
		s.Wait(n1, either(s.given("some time before"), time.Second, 0))
		s.Add(sim.KindCrash, n1, 0, "", "is terminated by a signal")
	})
}

func TestEvidenceComesFirstWithItsStop(t *testing.T) {
	for _, part := range []string{"1. n2 receives from n1: POP jobs", "2. n1 crashes () decisive"} {
		rule(t, lost, part, func(s *scene) {
			s.v.Missing = either(s.given("the work is missing"), "c1.3", "")
			s.Call(n1, n2, "POP jobs", "c1.3", "popped")
			s.Crash(n1)
			s.log(n3, "cannot find c1.3")
			s.log(n3, "giving up on c1.3")
		})
	}
}

func TestRetryThatOvertakesTheFirstAttempt(t *testing.T) {
	rule(t, lost, "this is a retry, and the earlier attempt arrives", func(s *scene) {
		client, _ := s.Dial(n1, n2)
		first := client.Send("pay c1.3")
		s.Wait(n1, time.Second)
		if !s.given("the first is held up") {
			s.Deliver(first)
		}
		client.Control("tcp.Fin")
		s.Call(n1, n2, "pay c1.3", "OK")
		s.Deliver(first)
	})
}

func TestMisreadReplyBringsItsRequest(t *testing.T) {
	rule(t, vague, "from n1: get a", func(s *scene) {
		app, db := s.ask(n1, n2, "get a")
		op := s.Invoke("read()")
		_, server := s.ask(c1, n1, "GET /b")
		app.Send("get b")
		s.Deliver(db.Send("x"))
		s.Deliver(server.Send("200 OK c2.7"))
		s.Complete(op, "c2.7")
		if s.given("the operation is named") {
			s.name(op)
		}
	})
}

func TestOwnRequestOfATask(t *testing.T) {
	message := func(text string, sent uint64) *conns.Message {
		return &conns.Message{Text: text, Words: words.Of(text), Sent: &sim.Record{Seq: sent}, Housekeeping: text[0] == '['}
	}
	for last, own := range map[*conns.Message]string{
		message("get b", 2): "get b", message("[ping]", 2): "get a", message("get k8", 9): "get a", message("get k7", 9): "get k7",
	} {
		work := &task{end: &sim.Record{Seq: 5}, call: words.Of("get(k7)"), requests: []*conns.Message{message("get a", 1), last}}
		if got := work.ownRequest().Text; got != own {
			t.Errorf("with %s at #%d: got %s, want %s", last.Text, last.Sent.Seq, got, own)
		}
	}
}

func TestOneStopLosesOneChange(t *testing.T) {
	rule(t, lost, "!INSERT a c1.3 (the reply arrives: OK; n2 replied", func(s *scene) {
		s.Call(n1, n2, "INSERT a c1.3", "OK")
		if !s.given("a later change has the same stop") {
			s.Crash(n2)
		}
		s.Call(n1, n2, "INSERT b c1.3", "OK")
		s.Crash(n2)
	})
}
