package story

import (
	"cmp"
	"slices"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/causalslice"
	"distsim/internal/describe/faultindex"
	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/wallclock"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// Story is a run told for one property.
type Story struct {
	Property string `json:"property"` // "" if the run keeps all its promises
	Headline string `json:"headline"` // at most 60 characters, and the time if a limit has ended the wait
	Detail   string `json:"detail"`   // the checker's exact words; "" if all holds
	Steps    []Step `json:"steps"`    // in the order of time: two to six, or up to 15 in an outline

	// Tested says what reruns have shown about the faults of an outline, and what they have not; see package internal/explain/outline.
	Tested string `json:"tested,omitempty"`

	// MoreFaults counts the needed faults that an outline does not show. If none was tested, any may be needed.
	MoreFaults int `json:"-"`

	// Needed is how many faults reruns have shown to be both enough and needed; 0 if that is not known.
	Needed int `json:"-"`

	// Of a liveness violation of guests: who waits for whom, from the waiting operation to the root.
	Waits []Wait `json:"waits,omitempty"`

	// Of a violation of isolation: the cycle of transactions, if it is one, and what the anomaly means.
	Cycle   Cycle  `json:"cycle,omitempty"`
	Meaning string `json:"meaning,omitempty"`
}

// Step is one picture.
type Step struct {
	AtNS       int64  `json:"at_ns"`                // virtual time
	Record     uint64 `json:"record"`               // of the trace, where it happened
	Text       string `json:"text"`                 // one sentence
	Note       string `json:"note,omitempty"`       // what else matters about it
	Clocks     string `json:"clocks,omitempty"`     // what wall clocks read, if the story has a clock fault
	Impossible bool   `json:"impossible,omitempty"` // this is what must never happen
	Fault      bool   `json:"fault,omitempty"`      // of an outline: it is one of those that Story.Tested is about
	Map        Map    `json:"map"`
}

// Limits of a story.
const (
	longestHeadline = 60
	longestText     = 160
	longestOfGuests = 1000
	mostSteps       = 6
)

// Teller tells stories of one run.
type Teller struct {
	trace            *sim.Trace
	servers, clients []sim.NodeID
	machines         []string // the names of both
	packets          bool     // the messages of the trace are packets, which say little; see traits.Evidence
	index            *causalslice.Index
	cast             *cast
	faults           faultindex.Index
	logs             map[uint64]string // log lines, by the step that wrote them
	consoles         bool              // the nodes are programs that talk on their standard streams
	dropped          map[uint64]bool   // see droppedMessages; nil until needed
	messages         *traffic          // nil until needed
	events           []*activity.Event // likewise; see wholeRun
	calls            *activity.Causes  // likewise
	replicas         []replicaChange
	inHand           sim.Violation
	keep             []string       // words of the violation in hand that a cut must spare
	halfOpen         []halfOpenWait // those of the stall in hand
	names            *nodenames.Names
	wall             *wallclock.Clocks
}

// New reads a trace that kept its records.
func New(trace *sim.Trace, servers, clients []sim.NodeID) *Teller {
	clients = guesttrace.Involved(trace, clients)
	t := &Teller{trace: trace, servers: servers, clients: clients, machines: phrase.Nodes(slices.Concat(servers, clients)), index: causalslice.NewIndex(trace),
		cast: newCast(trace), faults: faultindex.Of(trace), logs: map[uint64]string{}, packets: guesttrace.EvidenceOf(trace).Packets, consoles: guesttrace.HasConsoles(trace)}
	t.names = nodenames.Of(trace)
	t.replicas = guesttrace.ReplicaChanges(trace)
	t.wall = wallclock.Of(trace)
	if t.consoles { // their libraries log every message, which is told better as such
		return t
	}
	for _, r := range trace.Records() {
		if activity.Printed(&r) && r.Cause != 0 && t.logs[r.Cause] == "" {
			t.logs[r.Cause] = r.Text
		}
	}
	return t
}

// Event tells one step of the run, and what else matters about it. subject is the lock, key or
// transaction that it is told for; "": any.
func (t *Teller) Event(record uint64, subject string) (text, note string) {
	if f := t.faults.At(record); f != nil {
		m := t.struck(f, subject)
		return t.names.In(capital(m.text)), t.names.In(m.note)
	}
	m := t.event(record, subject)
	if t.replicaChangeAt(record) != nil {
		s := t.step(m)
		return s.Text, s.Note
	}
	return t.names.In(fit(capital(t.wall.In(m.text)), longestText)), t.names.In(fit(t.wall.In(m.note), longestText))
}

// Operation tells one of the run's history at its response, or at its invocation if it has none up to a record.
func (t *Teller) Operation(op history.Op, until uint64) Step {
	m := t.operation(op)
	if m.seq > until {
		m = moment{seq: op.Invoked, text: invoked(sim.Client(op.ID.Client), op.Call())}
	}
	s := t.step(m)
	s.Map = t.mapAt(m)
	return s
}

// story puts moments in order and draws their maps.
func (t *Teller) story(property, headline, detail string, moments []moment) *Story {
	s := &Story{Property: property, Headline: fit(capital(headline), longestHeadline), Detail: detail, Steps: []Step{}}
	moments = t.withSkew(chosen(moments))
	skewed := property != "" && slices.ContainsFunc(moments, t.blamesClock)
	for _, m := range moments {
		if t.trace.At(m.seq) == nil {
			continue
		}
		step := t.step(m)
		step.Map = t.mapAt(m)
		t.markSkew(&step)
		if skewed {
			step.Clocks = t.names.In(t.wall.AtEvent(m.seq, sim.Time(step.AtNS)))
		}
		s.Steps = append(s.Steps, step)
	}
	t.names.Replace(&s.Headline, &s.Detail)
	return s
}

// step is a moment without its map.
func (t *Teller) step(m moment) Step {
	longest := longestText
	if t.packets { // its quotes are cut already, and a violation is told once and whole
		longest = longestOfGuests
	}
	m.text, m.note = t.wall.In(m.text), t.wall.In(m.note)
	s := Step{AtNS: int64(max(t.trace.At(m.seq).At, m.at)), Record: m.seq, Text: fit(capital(m.text), longest), Note: fit(m.note, longest), Impossible: m.impossible}
	t.names.Replace(&s.Text, &s.Note)
	return s
}

// chosen are the moments of the greatest weight, in the order of the trace. What only fills a
// story up is left out where there is enough to tell.
func chosen(all []moment) []moment {
	slices.SortStableFunc(all, func(a, b moment) int { return b.weight - a.weight })
	var out []moment
	for _, m := range all {
		known := slices.ContainsFunc(out, func(x moment) bool { return x.seq == m.seq || x.text == m.text && x.note == m.note })
		enough := len(out) >= mostSteps || len(out) >= fewSteps && m.weight < nextFault
		if !enough && !known && m.text != "" {
			out = append(out, m)
		}
	}
	slices.SortFunc(out, func(a, b moment) int {
		if a.impossible != b.impossible { // the last word, whatever else is found out on the way
			return boolean(a.impossible) - boolean(b.impossible)
		}
		return cmp.Compare(a.seq, b.seq)
	})
	return out
}

func boolean(b bool) int {
	if b {
		return 1
	}
	return 0
}
