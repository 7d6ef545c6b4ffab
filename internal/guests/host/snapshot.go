package host

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/system/wire"
	"distsim/internal/lazyregexp"
)

// Inspect implements guests.Inspected. It costs the run no work, which would change how far it may go on.
func (n *node) Inspect() (guests.State, bool) {
	if n.deadlock != nil {
		return *n.deadlock, true
	}
	if !n.Running() || n.spec.Console != nil {
		return guests.State{}, false
	}
	s := guests.State{ID: n.machine.ID, Native: n.native(), Timer: n.virtual(n.wakeAt), Partial: true}
	if !n.waiting {
		return s, true
	}
	dump := n.ask(&wire.Message{Kind: wire.Stacks}).Data
	s.Threads, s.Partial = threadsOf(string(dump)), len(dump) == 0 || len(dump) == wire.MaxData
	if n.shell != nil { // the first thread stands for the node
		s.Threads = slices.DeleteFunc(s.Threads, func(t guests.Thread) bool { return startsCommands(t.Name) })
		slices.Reverse(s.Threads)
	}
	for _, op := range slices.Sorted(maps.Keys(n.ops.open)) {
		if t := s.Thread(n.ops.open[op].goroutine); t != nil {
			t.Operations = append(t.Operations, n.ops.open[op].number)
		}
	}
	n.addWaits(&s)
	s.Loopback = n.net.LoopbackPorts()
	return s, true
}

// LastTimer implements guests.Inspected.
func (n *node) LastTimer(limit time.Duration) time.Duration {
	if !n.Running() || !n.waiting || n.native() {
		return 0
	}
	return n.virtual(n.ask(&wire.Message{Kind: wire.Timers, Time: int64(limit + n.clockAhead)}).Time)
}

// deadlocked fails the run. The process ends with that, so its state is taken first.
func (n *node) deadlocked(allBlocked bool, what, stacks string) {
	if n.kernel.Recorded() && n.spec.Alone == nil {
		n.waiting = true
		if s, ok := n.Inspect(); ok {
			s.Timer = 0 // that of its previous step
			n.deadlock = &s
		}
	}
	facts := evidence.Symptomf("%s is deadlocked: %s", n.spec.Name, what)
	facts.AllBlocked = allBlocked
	n.failFor(facts, guests.Deadlock, n.spec.Name+" is deadlocked: "+what, stacks)
}

// ask puts a question to a guest that waits for its next step. The answer is zero if it has none, and lasts until the next.
func (n *node) ask(question *wire.Message) wire.Message {
	n.account.Computing.Store(true)
	defer n.account.Computing.Store(false)
	var m wire.Message
	reply := n.process.Step(wire.Append(nil, question))
	if _, ok := wire.Next(reply.Effects, &m); !ok || m.Kind != question.Kind || reply.End != nil {
		return wire.Message{}
	}
	return m
}

// virtual converts an instant of the guest's clock, as if that had not drifted since its latest step. 0 stays 0.
func (n *node) virtual(mono int64) time.Duration {
	if mono <= 0 {
		return 0
	}
	return max(time.Duration(mono)-n.clockAhead, 1)
}

// addWaits enters the sockets of a node, and what its threads wait for.
func (n *node) addWaits(s *guests.State) {
	const most = 10_000 // connections, so that the question fits into a message
	sockets := n.net.Sockets()
	ids := slices.Sorted(maps.Keys(sockets))
	var question []byte
	for _, id := range ids[:min(len(ids), most)] {
		question = wire.Append(question, &wire.Message{Kind: wire.OfSocket, ID: id})
	}
	var m wire.Message
	var open []int64
	for rest, ok := wire.Next(n.ask(&wire.Message{Kind: wire.Waits, Data: question}).Data, &m); ok; rest, ok = wire.Next(rest, &m) {
		t, socket := s.Thread(m.ID), sockets[m.N]
		switch {
		case m.Kind == wire.OfSocket && sockets[m.ID] != nil:
			socket = sockets[m.ID]
			socket.Unread, socket.LastReader, socket.Queued = int(m.N), m.Time, m.Errno != 0
			open = append(open, m.ID)
		case t == nil:
		case m.Kind == wire.Reads && socket != nil:
			socket.Reader, t.Due = t.ID, n.virtual(m.Time)
		case m.Kind == wire.Writes && socket != nil:
			socket.Writer, t.Due = t.ID, n.virtual(m.Time)
		case m.Kind == wire.Locks:
			t.Holder, t.Since = m.N, cmp.Or(n.virtual(m.Time), t.Since)
			t.LockedAt = frameOf(m.Name, string(m.Data))
		case m.Kind == wire.Parked:
			t.Since, t.Due = n.virtual(m.N), n.virtual(m.Time)
		}
	}
	for _, id := range open {
		s.Sockets = append(s.Sockets, *sockets[id])
	}
}

var (
	createdBy = lazyregexp.New(`(?m)^created by .* in goroutine (\d+)$`)
	sleepCall = lazyregexp.New(`(?m)^time\.Sleep\((0x\w+)\)$`)
	majorPart = lazyregexp.New(`/v\d+\.`)
)

// threadsOf reads a dump of all stacks.
func threadsOf(dump string) (all []guests.Thread) {
	for stack := range strings.SplitSeq(dump, "\n\n") {
		for _, g := range parseStacks(stack) {
			t := g.thread()
			if m := createdBy.FindStringSubmatch(stack); m != nil {
				t.Parent, _ = strconv.ParseInt(m[1], 10, 64)
			}
			if m := sleepCall.FindStringSubmatch(stack); m != nil {
				d, _ := strconv.ParseInt(m[1], 0, 64)
				t.Sleep = time.Duration(d)
			}
			all = append(all, t)
		}
	}
	slices.SortFunc(all, func(a, b guests.Thread) int { return cmp.Compare(a.ID, b.ID) })
	return all
}

func (g goroutine) thread() guests.Thread {
	t := guests.Thread{ID: g.id, Name: g.name, State: g.state}
	own := g.ownFrames()
	for _, frame := range own {
		function, place, _ := strings.Cut(frame, "\n\t")
		t.Frames = append(t.Frames, frameOf(withoutArguments(function), place))
	}
	if len(own) > 0 {
		t.Stack = g.brief()
	}
	if len(g.frames) > 0 && (len(own) == 0 || g.frames[0] != own[0]) {
		function, _, _ := strings.Cut(g.frames[0], "\n")
		t.Within = withoutArguments(function)
	}
	return t
}

func withoutArguments(call string) string {
	return strings.TrimSuffix(strings.TrimSuffix(call, "(...)"), "()")
}

// frameOf shortens the full names of a function and of its place.
func frameOf(function, place string) guests.Frame {
	if place == "" {
		return guests.Frame{}
	}
	if function == "??" {
		function = ""
	}
	function = majorPart.ReplaceAllString(function, ".")
	function = strings.ReplaceAll(function[strings.LastIndexByte(function, '/')+1:], "%2e", ".")
	place, _, _ = strings.Cut(path.Base(place), "+0x")
	return guests.Frame{Function: function, Place: place}
}
