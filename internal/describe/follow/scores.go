package follow

import (
	"math/bits"
	"slices"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/conns"
	"distsim/internal/describe/faultindex"
	"distsim/sim"
)

// What an event scores for. Those that reach worthTelling are returned.
const (
	forEvidence  = 200 // is decisive
	forClue      = 60  // has an identifier of the violation; less if many events do
	forOwnLine   = 30  // is a log line with the id of the work that the violation is about
	forServing   = 30  // belongs to the request of a named operation
	forDisturbed = 30  // its message or the reply is lost or late
	forFault     = 25  // is the last that a node does before it is stopped, or among the first afterwards
	forNewError  = 30  // is among the first errors of a kind that begins after a fault
	forRare      = 20  // few have its shape
	forRepeat    = 20  // has a clue, and happens twice
	forAlarm     = 15  // sounds like an error
	forLast      = 35  // is among the last lines of a node that the violation names
	forLog       = 10  // is in the program's own words

	perRepetition = 15 // less, for each event of its shape that is told already, beyond one
	worthTelling  = 35
)

// byClues favors the events that have the identifiers of a violation; the more events have one, the less it counts.
func (f *follower) byClues(clues []clue) {
	for _, c := range clues {
		const few = 16
		matches := c.matches(f.events)
		if matches > ubiquitous {
			continue
		}
		for i, e := range f.events {
			score := c.in(e) / (1 + bits.Len(uint(matches/few)))
			f.clued[e] = f.clued[e] || score >= forClue/2 && !c.Small()
			f.score[i] = min(max(f.score[i], score)+min(f.score[i], score)/4, forClue*5/4)
		}
	}
}

// byContent favors what happens exactly twice, is lost or late, is rare, sounds like an error, is in a program's own words, or ends a thread.
func (f *follower) byContent() {
	shapes, contents, rare := map[string]int{}, map[line]int{}, 0
	for _, e := range f.events {
		shapes[e.Shape]++
		contents[line{e.Node, e.Exact()}]++
	}
	for _, e := range f.events {
		rare += points(1, shapes[e.Shape] <= 2)
	}
	const manyRare = 32 // in a verbose program, being rare is common
	for i, e := range f.events {
		log := e.Kind == sim.KindLog || e.Kind == sim.KindHalt || e.Kind == sim.KindCrash
		f.score[i] += points(forRepeat, f.score[i] >= forClue/2 && contents[line{e.Node, e.Exact()}] == 2) +
			points(forDisturbed, e.Message.Disturbed()) + points(forRare/(1+rare/manyRare), shapes[e.Shape] <= 2) +
			points(forAlarm, e.Kind != sim.KindReturn && e.Alarming()) + points(forLog, log)
		f.score[i] += points(forClue, e.Kind == sim.KindLog && activity.EndsThread(e.Content))
	}
}

// byFaults favors the events of a node around each of its crashes, exits and pauses.
//
//	1.0s  n2 logs: total 9
//	1.1s  n2 crashes
//	1.2s  n2 logs: recovered
func (f *follower) byFaults() {
	const afterwards = 2
	last, lastLine, due := map[sim.NodeID]int{}, map[sim.NodeID]int{}, map[sim.NodeID]int{}
	near, next := make([]bool, len(f.events)), 0
	for _, r := range f.trace.Records() {
		if r.Kind == sim.KindCrash || r.Kind == sim.KindPause || r.Kind == sim.KindHalt {
			if i, ok := last[r.Node]; ok {
				near[i] = true
			}
			if i, ok := lastLine[r.Node]; ok && r.At-f.events[i].At < activity.JustBefore {
				near[i], f.lastWords[f.events[i]] = true, true
			}
			due[r.Node] = afterwards
		}
		if next == len(f.events) || f.events[next].Seq != r.Seq {
			continue
		}
		if r.Kind == sim.KindCrash || r.Kind == sim.KindHalt {
			near[next] = true
		} else {
			near[next], last[r.Node] = due[r.Node] > 0, next
			due[r.Node]--
		}
		if r.Kind == sim.KindLog {
			lastLine[r.Node] = next
		}
		next++
	}
	for i := range near {
		f.score[i] += points(forFault, near[i])
	}
}

// byErrors favors the first errors after each fault that their nodes have not had before.
//
//	1.0s  n1 logs: WARN slow tick 9, as it always does
//	1.5s  a partition begins
//	2.0s  n1 logs: renewal 10 failed
func (f *follower) byErrors() {
	const afterEach = 3
	faults := faultindex.Of(f.trace).Where((*faultindex.Fault).Disturbs)
	seen, due := map[line]bool{}, 0
	for i, e := range f.events {
		for len(faults) > 0 && faults[0].Fault < e.Seq {
			faults, due = faults[1:], afterEach
		}
		if key := (line{e.Node, e.Shape}); e.Alarming() && !seen[key] && e.Kind != sim.KindReturn {
			f.score[i] += points(forNewError, due > 0)
			seen[key] = true
			due--
		}
	}
}

// byOperations favors the requests that have served the named operations, on all nodes. The first is the one with the wrong result.
func (f *follower) byOperations(tasks [][]*task) {
	for i, ofOperation := range tasks {
		for hop, t := range ofOperation {
			for _, m := range t.requests {
				if !f.served[m] && hop > 0 {
					f.favor(m, forServing+points(forLog, i == 0))
				}
				f.served[m], f.storing[m] = true, i > 0 && !reading.MatchString(ofOperation[0].name)
			}
			if i == 0 || t.begin.Kind == sim.KindInvoke {
				f.bySource(t)
			}
		}
	}
}

// byViolation favors the events that a violation points to by its nodes and operations, and hides those operations themselves.
func (f *follower) byViolation(v Violation) {
	if len(v.Operations)+len(v.Nodes) == 0 {
		f.byLastOperation()
	}
	if len(v.Operations) == 0 {
		f.byLastRequests(v.Nodes)
	}
	f.byLastLines(v.Nodes)
	for i, e := range f.events {
		for _, op := range v.Operations {
			if f.ends(e, op) {
				f.score[i] = 0
				break
			}
			f.score[i] += points(forServing, f.sentDuring(e.Message, op))
		}
	}
}

// hideBefore hides the events from before the damage, unless they are evidence, or about the operations of a violation.
func (f *follower) hideBefore(v Violation) {
	for i, e := range f.events {
		related := e.Decisive || e.LastOfID || f.clued[e] && len(v.Operations) > 0
		if e.At < v.Since && !related {
			f.score[i] = 0
		}
	}
}

// byLastOperation favors the one that a final check has most likely seen.
func (f *follower) byLastOperation() {
	for i, e := range slices.Backward(f.events) {
		if e.Kind == sim.KindReturn {
			f.score[i] += forLast
			return
		}
	}
}

// byLastRequests favors what some nodes have sent last. That of a client counts twice, as no operation says it.
func (f *follower) byLastRequests(nodes []sim.NodeID) {
	const most = 2
	later := map[sim.NodeID]int{}
	for i, e := range slices.Backward(f.events) {
		if e.IsMessage() && slices.Contains(nodes, e.From()) && later[e.From()] < most {
			f.score[i] += forLast + points(forLast, e.From().IsClient())
			later[e.From()]++
		}
	}
}

// byLastLines favors what some nodes have logged last.
func (f *follower) byLastLines(nodes []sim.NodeID) {
	const most = 3
	later := map[sim.NodeID]int{}
	for i, e := range slices.Backward(f.events) {
		if e.Kind == sim.KindLog && slices.Contains(nodes, e.Node) && later[e.Node] < most {
			f.score[i] += forLast
			later[e.Node]++
		}
	}
}

// ends reports whether an event is the end of an operation, or of an attempt of an audit with the same result.
func (f *follower) ends(e *Event, op Operation) bool {
	same := e.Kind == sim.KindReturn && e.Content == op.Call+" -> "+op.Result
	return e.Seq == op.Returned || same && f.audits(f.trace.At(op.Invoked))
}

// sentDuring reports whether the client of an operation has sent a message while that was open. The message may be nil.
func (f *follower) sentDuring(m *conns.Message, op Operation) bool {
	invoked := f.trace.At(op.Invoked)
	if m == nil || invoked == nil {
		return false
	}
	return m.Sent.Node == invoked.Node && op.Invoked < m.Sent.Seq && m.Sent.Seq < op.Returned
}

// audits reports whether an operation is of a client that is started anew for each attempt, and asks only once.
func (f *follower) audits(invoked *sim.Record) bool {
	return invoked != nil && invoked.Inc > 1 && len(f.operations[invoked.Node]) <= int(invoked.Inc)
}

// points is n if a condition applies, and otherwise 0.
func points(n int, applies bool) int {
	if applies {
		return n
	}
	return 0
}
