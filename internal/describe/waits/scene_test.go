package waits

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

type (
	script = tracetest.Script
	thread = guests.Thread
)

var (
	n1, n2, n3 = sim.Server(1), sim.Server(2), sim.Server(3)
	c1         = sim.Client(1)

	want = tracetest.Want
)

// The violations of the tests.
var (
	ofAudit  = sim.Violation{Stalled: true}
	ofClient = sim.Violation{Stalled: true, Nodes: []sim.NodeID{c1}}
	deadlock = sim.Violation{Property: guests.Deadlock, Nodes: []sim.NodeID{c1}}
)

// A scene ends after a minute. A wait that began at the recent time may only be slow.
const (
	second = time.Second
	recent = 55 * time.Second
	end    = time.Minute
)

func either[T any](condition bool, ifTrue, ifFalse T) T {
	return tracetest.Either(condition, ifTrue, ifFalse)
}

// A scene is a script together with the states that its final snapshot has.
type scene struct {
	*script
	given  tracetest.Given
	states map[sim.NodeID]*guests.State // of the running nodes
	pipes  []*pipe
}

// A pipe is a connection. A socket that its program no longer has is nil.
type pipe struct {
	s              *scene
	from, to       sim.NodeID
	client, server tracetest.Socket
	near, far      *guests.Socket // of the client, and of the server
}

// traceOf boots four nodes, plays a scene, and takes the final snapshot.
func traceOf(given tracetest.Given, play func(*scene)) *sim.Trace {
	s := &scene{script: tracetest.New(), given: given, states: map[sim.NodeID]*guests.State{}}
	for _, id := range []sim.NodeID{n1, n2, n3, c1} {
		s.start(id)
	}
	play(s)
	s.at(n3, end)
	s.snapshot(true)
	return s.Trace()
}

// linesOf spells a chain: "hint: " or "path: ", "aside: " if it is one, the text, the link and the kind of the fault.
func linesOf(t *sim.Trace, v sim.Violation) (text string) {
	for _, w := range Of(t, v) {
		text += either(w.Hint(), "hint: ", "path: ") + either(w.Aside, "aside: ", "") + w.Text
		if !w.Hint() {
			text += " <" + string(w.Proof.Link) + ">"
		}
		if w.Fault != 0 {
			text += " [" + t.At(w.Fault).Text + "]"
		}
		text += "\n"
	}
	return text
}

// rule checks the chain of a scene for a part, and that of each control for the opposite.
func rule(t *testing.T, v sim.Violation, part string, play func(*scene)) {
	t.Helper()
	tracetest.Rule(t, part, func(given tracetest.Given) string { return linesOf(traceOf(given, play), v) })
}

func (s *scene) snapshot(final bool) {
	var nodes []guests.State
	for _, id := range slices.Sorted(maps.Keys(s.states)) {
		state := *s.states[id]
		for _, p := range s.pipes {
			if p.from == id && p.near != nil {
				state.Sockets = append(state.Sockets, *p.near)
			}
			if p.to == id && p.far != nil {
				state.Sockets = append(state.Sockets, *p.far)
			}
		}
		nodes = append(nodes, state)
	}
	s.Snapshot(final, nodes...)
}

// at is a timer of a node that fires at an instant, or now if that is over.
func (s *scene) at(id sim.NodeID, at time.Duration) { s.Wait(id, max(at-time.Duration(s.Now), 0)) }

// every calls a function on a timer of a node, from one instant to another.
func (s *scene) every(id sim.NodeID, gap, from, to time.Duration, f func()) {
	for at := from; at <= to; at += gap {
		s.at(id, at)
		f()
	}
}

func (s *scene) start(id sim.NodeID) {
	s.Boot(id)
	s.states[id] = &guests.State{ID: uint32(id)}
}

func (s *scene) dropSockets(id sim.NodeID) {
	for _, p := range s.pipes {
		p.near, p.far = either(p.from == id, nil, p.near), either(p.to == id, nil, p.far)
	}
}

func (s *scene) exit(id sim.NodeID) {
	s.Exit(id, "exited with status 1")
	s.dropSockets(id)
	delete(s.states, id)
}

// losePower restarts a node without a word to its peers.
func (s *scene) losePower(id sim.NodeID) {
	s.Crash(id)
	s.dropSockets(id)
}

// run adds a thread in some functions, the innermost first. The result may be changed until the next is added.
func (s *scene) run(id sim.NodeID, state string, functions ...string) *thread {
	node := s.states[id]
	t := thread{ID: int64(len(node.Threads) + 1), State: state}
	t.Name = fmt.Sprint("goroutine ", t.ID)
	t.Stack = fmt.Sprintf("%s [%s]", t.Name, state)
	for _, f := range functions {
		t.Frames = append(t.Frames, guests.Frame{Function: f, Place: "a.go:1"})
	}
	node.Threads = append(node.Threads, t)
	return &node.Threads[len(node.Threads)-1]
}

// blockIn begins an operation of c1, whose thread ends up in a state.
func (s *scene) blockIn(state string, functions ...string) *thread {
	t := s.run(c1, state, functions...)
	t.Operations = []int{int(s.Invoke("order(c1.3)").Invoked)}
	return t
}

func (s *scene) connect(from, to sim.NodeID) *pipe {
	p := &pipe{s: s, from: from, to: to}
	p.client, p.server = s.Dial(from, to)
	p.near, p.far = new(p.client.State()), new(p.server.State())
	s.pipes = append(s.pipes, p)
	return p
}

// refuse is an attempt to connect that gets a RST.
func (s *scene) refuse(from, to sim.NodeID) {
	client, server := s.Sockets(from, to)
	s.Deliver(client.Control("tcp.Syn"))
	s.Deliver(server.Control("tcp.Rst"))
}

// order begins an operation of c1 that waits for the reply of a server.
func (s *scene) order(server sim.NodeID, request string) *pipe {
	s.blockIn("select", "shop.order")
	return s.connect(c1, server).ask(request)
}

func (p *pipe) ask(request string) *pipe {
	p.s.Deliver(p.client.Send(request))
	return p
}

func (p *pipe) reply(text string) *pipe {
	p.s.Deliver(p.server.Send(text))
	return p
}

// reset ends the connection at the server, and tells the client.
func (p *pipe) reset() {
	p.s.Deliver(p.server.Control("tcp.Rst"))
	p.far = nil
}

// close ends it at the client.
func (p *pipe) close() {
	p.s.Deliver(p.client.Control("tcp.Fin"))
	p.near = nil
}

// drop is a fault that makes its segments vanish.
func (p *pipe) drop() { p.s.Fault("drop_connection", p.from, p.to) }

// statement sends one to PostgreSQL with its number. With a session, the server replies.
func (p *pipe) statement(number int, text string, after *guests.Session) {
	payload := func(role guests.Role, text string) guests.Payload {
		return guests.Payload{Protocol: guests.Postgres, Title: text, Parts: []guests.Part{{Role: role, Number: number, Text: text}}}
	}
	request := payload(guests.Request, text)
	if m := lockCall.FindStringSubmatch(text); m != nil {
		request.Parts[0].Lock = guests.Lock{Key: m[2], Shared: m[1] != ""}
	}
	p.s.Deliver(p.client.SendPayload(request))
	if after != nil {
		reply := payload(guests.Reply, "done")
		reply.Session = after
		p.s.Deliver(p.server.SendPayload(reply))
	}
}

var lockCall = regexp.MustCompile(`advisory_(?:xact_)?lock(_shared)?\((.*)\)`)
