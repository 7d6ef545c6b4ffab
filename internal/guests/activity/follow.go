package activity

import (
	"cmp"
	"math/bits"
	"slices"
	"strings"

	"distsim/internal/guests/guesttrace"
	"distsim/internal/guests/words"
	"distsim/internal/lazyregexp"
	"distsim/sim"
)

// A Violation is where [Follow] starts.
type Violation struct {
	Text       string
	Subject    string       // the key, lock or ID that it is about, if that is known
	Missing    string       // the ID of work that has had no effect; "": it is about something else
	Nodes      []sim.NodeID // that it names
	Operations []Operation  // likewise
	End        uint64       // its record
}

// An Operation is one that a violation names.
type Operation struct {
	Call, Result      string // Result is "" unless it has succeeded
	Invoked, Returned uint64 // records; Returned may be 0
}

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

// Follow returns up to n events that bear on a violation, the most telling first. Above all, those have its identifiers,
// or others that appear together with them. The operations that it names are left out.
func Follow(t *sim.Trace, events []*Event, v Violation, n int) []*Event {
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
	for _, e := range f.events {
		for _, c := range clues {
			if !c.Small() && (c.Identifier() || strings.Contains(e.Content, `"`+c.Text+`"`)) {
				e.keep = append(e.keep, c.Text)
			}
		}
	}
	told := f.best(n)
	tellApart(told)
	return told
}

type follower struct {
	trace  *sim.Trace
	end    uint64
	events []*Event // copies, in order
	score  []int    // of each

	requests   map[sim.NodeID][]*Message // by their sender, in order
	arrivals   map[uint64]*Message
	operations map[sim.NodeID][]operation
	clued      map[*Event]bool   // it has an identifier of the violation that few have
	lastWords  map[*Event]bool   // it is what a node logs last before it stops
	served     map[*Message]bool // it was sent for an operation that the violation names
	storing    map[*Message]bool // that operation is an earlier one, and no read
}

func newFollower(t *sim.Trace, events []*Event, end uint64) *follower {
	f := &follower{trace: t, end: cmp.Or(end, t.Len), operations: operationsOf(t),
		clued: map[*Event]bool{}, lastWords: map[*Event]bool{}, served: map[*Message]bool{}, storing: map[*Message]bool{}}
	f.requests, f.arrivals = requestsByNode(events)
	for _, e := range slices.Concat(events, stopsOf(t, f.end)) {
		if own := *e; !e.Routine {
			f.events = append(f.events, &own)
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
func (f *follower) place(m *Message) int {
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

func (f *follower) favor(m *Message, score int) {
	if i := f.place(m); i >= 0 {
		f.score[i] += score
	}
}

// remark adds to the note of a request.
func (f *follower) remark(m *Message, note string, decisive bool) {
	i := f.place(m)
	if i < 0 || strings.Contains(f.events[i].note, note) {
		return
	}
	e := f.events[i]
	e.note, e.Decisive = join("; ", e.note, note), e.Decisive || decisive
	f.score[i] += points(forEvidence, decisive)
}

// relevant reports whether the violation is about a request.
func (f *follower) relevant(m *Message) bool {
	i := f.place(m)
	return f.served[m] || i >= 0 && f.clued[f.events[i]]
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
			points(forAlarm, e.Kind != sim.KindReturn && e.alarming()) + points(forLog, log)
	}
}

// alarms begin the words of errors and warnings, and those of a recovery that has left something out.
var alarms = []string{"warn", "error", "fail", "fatal", "panic", "corrupt", "timeout", "exception", "refused", "invalid", "cannot", "unable", "unexpected",
	"truncat", "discard", "dropp", "torn", "skipp", "ignor", "missing", "lost", "damaged", "incomplete", "repair", "revert", "mismatch", "abort"}

// harmless are the errors with which Redis tells a client to take another way.
var harmless = lazyregexp.New(`\(error\) (NOSCRIPT|ERR unknown subcommand|BUSYGROUP)`)

// alarming reports whether an event sounds like an error. Of a request, only the reply counts.
func (e *Event) alarming() bool {
	switch {
	case e.IsMessage() && e.Message.ToServer && !e.Message.Conn.Unpaired:
		return e.Message.Failed() && !harmless.MatchString(e.Message.Answer)
	case e.Kind == sim.KindReturn:
		_, why := guesttrace.CutError(e.Text)
		return why != ""
	}
	return e.Kind == sim.KindHalt || slices.ContainsFunc(e.terms, func(w words.Word) bool {
		text := strings.ToLower(w.Text)
		return strings.HasSuffix(text, "error") || strings.HasSuffix(text, "exception") || text == "err" ||
			slices.ContainsFunc(alarms, func(start string) bool { return strings.HasPrefix(text, start) })
	})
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
			if i, ok := lastLine[r.Node]; ok && r.At-f.events[i].At < justBefore {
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
	faults := slices.DeleteFunc(slices.Clone(f.trace.Struck), func(s sim.Struck) bool { return !Disturbs(s) })
	seen, due := map[line]bool{}, 0
	for i, e := range f.events {
		for len(faults) > 0 && faults[0].Fault < e.Seq {
			faults, due = faults[1:], afterEach
		}
		if key := (line{e.Node, e.Shape}); e.alarming() && !seen[key] && e.Kind != sim.KindReturn {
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

// best picks events by their scores, and of equal ones the latest. A log line stands for the request that led to it.
func (f *follower) best(n int) (told []*Event) {
	spokenFor := map[*Message]int{}
	for i, e := range f.events {
		if j, known := spokenFor[e.Message]; e.Kind == sim.KindLog && e.Message != nil && (!known || f.score[i] > f.score[j]) {
			spokenFor[e.Message] = i
		}
	}
	for i, e := range f.events {
		if e.Decisive {
			continue
		}
		if j, ok := spokenFor[e.Message]; ok && e.IsMessage() && e.note == "" {
			f.score[i], f.score[j] = 0, max(f.score[i], f.score[j])
		} else if e.IsMessage() && e.Message.Sent.Node.IsClient() && !e.Message.Disturbed() { // its operation says much the same
			f.score[i] /= 2
		}
	}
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

func points(n int, applies bool) int {
	if applies {
		return n
	}
	return 0
}
