package follow

import (
	"cmp"
	"slices"
	"strings"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/conns"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A Violation is where [From] starts.
type Violation struct {
	Text       string
	Subject    string       // the key, lock or ID that it is about, if that is known
	OfWork     bool         // its subject is the id of submitted work, and no key or lock
	Missing    string       // the ID of work that has had no effect; "": it is about something else
	Nodes      []sim.NodeID // that it names
	Operations []Operation  // likewise
	End        uint64       // its record
	Since      sim.Time     // the damage was not done before this; 0: unknown
}

// An Operation is one that a violation names.
type Operation struct {
	Call, Result      string // Result is "" unless it has succeeded
	Invoked, Returned uint64 // records; Returned may be 0
}

// From returns up to n events that bear on a violation, the most telling first. Above all, those have its identifiers,
// or others that appear together with them. The operations that it names are left out.
func From(t *sim.Trace, events []*activity.Event, v Violation, n int) []*Event {
	f := newFollower(t, events, v.End)
	tasks := make([][]*task, len(v.Operations))
	for i, op := range v.Operations {
		tasks[i] = f.tasksOf(op)
	}
	clues := f.withNewNames(cluesOf(v, f.events), slices.Concat(tasks...))
	f.byClues(clues)
	f.byContent()
	f.byFaults()
	f.byErrors()
	f.byViolation(v)
	f.byOperations(tasks)
	f.byRetries()
	f.byDurability()
	f.byHandover(v.Missing)
	f.byID(v)
	f.hideBefore(v)
	f.hideEchoes(v)
	for _, e := range f.events {
		for _, c := range clues {
			if !c.Small() && (c.Identifier() || strings.Contains(e.Content, `"`+c.Text+`"`)) {
				e.keep = append(e.keep, c.Text)
			}
		}
	}
	told := f.best(n)
	for _, e := range told {
		if e.standsForOthers {
			e.repeats = f.howOften(e)
		}
	}
	tellApart(told)
	return told
}

type follower struct {
	trace  *sim.Trace
	end    uint64
	events []*Event // in order
	score  []int    // of each

	all []*activity.Event // with the routine ones

	requests   map[sim.NodeID][]*conns.Message // by their sender, in order
	arrivals   map[uint64]*conns.Message
	operations map[sim.NodeID][]operation
	stops      []*sim.Record           // crashes and exits, up to the end
	clued      map[*Event]bool         // it has an identifier of the violation that few have
	lastWords  map[*Event]bool         // it is what a node logs last before it stops
	served     map[*conns.Message]bool // it was sent for an operation that the violation names
	storing    map[*conns.Message]bool // that operation is an earlier one, and no read
}

func newFollower(t *sim.Trace, events []*activity.Event, end uint64) *follower {
	f := &follower{trace: t, end: cmp.Or(end, t.Len), operations: operationsOf(t),
		clued: map[*Event]bool{}, lastWords: map[*Event]bool{}, served: map[*conns.Message]bool{}, storing: map[*conns.Message]bool{}}
	f.stops = crashesAndExits(t, f.end)
	f.requests, f.arrivals = requestsByNode(events)
	f.events = killsOf(t, f.end)
	f.all = slices.Concat(events, activity.Exits(t, f.end))
	for _, e := range f.all {
		if !e.Routine {
			f.events = append(f.events, &Event{Event: e})
		}
	}
	slices.SortFunc(f.events, func(a, b *Event) int { return cmp.Compare(a.Seq, b.Seq) })
	f.score = make([]int, len(f.events))
	return f
}

// find is the place of the event at a record, or that which it would have.
func (f *follower) find(seq uint64) (i int, ok bool) {
	return slices.BinarySearchFunc(f.events, seq, func(e *Event, seq uint64) int { return cmp.Compare(e.Seq, seq) })
}

// insert adds an event, unless there is one at its record.
func (f *follower) insert(e *Event, score int) {
	if i, known := f.find(e.Seq); !known {
		f.events, f.score = slices.Insert(f.events, i, e), slices.Insert(f.score, i, score)
	}
}

// place is that of the event of a request, or -1.
func (f *follower) place(m *conns.Message) int {
	for _, r := range []*sim.Record{m.Arrived, m.Sent} {
		if r == nil {
			continue
		}
		if i, ok := f.find(r.Seq); ok {
			return i
		}
	}
	return -1
}

func (f *follower) favor(m *conns.Message, score int) {
	if i := f.place(m); i >= 0 {
		f.score[i] += score
	}
}

// remark adds to the note of a request.
func (f *follower) remark(m *conns.Message, note string, decisive bool) {
	i := f.place(m)
	if i < 0 || strings.Contains(f.events[i].note, note) {
		return
	}
	e := f.events[i]
	e.note, e.Decisive = words.Join("; ", e.note, note), e.Decisive || decisive
	f.score[i] += points(forEvidence, decisive)
}

// relevant reports whether the violation is about a request.
func (f *follower) relevant(m *conns.Message) bool {
	i := f.place(m)
	return f.served[m] || i >= 0 && f.clued[f.events[i]]
}

// line identifies the events of a node that have the same content, or the same shape.
type line struct {
	node sim.NodeID
	text string
}

// best picks events by their scores, and of equal ones the latest.
func (f *follower) best(n int) (told []*Event) {
	f.demoteMessages()
	f.collapse()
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
