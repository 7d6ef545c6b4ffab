package activity

import (
	"slices"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

type given = tracetest.Given

func either[T any](condition bool, ifTrue, ifFalse T) T {
	return tracetest.Either(condition, ifTrue, ifFalse)
}

// rule checks the events of a script for a part, and those of each control for the opposite.
// Each is a line: its sentence, its note in parentheses, and whether it is routine or an error.
func rule(t *testing.T, part string, play func(*script, given)) {
	t.Helper()
	tracetest.Rule(t, part, func(given given) (lines string) {
		s := tracetest.New()
		play(s, given)
		for _, e := range Of(s.Trace(), s.Len()) {
			text, note := e.Sentence()
			lines += text + " (" + note + ")" + either(e.Routine, " routine", "") + either(e.Alarming(), " error", "") + "\n"
		}
		return lines
	})
}

// running is rule for nodes whose start-up is over.
func running(t *testing.T, part string, play func(*script, given)) {
	t.Helper()
	rule(t, part, func(s *script, given given) {
		s.Fault("partition")
		s.Wait(n1, 5*time.Second)
		play(s, given)
	})
}

func TestHousekeepingIsListedOnlyIfItGoesWrong(t *testing.T) {
	running(t, "!client ping", func(s *script, given given) {
		client, server := s.Dial(n1, n2)
		s.Deliver(client.Send("[client ping]"))
		if sent := server.Send(either(given("the reply is housekeeping too"), "[PONG]", "x")); given("it arrives") {
			s.Deliver(sent)
		} else {
			s.Lose(sent)
		}
	})
}

func TestWhatIsNotForPeopleIsRoutine(t *testing.T) {
	running(t, "routine", func(s *script, given given) {
		s.Log(n1, either(given("it is the simulator's warning"), "mlock is not supported in a guest", "mlock is off"))
	})
	running(t, "(the reply arrives) routine", func(s *script, given given) {
		s.Call(n1, n2, either(given("the request is opaque"), "", "get a"), "")
	})
	running(t, "routine", func(s *script, given given) {
		s.Call(n1, n2, "(0x0102)", either(given("the reply is binary too"), "(0x0304)", "no such job"))
	})
	for _, note := range []string{guesttrace.Killed + " 7", "goroutine 7 stalls at a.go:4 for 1s", "distsim: test command 1 begins"} {
		running(t, "!logs", func(s *script, given given) { s.Log(n1, either(given("it is the simulator's note"), note, "killed 7")) })
	}
}

func TestWhatSoundsLikeAnError(t *testing.T) {
	for _, line := range []string{"err 5", "got a KeyError", "got an IOException", "skipping 3 entries"} {
		running(t, ") error", func(s *script, given given) { s.Log(n1, either(given("it has the word"), line, "fine")) })
	}
	running(t, ") error", func(s *script, given given) {
		reply := either(given("it is no detour of Redis"), "(error) OOM", "(error) NOSCRIPT")
		s.Call(n1, n2, "run failed-jobs", either(given("the reply is an error"), reply, "OK"))
	})
	running(t, ") error", func(s *script, given given) {
		s.Complete(s.Invoke("get(lost)"), either(given("the operation has failed"), "unknown (EOF)", "1"))
	})
}

func TestStartUpEnds(t *testing.T) {
	rule(t, "compacting () routine", func(s *script, given given) {
		s.Wait(n1, either(given("a second has not passed"), time.Millisecond, time.Second))
		if !given("it has served nothing") {
			s.Call(n2, n1, "get a", "x")
		}
		if !given("no client has sent it anything") {
			client, _ := s.Dial(c1, n1)
			s.Deliver(client.Send("get a"))
			s.Deliver(client.Control("tcp.Fin"))
		}
		s.Call(n2, n1, "[client ping]", "[PONG]")
		s.Call(n2, n1, "run", "ERR not ready")
		s.Fault(either(given("no fault has disturbed it"), "clock_offset", "partition"))
		s.Fault("stall")
		s.Wait(n1, time.Millisecond)
		s.Log(n1, "compacting")
	})
	rule(t, "routine", func(s *script, given given) {
		s.Fault("partition")
		s.Wait(n1, 5*time.Second)
		s.Log(n1, "WARN slow disk")
		s.Wait(n1, time.Second)
		view := sim.Field{Name: either(given("its view says that it is ready"), "ready", "term")}
		view.Text = either(given("and not the opposite"), "1", "0")
		s.Record(s.Len()).Fields = []sim.Field{view}
	})
}

func TestLineWithTheIDOfAnOperationIsNeverRoutine(t *testing.T) {
	rule(t, "!routine", func(s *script, given given) {
		s.Invoke("submit(c1.3)")
		s.Log(n1, either(given("it has the id"), "queued c1.3", "queued c1.4"))
	})
}

func TestErrorOfAStartUpThatSucceeds(t *testing.T) {
	rule(t, "routine", func(s *script, given given) {
		s.Wait(n1, time.Millisecond)
		s.Log(n1, "WARN overcommit is off")
		if given("the node goes to work") {
			client, _ := s.Dial(c1, n1)
			s.Deliver(client.Send("get a"))
		}
	})
	rule(t, "off (its first message since it was started again) routine", func(s *script, given given) {
		s.Exit(n1, "")
		s.Fault("partition")
		s.Boot(n1)
		s.Wait(n1, either(given("it comes with the boot"), 0, time.Millisecond))
		s.Log(n1, "WARN overcommit is off")
		s.Call(n2, n1, "get a", "x")
	})
}

func TestRequestThatIsRefusedDuringAStartUp(t *testing.T) {
	rule(t, "ERR loading) routine", func(s *script, given given) {
		if !given("no fault has come") {
			s.Fault("partition")
		}
		s.Call(n1, n2, "run", "ERR loading")
		if given("a later one succeeds") {
			s.Call(n1, n2, "run", "done")
		}
	})
	running(t, "routine", func(s *script, given given) {
		s.Call(n1, n2, "run", either(given("every recovery says so"), "FATAL the database system is starting up", "FATAL no role"))
	})
	rule(t, "refused () routine", func(s *script, given given) {
		s.Wait(n1, 2*time.Second)
		s.Log(n1, "n2 has refused")
		if given("its own request succeeds later") {
			s.Call(n1, n2, "run", "done")
		}
	})
}

func TestLinesOfARecovery(t *testing.T) {
	running(t, "(its first message since it was started again) routine", func(s *script, given given) {
		s.Crash(n1)
		s.Log(n1, either(given("every recovery logs it"), "database system was interrupted", "index was interrupted"))
	})
	running(t, "ready (its first message since it was started again)", func(s *script, given given) {
		s.Log(n1, "busy")
		if given("the node has restarted") {
			s.Crash(n1)
		}
		if !given("the line is its first") {
			s.Log(n1, "starting")
		}
		s.Log(n1, "ready")
	})
}

func TestTriggerOfALogLine(t *testing.T) {
	running(t, "done (on the reply of n2 to get a)", func(s *script, given given) {
		s.Call(n1, n2, "get a", either(given("the reply is no housekeeping"), "x", "[x]"))
		s.Log(n1, "done")
	})
	running(t, "done (on run a", func(s *script, given given) {
		first, server := s.Dial(n1, n2)
		second, _ := s.Dial(n1, n2)
		s.Deliver(first.Send("run a"))
		s.Deliver(second.Send("run b"))
		s.Wait(n2, time.Millisecond)
		s.Log(n2, "done")
		if !given("the reply is sent in the same step") {
			s.Wait(n2, time.Millisecond)
		}
		server.Send("OK")
	})
	running(t, "done (on run a", func(s *script, given given) {
		client, server := s.Dial(n1, n2)
		if !given("it is the only open request") {
			other, _ := s.Dial(n1, n2)
			s.Deliver(other.Send("run b"))
		}
		s.Deliver(client.Send("run a"))
		if !given("its connection is open") {
			server.Control("tcp.Fin")
		}
		s.Call(n2, n3, "get a", "x")
		if !given("no timer lies between them") {
			s.Wait(n2, time.Millisecond)
		}
		s.Log(n2, "done")
	})
	running(t, "done j1 (on", func(s *script, given given) {
		for _, request := range []string{"run j1", either(given("only one request has its id"), "run j2", "stop j1")} {
			client, _ := s.Dial(n1, n2)
			s.Deliver(client.Send(request))
		}
		if !given("the process has got them") {
			s.Restart(n2)
		}
		s.Wait(n2, time.Millisecond)
		s.Log(n2, "done j1")
	})
}

func TestFateOfAMessageThatDoesNotArrive(t *testing.T) {
	running(t, "(it is lost)", func(s *script, given given) {
		client, _ := s.Dial(n1, n2)
		if sent := client.Send("get a"); given("it is") {
			s.Lose(sent)
		}
	})
	running(t, "(n2 has lost that connection in a restart by the time it arrives)", func(s *script, given given) {
		client, _ := s.Dial(n1, n2)
		if given("n2 has restarted") {
			s.Restart(n2)
		}
		s.Deliver(client.Send("get a"))
	})
}

func TestPacketIsQuotedWithItsRequest(t *testing.T) {
	tracetest.Rule(t, "x|get a", func(given given) string {
		var sent uint64
		trace, events := play(func(s *script) {
			client, server := s.Dial(n1, n2)
			s.Log(n3, "idle")
			s.Deliver(client.Send("get a"))
			sent = server.Send("x")
		})
		text, request := Packet(events, trace.At(either(given("the record sends the reply"), sent, sent-1)))
		return text + "|" + request
	})
}

func TestWhatIsOverAtAFault(t *testing.T) {
	for node, part := range map[sim.NodeID]string{n1: "waiting for", n2: "serving get a"} {
		tracetest.Rule(t, part, func(given given) string {
			trace, events := play(func(s *script) {
				client, _ := s.Dial(n1, n2)
				s.Deliver(client.Send("get a"))
				s.Log(n3, "idle")
				if !given("the connection is open") {
					client.Control("tcp.Fin")
				}
				s.Restart(either(given("the process is the same"), n3, node))
			})
			return Doing(trace, events, node, trace.At(trace.Len))
		})
	}
	tracetest.Rule(t, "syncing", func(given given) string {
		trace, events := play(func(s *script) {
			s.Disk(n1, "wal", sim.KindSync, sim.KindWrite)
			s.Disk(n2, "wal", sim.KindSynced)
			s.Disk(n1, either(given("only another sync has ended"), "index", "wal"), sim.KindSynced)
		})
		return Doing(trace, events, n1, trace.At(trace.Len))
	})
}

func TestLinesThatContinueAnEntry(t *testing.T) {
	running(t, "logs: a b", func(s *script, given given) {
		s.Log(n1, "a")
		s.Wait(n1, either(given("no time has passed"), 0, time.Millisecond))
		if !given("the process is the same") {
			s.Restart(n1)
		}
		s.Log(n1, "  b")
	})
	running(t, "^ TypeError", func(s *script, given given) {
		for _, line := range []string{"a.js:1", either(given("it follows a mark in the source"), "  ^", "  x^"), "TypeError: no"} {
			s.Log(n1, line)
		}
	})
}

func TestEqualTextsMayBeDifferentMessages(t *testing.T) {
	_, events := play(func(s *script) {
		for checksum := range uint32(2) {
			client, _ := s.Dial(n1, n2)
			s.Deliver(client.Packet("tcp:80", guests.Packet{Size: 1, Checksum: checksum, Payload: guests.Payload{Title: "set k7 …"}}))
		}
	})
	if a, b := events[0], events[1]; a.Exact() == b.Exact() || !slices.Equal(a.Identifiers(), []string{"k7"}) {
		t.Errorf("got %q and %q with %q, want different ones with k7", a.Exact(), b.Exact(), a.Identifiers())
	}
}

func TestErrorsOfAVerboseRecoveryStay(t *testing.T) {
	running(t, "index () routine", func(s *script, given given) {
		s.Crash(n1)
		last := either(given("it is no error"), "read index", "torn index")
		for _, line := range []string{"reading base", "reading tail", "reading head", last} {
			s.Log(n1, line)
		}
	})
}

func TestRequestThatBeganTheStepWinsATie(t *testing.T) {
	running(t, "done j1 (on stop j1", func(s *script, given given) {
		for _, request := range []string{"run j1", "stop j1"} {
			client, _ := s.Dial(n1, n2)
			s.Deliver(client.Send(request))
		}
		if !given("the line is in its step") {
			s.Wait(n2, time.Millisecond)
		}
		s.Log(n2, "done j1")
	})
}

func TestReplyIsOvertakenOnlyIfTheNetworkHasHeldItUp(t *testing.T) {
	running(t, "has sent its next request", func(s *script, given given) {
		s.Call(n3, n2, "ping", "pong")
		client, server := s.Dial(n1, n2)
		s.Deliver(client.Send("get a"))
		s.Wait(n2, either(given("the server is quick"), 0, time.Second))
		reply := server.Send("x")
		s.Wait(n1, either(given("the server is quick"), time.Second, 0))
		client.Send("get b")
		s.Deliver(reply)
	})
}

func TestFrameOfNodeJSKeepsItsPath(t *testing.T) {
	running(t, "at tick (node:internal/a/b/queue:5:1)", func(s *script, _ given) {
		s.Log(n1, "Error: gone")
		s.Log(n1, "    at tick (node:internal/a/b/queue:5:1)")
	})
}

func TestRepliesToABatchThatArePartlyLost(t *testing.T) {
	running(t, "the reply is partly lost: x; y", func(s *script, given given) {
		client, server := s.Dial(n1, n2)
		s.Exchange(client, server, "get a; get b", "x")
		if later := server.Send("y"); given("the later one is lost") {
			s.Lose(later)
		} else {
			s.Deliver(later)
		}
	})
}
