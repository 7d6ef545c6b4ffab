package activity

import (
	"math/bits"
	"slices"
	"strings"

	"distsim/sim"
)

// A Violation is where [Follow] starts.
type Violation struct {
	Text       string
	Subject    string       // the key, lock or ID that it is about, if that is known
	Nodes      []sim.NodeID // that it names
	Operations []Operation  // likewise
}

// An Operation is one that a violation names.
type Operation struct {
	Call, Result      string
	Invoked, Returned uint64 // records; Returned may be 0
}

// What an event scores for. Those that reach worthTelling are returned.
const (
	forClue      = 60 // has an identifier of the violation; less if many events do
	forServing   = 30 // belongs to the request of a named operation
	forDisturbed = 30 // its message or the reply is lost or late
	forFault     = 25 // is the last that a node does before it is stopped, or among the first afterwards
	forRare      = 20 // few have its shape
	forRepeat    = 20 // has a clue, and happens twice
	forAlarm     = 15 // sounds like an error
	forLast      = 35 // is among the last lines of a node that the violation names
	forLog       = 10 // is in the program's own words

	perRepetition = 15 // less, for each event of its shape that is told already, beyond one
	worthTelling  = 35
)

// Follow returns up to n events that bear on a violation, the most telling first. Above all, those have its identifiers,
// or others that appear together with them. The operations that it names are left out.
func Follow(t *sim.Trace, events []*Event, v Violation, n int) []*Event {
	f := &follower{trace: t, events: events, score: make([]int, len(events))}
	f.byClues(cluesOf(v, events))
	f.byContent()
	f.byFaults()
	f.byViolation(v)
	return f.best(n)
}

type follower struct {
	trace  *sim.Trace
	events []*Event
	score  []int // of each
}

// line identifies the events of a node that have the same content, or the same shape.
type line struct {
	node sim.NodeID
	text string
}

func (f *follower) byClues(clues []clue) {
	for _, c := range clues {
		const few = 16
		matches := c.matches(f.events)
		if matches > ubiquitous {
			continue
		}
		for i, e := range f.events {
			score := c.in(e) / (1 + bits.Len(uint(matches/few)))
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
		log := e.Kind == sim.KindLog
		f.score[i] += points(forRepeat, f.score[i] >= forClue/2 && contents[line{e.Node, e.Exact()}] == 2) +
			points(forDisturbed, e.Message.disturbed()) + points(forRare/(1+rare/manyRare), shapes[e.Shape] <= 2) +
			points(forAlarm, e.Kind != sim.KindReturn && alarming(e.words)) + points(forLog, log)
		if e.IsMessage() && e.Message.opaque {
			f.score[i] /= 2
		}
	}
}

func alarming(words []word) bool {
	return slices.ContainsFunc(words, func(w word) bool {
		return slices.ContainsFunc([]string{"warn", "error", "fail", "fatal", "corrupt", "timeout"}, func(start string) bool {
			return len(w.text) >= len(start) && strings.EqualFold(w.text[:len(start)], start)
		})
	})
}

// byFaults favors the events of a node around each of its crashes and pauses.
func (f *follower) byFaults() {
	const afterwards = 2
	last, due, near, next := map[sim.NodeID]int{}, map[sim.NodeID]int{}, make([]bool, len(f.events)), 0
	for _, r := range f.trace.Records() {
		switch {
		case next < len(f.events) && f.events[next].Seq == r.Seq:
			near[next], last[r.Node] = due[r.Node] > 0, next
			due[r.Node]--
			next++
		case r.Kind == sim.KindCrash || r.Kind == sim.KindPause:
			if i, ok := last[r.Node]; ok {
				near[i] = true
			}
			due[r.Node] = afterwards
		}
	}
	for i := range near {
		f.score[i] += points(forFault, near[i])
	}
}

// byViolation favors what the named nodes have printed last, and what has served the named operations.
func (f *follower) byViolation(v Violation) {
	const lastLines = 3
	later, judged := map[sim.NodeID]int{}, len(v.Operations)+len(v.Nodes) == 0
	for i, e := range slices.Backward(f.events) {
		if judged && e.Kind == sim.KindReturn { // a final check has most likely seen the last one
			f.score[i], judged = f.score[i]+forLast, false
		}
		if e.Kind == sim.KindLog && slices.Contains(v.Nodes, e.Node) && later[e.Node] < lastLines {
			f.score[i] += forLast
			later[e.Node]++
		}
		for _, op := range v.Operations {
			invoked := f.trace.At(op.Invoked)
			if e.Seq == op.Returned {
				f.score[i] = 0
				break
			}
			if m := e.Message; m != nil && invoked != nil && m.Sent.Node == invoked.Node && m.Sent.Seq > op.Invoked && m.Sent.Seq < op.Returned {
				f.score[i] += forServing
			}
		}
	}
}

// best picks events by their scores, and of equal ones the latest. A log line stands for the request that led to it.
func (f *follower) best(n int) (told []*Event) {
	spokenFor := map[*Message]int{}
	for i, e := range f.events {
		if j, known := spokenFor[e.Message]; e.Kind == sim.KindLog && e.Message != nil && (!known || f.score[i] > f.score[j]) {
			spokenFor[e.Message] = i
		}
	}
	for i, e := range f.events {
		if j, ok := spokenFor[e.Message]; ok && e.IsMessage() {
			f.score[i], f.score[j] = 0, max(f.score[i], f.score[j])
		} else if e.IsMessage() && e.Message.Sent.Node.IsClient() && !e.Message.disturbed() { // its operation says much the same
			f.score[i] /= 2
		}
	}
	alike := map[line]int{}
	for len(told) < n {
		best, most := -1, worthTelling
		for i, e := range f.events {
			if f.score[i] < most {
				continue
			}
			if score := f.score[i] - perRepetition*max(alike[line{e.Node, e.Shape}]-1, 0); score >= most {
				best, most = i, score
			}
		}
		if best < 0 {
			break
		}
		e := f.events[best]
		told, f.score[best] = append(told, e), 0
		alike[line{e.Node, e.Shape}]++
	}
	return told
}

func points(n int, applies bool) int {
	if applies {
		return n
	}
	return 0
}
