package follow

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/internal/describe/activity"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

type given = tracetest.Given

func either[T any](condition bool, ifTrue, ifFalse T) T {
	return tracetest.Either(condition, ifTrue, ifFalse)
}

// A scene is a script after all start-ups, with its violation.
type scene struct {
	*script
	given given
	v     Violation
}

// name makes an operation one of the violation.
func (s *scene) name(op *tracetest.Operation) {
	s.v.Operations = append(s.v.Operations, Operation(*op))
}

// log prints a line in a step of its own, two seconds later.
func (s *scene) log(node sim.NodeID, text string) {
	s.Wait(node, 2*time.Second)
	s.Log(node, text)
}

// ask is a request on a new connection that has no reply yet. It returns both ends.
func (s *scene) ask(from, to sim.NodeID, request string) (client, server tracetest.Socket) {
	client, server = s.Dial(from, to)
	s.Deliver(client.Send(request))
	return client, server
}

// rule checks the rows of a scene for a part, and those of each control for the opposite. They are numbered, the most
// telling first. A rare log line falls just short of a row, and a rare message needs a little more.
func rule(t *testing.T, violation, part string, play func(*scene)) {
	t.Helper()
	tracetest.Rule(t, part, func(given given) (lines string) {
		s := &scene{script: tracetest.New(), given: given, v: Violation{Text: violation}}
		s.Wait(n1, 5*time.Second)
		play(s)
		trace := s.Trace()
		for i, e := range From(trace, activity.Of(trace, trace.Len), s.v, 200) {
			text, note := e.Sentence()
			lines += fmt.Sprintf("%d. %s (%s)%s\n", i+1, text, note, either(e.Decisive, " decisive", ""))
		}
		return lines
	})
}

const (
	vague = "something is wrong"
	lost  = "c1.3 is lost"
)

func TestContentThatEarnsARow(t *testing.T) {
	rule(t, vague, "slow disk", func(s *scene) {
		s.log(n1, either(s.given("it is an error"), "WARN slow disk 1", "INFO slow disk 1"))
		for i := range either(s.given("it is rare"), 0, 2) {
			s.log(n2, fmt.Sprint("WARN slow disk ", i))
		}
	})
	rule(t, vague, "run a", func(s *scene) {
		if _, server := s.ask(n1, n2, "run a"); s.given("its reply is lost") {
			s.Lose(server.Send("OK"))
		}
	})
	rule(t, lost, "1. n1 logs: paid c1.3", func(s *scene) {
		s.log(n1, "paid c1.3")
		s.log(either(s.given("it happens twice"), n1, n2), "paid c1.3")
		s.log(n1, "shipped c1.3")
	})
}

func TestCluesOfAViolation(t *testing.T) {
	rule(t, vague, "locked door", func(s *scene) {
		s.v.Subject = either(s.given("it is the subject"), "door", "")
		s.log(n1, "locked door")
	})
	rule(t, vague, "paid c1.3", func(s *scene) {
		op := s.Invoke("list()")
		s.Complete(op, either(s.given("the result is short"), "[c1.3]", "[c1.3 d1 d2 d3 d4 d5 d6]"))
		s.name(op)
		s.log(n1, "paid c1.3")
	})
	rule(t, "alice has too much", "credited alice", func(s *scene) {
		argument := s.given("an operation has the word as an argument")
		s.Complete(s.Invoke(either(argument, "pay(alice)", "pay(bob)")), either(argument, "ok", "alice"))
		s.log(n1, "credited alice")
	})
	rule(t, lost, "paid c1.3", func(s *scene) {
		for i := range either(s.given("not all lines have it"), 3, ubiquitous) {
			s.Call(n3, n2, fmt.Sprint("poll c1.3 ", i), "none")
		}
		s.log(n1, "paid c1.3")
	})
	rule(t, "token 7 or 0", "round", func(s *scene) { s.log(n1, either(s.given("the number is not 0"), "round 7", "round 0")) })
}

func TestAliasesOfAClue(t *testing.T) {
	rule(t, lost, "ran job-53", func(s *scene) {
		s.log(n1, "c1.3 is job-53"+either(s.given("the line has few ids"), "", " d1 d2 d3 d4 d5 d6"))
		s.log(n1, either(s.given("no other work has the alias"), "c1.4 is job-54", "c1.4 is job-53"))
		s.log(n2, "ran job-53")
	})
}

func TestNamesThatALibraryGenerates(t *testing.T) {
	const uuid = "7f3a9c1e-0003-4b2d"
	for _, other := range []string{"7f3a9c1e", "123456789012345", "abcdefabcdefabc", "2026-01-02T03f04", strings.Repeat("a1", 40)} {
		rule(t, vague, "n3 logs", func(s *scene) {
			name := either(s.given("it does not look like "+other), uuid, other)
			if !s.given("it is new") {
				s.log(n2, "loaded "+name)
			}
			op := s.Invoke("submit()")
			s.Call(c1, n1, "enqueue "+name, "OK")
			s.Complete(op, "ok")
			s.name(op)
			s.log(n3, "ran "+name)
		})
	}
}

func TestLastEventsOfWhatAViolationNames(t *testing.T) {
	rule(t, vague, "logs: idle", func(s *scene) {
		s.v.Nodes = []sim.NodeID{either(s.given("it names the node"), n1, n2)}
		for _, line := range []string{"idle", "a", "b", "c"}[:either(s.given("the line is among the last three"), 3, 4)] {
			s.log(n1, line)
		}
	})
	rule(t, vague, "run a", func(s *scene) {
		s.v.Nodes = []sim.NodeID{c1}
		for _, request := range []string{"run a", "run b", "run c"}[:either(s.given("it is among the last two"), 2, 3)] {
			s.Call(c1, n1, request, "OK")
		}
		if !s.given("no operation is named") {
			s.name(s.Invoke("get()"))
		}
	})
	rule(t, vague, "total() -> 9", func(s *scene) {
		s.v.Nodes = either(s.given("it names nothing"), nil, []sim.NodeID{n3})
		s.Complete(s.Invoke("total()"), "9")
		if !s.given("the operation is the last") {
			s.Complete(s.Invoke("size()"), "1")
		}
		s.log(n1, "idle")
	})
}

func TestOperationsOfAViolationAreLeftOut(t *testing.T) {
	rule(t, lost, "!get(c1.3)", func(s *scene) {
		op := s.Invoke("get(c1.3)")
		s.Complete(op, "nil")
		if s.given("it is named") {
			s.name(op)
		}
	})
	rule(t, lost, "!get(c1.3)", func(s *scene) {
		s.Complete(s.Invoke("get(c1.3)"), either(s.given("an earlier attempt had the same result"), "nil", "1"))
		if s.given("the client is started for each attempt") {
			s.Restart(c1)
		}
		op := s.Invoke("get(c1.3)")
		s.Complete(op, "nil")
		if !s.given("it asks only once") {
			s.Invoke("size()")
		}
		s.name(op)
	})
}

func TestLinesOnTheRequestOfANamedOperation(t *testing.T) {
	rule(t, vague, "logs: cache hit", func(s *scene) {
		if !s.given("it is not sent before") {
			s.Call(c1, n1, "read", "x", "cache hit")
		}
		op := s.Invoke("get()")
		during := s.given("it is not sent before") && s.given("nor after")
		if during {
			s.Call(either(s.given("its client has sent it"), c1, n2), n1, "read", "x", "cache hit")
		}
		s.Complete(op, "x")
		if !s.given("nor after") {
			s.Call(c1, n1, "read", "x", "cache hit")
		}
		s.name(op)
	})
}

func TestEventsBeforeANodeStops(t *testing.T) {
	for _, kind := range []sim.Kind{sim.KindCrash, sim.KindPause, sim.KindHalt} {
		rule(t, vague, "logs: flushing", func(s *scene) {
			s.log(n1, "flushing")
			s.Wait(n1, either(s.given("the line comes just before"), 0, 2*time.Second))
			s.Call(n2, n1, "run a", "OK")
			s.Add(kind, n1, 0, "", "")
		})
	}
	rule(t, vague, "run a", func(s *scene) {
		s.Call(n2, n1, "run a", "OK")
		if !s.given("it is the last event") {
			s.Call(n2, n1, "run b", "OK")
		}
		s.Restart(n1)
	})
}

func TestLinesAboutOtherWorkCountLess(t *testing.T) {
	rule(t, lost, "!c1.4", func(s *scene) {
		for range either(s.given("the id is no key"), 1, mostAttempts+1) {
			s.Invoke(either(s.given("an operation has it"), "submit(c1.3)", "submit()"))
		}
		s.log(n1, either(s.given("it is no error"), "paid ", "cannot pay ")+either(s.given("its id has the same form"), "c1.4", "c1.4x"))
		s.Restart(n1)
	})
}

func TestWhichRepeatsShareARow(t *testing.T) {
	rule(t, lost, "2 times from", func(s *scene) {
		s.v.Nodes = []sim.NodeID{n1}
		line := either(s.given("they are errors"), "cannot pay ", "paid ") + either(s.given("they are about other work"), "d1", "c1.3")
		s.log(n1, line)
		s.log(n1, line)
	})
	rule(t, lost, "paid c1.3 (3 times)", func(s *scene) {
		s.log(n1, "paid c1.3")
		s.Log(n1, "paid c1.3")
		s.Wait(n1, either(s.given("they are at one instant"), 0, time.Second))
		s.Log(n1, "paid c1.3")
	})
	for name, singleOut := range map[string]func(*scene){
		"the last before a crash": func(s *scene) { s.Restart(n1) },
		"the last with the id":    func(s *scene) { s.Invoke("submit(c1.3)") },
	} {
		rule(t, lost, "3 times", func(s *scene) {
			for range 3 {
				s.log(n1, "paid c1.3")
			}
			if !s.given("none is " + name) {
				singleOut(s)
			}
		})
	}
	rule(t, lost, "3 times", func(s *scene) {
		for range 3 {
			s.Complete(s.Invoke("get(c1.3)"), either(s.given("the operations fail"), "unknown (EOF)", "nil"))
		}
	})
	rule(t, lost, "3 times", func(s *scene) {
		op := s.Invoke("get()")
		_, server := s.ask(c1, n1, "GET /a")
		for range 3 {
			s.Call(n1, n2, "read c1.3", "x")
		}
		s.Deliver(server.Send("200 OK"))
		s.Complete(op, "x")
		if !s.given("they serve no named operation") {
			s.name(op)
		}
	})
}

func TestLongRepeatedLineLosesItsTrigger(t *testing.T) {
	rule(t, lost, "!on pay", func(s *scene) {
		for range either(s.given("it repeats"), 3, 1) {
			s.Call(n1, n2, "pay c1.3", "OK", "paid c1.3"+strings.Repeat(" and so on", either(s.given("it is long"), 20, 0)))
		}
	})
}

func TestMessagesThatOtherRowsStandFor(t *testing.T) {
	rule(t, lost, "!receives", func(s *scene) {
		s.Call(n1, n2, "pay c1.3", "OK", either(s.given("it has led to a line"), []string{"paid"}, nil)...)
	})
	rule(t, lost, "1. n2 receives from n1", func(s *scene) {
		s.Call(n1, n2, "pay c1.3", "OK")
		s.Call(either(s.given("the later one is of a client"), c1, n3), n2, "ship c1.3", "OK")
	})
	rule(t, lost, "!logs: begun", func(s *scene) {
		s.Call(n1, n2, "pay c1.3", "OK", "begun", either(s.given("another line scores more"), "paid c1.3", "paid"))
	})
}

func TestLogLinesWithTheIDComeBeforeRequestsWithIt(t *testing.T) {
	rule(t, lost, "2. n1 logs: paid c1.3", func(s *scene) {
		s.Invoke(either(s.given("an operation has the id"), "submit(c1.3)", "submit()"))
		s.log(n1, "paid c1.3")
		s.Call(n2, n3, "ship c1.3", "ERR no")
		s.log(n1, "closed c1.3")
	})
}

func TestBestOfSomeRepeatsStandsForThem(t *testing.T) {
	rule(t, vague, "cannot pay d3 (one of 3 like it", func(s *scene) {
		for _, id := range []string{"d1", "d2", "d3"} {
			s.log(n1, "cannot pay "+id)
		}
		if s.given("the last comes before a crash") {
			s.Restart(n1)
		}
	})
}

func TestTheEndOfAThreadIsShown(t *testing.T) {
	want(t, rowsOf(Violation{Text: "it is lost"}, func(s *script) named {
		for i := range 40 {
			s.Log(n1, fmt.Sprint("step ", strings.Repeat("x", i%3), string(rune('A'+i))))
		}
		s.Log(n1, "Exception in thread consumer")
		return nil
	}), "Exception in thread consumer")
}

func TestRepeatsThatHaveTheirOwnRowsAreCounted(t *testing.T) {
	want(t, rowsOf(Violation{Text: `"c1.3" is lost`}, func(s *script) named {
		s.Complete(s.Invoke("submit(c1.3)"), "true")
		for range 5 {
			s.Wait(n1, time.Second)
			s.Log(n1, "cannot pay c1.3")
		}
		return nil
	}), "5 times from")
}
