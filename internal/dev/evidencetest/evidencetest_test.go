package evidencetest

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/describe/story"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

var n1, n2, c1 = sim.Server(1), sim.Server(2), sim.Client(1)

func either[T any](condition bool, ifTrue, ifFalse T) T {
	return tracetest.Either(condition, ifTrue, ifFalse)
}

// A scene is a script in which c1 has a connection to n1, and a story about it. The violation names c1, and has the id c1.3.
type scene struct {
	*tracetest.Script
	given          tracetest.Given
	syn            uint64
	client, server tracetest.Socket
	state          guests.State // of c1
	story          story.Story
}

// check wants the story of a scene to be accepted, and to be rejected in each control.
func check(t *testing.T, play func(*scene)) {
	t.Helper()
	tracetest.Rule(t, "!rejected", func(given tracetest.Given) string {
		s := &scene{Script: tracetest.New(), given: given, syn: 1, story: story.Story{Headline: "c1.3 is missing"}}
		s.Transcribed = true
		s.client, s.server = s.Dial(c1, n1)
		s.state = guests.State{ID: uint32(c1), Threads: []guests.Thread{{ID: 1}, {ID: 2}}, Sockets: []guests.Socket{s.client.State()}}
		play(s)
		s.Snapshot(true, s.state)
		if untrue := Check(s.Trace(), &s.story, []sim.NodeID{c1}); len(untrue) > 0 {
			return "rejected: " + strings.Join(untrue, "\n")
		}
		return ""
	})
}

// say adds a hint, which needs no link.
func (s *scene) say(node sim.NodeID, claim evidence.Claim, text string, records ...uint64) *evidence.Proof {
	p := &evidence.Proof{Claim: claim, Node: uint32(node), Records: records}
	s.story.Waits = append(s.story.Waits, story.Wait{Text: text, SinceNS: int64(s.Now), Hint: true, Evidence: p})
	return p
}

// link makes the latest sentence more than a hint.
func (s *scene) link(from *evidence.Proof, link evidence.Link, via ...uint64) {
	w := &s.story.Waits[len(s.story.Waits)-1]
	w.Hint, w.Evidence.From, w.Evidence.Link, w.Evidence.Via = false, from, link, via
}

// begin adds a true sentence about a thread of c1, to which the violation leads.
func (s *scene) begin() *evidence.Proof {
	p := s.say(c1, evidence.ThreadWaits, "")
	p.Thread = 1
	s.link(nil, evidence.Named)
	return p
}

func (s *scene) ask(request string) uint64 {
	sent := s.client.Send(request)
	s.Deliver(sent)
	return sent
}

// logged adds a true sentence about a node.
func (s *scene) logged(node sim.NodeID) {
	s.Log(node, "idle")
	s.say(node, evidence.Logged, "", s.Len())
}

var claims = map[evidence.Claim]func(*scene){
	evidence.OperationOpen: func(s *scene) {
		op, other := s.Invoke("get(a)"), s.Invoke("get(b)")
		s.Complete(either(s.given("it has not returned"), other, op), "1")
		s.say(c1, evidence.OperationOpen, "", op.Invoked)
	},
	evidence.OperationsFailed: func(s *scene) {
		s.Complete(s.Invoke("get(a)"), either(s.given("it has failed"), "failed (EOF)", "1"))
		text := either(s.given("the count is right"), "c1's last 1 operations", "c1's last 2 operations")
		s.say(c1, evidence.OperationsFailed, text, s.Len())
	},
	evidence.ThreadWaits: func(s *scene) {
		s.say(c1, evidence.ThreadWaits, "").Thread = either[int64](s.given("the thread exists"), 1, 9)
	},
	evidence.HoldsMutex: func(s *scene) {
		s.state.Threads[0].Holder = either[int64](s.given("another waits for it"), 2, 0)
		s.say(c1, evidence.HoldsMutex, "").Thread = 2
	},
	evidence.FunctionEnded: func(s *scene) {
		s.state.Threads[0].Frames = []guests.Frame{{Function: either(s.given("no thread runs it"), "q.dial", "q.poll")}}
		s.say(c1, evidence.FunctionEnded, "no goroutine runs q.read or q.poll any more", s.Fault("crash", n1).Fault)
	},
	evidence.Connecting: func(s *scene) {
		client, server := s.Sockets(c1, n1)
		s.say(c1, evidence.Connecting, "", client.Control("tcp.Syn"))
		if accepted := server.Control("tcp.SynAck"); !s.given("no SYN-ACK has arrived") {
			s.Deliver(accepted)
		}
	},
	evidence.Unanswered: func(s *scene) {
		numbered := s.given("no data has come on a connection without numbers")
		s.say(c1, evidence.Unanswered, "", s.ask(either(numbered, "get a; get b", "run a; run b")))
		s.Deliver(s.server.Send(either(s.given("a reply is missing"), "x", "x; y")))
		s.state.Sockets = either(s.given("the connection is open"), s.state.Sockets, nil)
	},
	evidence.NoData: func(s *scene) {
		s.say(c1, evidence.NoData, "", s.syn)
		s.Wait(n1, time.Second)
		if !s.given("none has been sent") {
			s.server.Send("news")
		}
		s.state.Sockets = either(s.given("the connection is open"), s.state.Sockets, nil)
	},
	evidence.Repeated: func(s *scene) {
		first, again := s.ask("get a"), either(s.given("it is no retransmission"), s.client.Send, s.client.Resend)
		s.say(c1, evidence.Repeated, either(s.given("the count is right"), "2 times since", "3 times since"), first, again("get a"))
	},
	evidence.NotSentAgain: func(s *scene) {
		s.say(c1, evidence.NotSentAgain, "c1 sent `listen mail`", s.ask("listen mail"))
		s.ask(either(s.given("no batch has it"), "listen jobs", "listen jobs; listen mail"))
	},
	evidence.LastRequest: func(s *scene) {
		s.say(c1, evidence.LastRequest, "", s.syn)
		s.say(c1, evidence.LastRequest, "", s.ask("get a"))
		s.ask(either(s.given("only housekeeping follows"), "[ping]", "get b"))
		s.Dial(c1, either(s.given("it has not connected again"), n2, n1))
	},
	evidence.StillSends: func(s *scene) {
		s.say(c1, evidence.StillSends, "", either(s.given("the node has sent it"), s.client, s.server).Send("beat"))
	},
	evidence.Unread: func(s *scene) {
		sent := s.ask("get a")
		s.Deliver(s.server.Send("x"))
		s.say(c1, evidence.Unread, "", sent, s.Len())
		s.state.Sockets[0].Unread = either(s.given("the socket has data"), 9, 0)
	},
	evidence.HoldsLocks: func(s *scene) {
		s.say(n1, evidence.HoldsLocks, "holds the advisory lock 1: it sent", s.ask("SELECT pg_advisory_lock(1)"))
		s.ask("COMMIT")
		s.ask(either(s.given("it has not unlocked it"), "SELECT pg_advisory_unlock(2)", "SELECT pg_advisory_unlock(1)"))
		s.say(n1, evidence.HoldsLocks, "may hold locks", s.ask("BEGIN"))
		if commit := s.client.Send("COMMIT"); !s.given("no commit has arrived") {
			s.Deliver(commit)
		}
	},
	evidence.Down: func(s *scene) {
		s.Exit(n1, "")
		s.say(n1, evidence.Down, "", s.Len())
		s.Boot(either(s.given("it has not booted"), n2, n1))
	},
	evidence.KeepsExiting: func(s *scene) {
		s.say(n1, evidence.KeepsExiting, "", s.Add(either(s.given("it is an exit"), sim.KindHalt, sim.KindCrash), n1, 0, "", ""))
	},
	evidence.Logged: func(s *scene) {
		s.Log(either(s.given("the line is the node's"), n1, n2), "cannot connect")
		s.say(n1, either(s.given("there is a claim"), evidence.Logged, ""), "", either(s.given("and a record"), []uint64{s.Len()}, nil)...)
	},
}

func TestClaimsAreCheckedAgainstTheTrace(t *testing.T) {
	for claim, play := range claims {
		t.Run(string(claim), func(t *testing.T) { check(t, play) })
	}
}

var links = map[evidence.Link]func(*scene){
	evidence.Named: func(s *scene) {
		s.logged(either(s.given("the violation names the node"), c1, n1))
		s.link(nil, either(s.given("there is a link"), evidence.Named, ""))
	},
	evidence.Probe: func(s *scene) {
		s.logged(either(s.given("it is a client"), c1, n1))
		s.link(nil, evidence.Probe)
	},
	evidence.CarriesID: func(s *scene) {
		s.logged(either(s.given("the request is the node's"), c1, n2))
		s.link(nil, evidence.CarriesID, s.ask(either(s.given("it has the id"), "ack c1.3", "ack c1.30")))
	},
	evidence.Blocks: func(s *scene) {
		from := s.begin()
		s.state.Sockets[0].Reader = either[int64](s.given("that thread reads it"), 1, 2)
		s.say(c1, evidence.NoData, "", s.syn)
		s.link(from, evidence.Blocks, s.syn)
	},
	evidence.Holds: func(s *scene) {
		from := s.begin()
		s.state.Threads[0].Holder = either[int64](s.given("that thread waits for it"), 2, 3)
		s.say(c1, evidence.ThreadWaits, "").Thread = 2
		s.link(from, evidence.Holds)
	},
	evidence.Serves: func(s *scene) {
		sent := s.ask("get a")
		from := s.say(c1, evidence.Unanswered, "", sent)
		if s.given("the sentence before it is on the path") {
			s.link(nil, evidence.Named)
		}
		s.logged(either(s.given("the node is the server"), n1, n2))
		s.link(from, evidence.Serves, either(s.given("of that sentence's request"), sent, s.syn))
	},
	evidence.During: func(s *scene) {
		from, op := s.begin(), s.Invoke("get(a)")
		if !s.given("the operation is open") {
			s.Complete(op, "1")
		}
		sent, other := s.ask("get a"), s.ask("get b")
		s.say(c1, evidence.Unanswered, "", sent)
		s.link(from, evidence.During, op.Invoked, either(s.given("the link is about the sentence's request"), sent, other))
	},
	evidence.Descends: func(s *scene) {
		from := s.begin()
		s.ask("get a")
		arrival := s.Len()
		if !s.given("no timer lies between them") {
			s.Wait(n1, time.Second)
		}
		s.logged(n1)
		s.link(from, evidence.Descends, arrival, s.Len())
	},
	evidence.SharesID: func(s *scene) {
		from, op := s.begin(), s.Invoke("get(k7)")
		sent := s.ask(either(s.given("it has the id"), "get k7", "get k8"))
		s.say(c1, evidence.Unanswered, "", sent)
		s.link(from, evidence.SharesID, op.Invoked, sent)
	},
}

func TestLinksAreCheckedAgainstTheTrace(t *testing.T) {
	for link, play := range links {
		t.Run(string(link), func(t *testing.T) { check(t, play) })
	}
}

func TestRequestThatArrivesAgainIsChecked(t *testing.T) {
	check(t, func(s *scene) {
		s.ask(either(s.given("the first is equal"), "set a", "set b"))
		s.Wait(c1, time.Second)
		s.ask("set a")
		note := "c1's request reached n1 twice, first at " + either(s.given("the time is right"), "0.003s", "0.500s")
		s.story.Steps = []story.Step{{Record: s.Len(), Note: note}}
	})
}
