package follow

import (
	"math/bits"
	"slices"

	"distsim/internal/guests/activity"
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
	}
}

// byFaults favors the events of a node around each of its crashes, exits and pauses.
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
func (f *follower) byErrors() {
	const afterEach = 3
	faults := slices.DeleteFunc(slices.Clone(f.trace.Struck), func(s sim.Struck) bool { return !activity.Disturbs(s) })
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

// byViolation favors what the named nodes have printed and sent last, and what has served the named operations.
func (f *follower) byViolation(v Violation) {
	const lastLines, lastRequests = 3, 2
	asked := map[sim.NodeID]int{}
	later, judged := map[sim.NodeID]int{}, len(v.Operations)+len(v.Nodes) == 0
	for i, e := range slices.Backward(f.events) {
		if judged && e.Kind == sim.KindReturn { // a final check has most likely seen the last one
			f.score[i], judged = f.score[i]+forLast, false
		}
		if e.Kind == sim.KindLog && slices.Contains(v.Nodes, e.Node) && later[e.Node] < lastLines {
			f.score[i] += forLast
			later[e.Node]++
		}
		if e.IsMessage() && len(v.Operations) == 0 && slices.Contains(v.Nodes, e.From()) && asked[e.From()] < lastRequests {
			f.score[i] += forLast * (1 + points(1, e.From().IsClient())) // as no operation says it
			asked[e.From()]++
		}
		for _, op := range v.Operations {
			invoked := f.trace.At(op.Invoked)
			if e.Seq == op.Returned || e.Kind == sim.KindReturn && e.Content == op.Call+" -> "+op.Result && f.audits(invoked) {
				f.score[i] = 0
				break
			}
			if m := e.Message; m != nil && invoked != nil && m.Sent.Node == invoked.Node && m.Sent.Seq > op.Invoked && m.Sent.Seq < op.Returned {
				f.score[i] += forServing
			}
		}
	}
}

// audits reports whether an operation is of a client that is started anew for each attempt, and asks only once.
func (f *follower) audits(invoked *sim.Record) bool {
	return invoked != nil && invoked.Inc > 1 && len(f.operations[invoked.Node]) <= int(invoked.Inc)
}

func points(n int, applies bool) int {
	if applies {
		return n
	}
	return 0
}
