package activity

import (
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/faultindex"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A life is one incarnation of a node.
type life struct {
	node sim.NodeID
	inc  uint32
}

func lifeOf(r *sim.Record) life { return life{r.Node, r.Inc} }

// line identifies the log lines of a node that have the same text, or the same shape.
type line struct {
	node sim.NodeID
	text string
}

// longestStart bounds the start-up of a program that does not say when it is ready.
const longestStart = sim.Time(time.Second)

// startups knows until when each incarnation was starting.
type startups struct {
	booted     map[life]sim.Time
	ready      map[life]uint64       // the step in which its view says so
	working    map[life]uint64       // the first record that shows it at work, or disturbed
	settled    map[sim.NodeID]uint64 // the node's first request that succeeded: one that it served, if it serves any
	stopped    map[sim.NodeID]uint64 // the first fault that stopped it
	firstFault uint64                // that disturbs anything; beyond the trace if there is none
}

func startupsOf(t *sim.Trace, net *traffic) *startups {
	s := &startups{booted: map[life]sim.Time{}, ready: map[life]uint64{}, working: map[life]uint64{}, settled: map[sim.NodeID]uint64{},
		stopped: map[sim.NodeID]uint64{}, firstFault: t.Len + 1}
	if f := faultindex.Of(t).First((*faultindex.Fault).Disturbs); f != nil {
		s.firstFault = f.Fault
	}
	records := t.Records()
	for i := range records {
		switch r := &records[i]; r.Kind {
		case sim.KindBoot:
			s.booted[lifeOf(r)] = r.At
		case sim.KindInvoke:
			earliest(s.working, lifeOf(r), r.Seq)
		case sim.KindCrash:
			earliest(s.stopped, r.Node, r.Seq)
		}
		if slices.ContainsFunc(records[i].Fields, func(f sim.Field) bool { return f.Name == "ready" && f.Value() == "1" }) {
			earliest(s.ready, lifeOf(&records[i]), records[i].Seq)
		}
	}
	asking := map[sim.NodeID]uint64{}
	for _, m := range net.Messages {
		switch {
		case m.Housekeeping || m.Arrived == nil || !m.ToServer || m.Failed():
		case m.Reply == nil:
			if m.Sent.Node.IsClient() {
				earliest(s.working, lifeOf(m.Arrived), m.Arrived.Seq)
			}
		default:
			earliest(s.working, lifeOf(m.Arrived), m.Arrived.Seq)
			earliest(s.settled, m.Arrived.Node, m.Arrived.Seq)
			earliest(asking, m.Sent.Node, m.Sent.Seq)
		}
	}
	for node, seq := range asking {
		if s.settled[node] == 0 {
			s.settled[node] = seq
		}
	}
	return s
}

func earliest[K comparable](records map[K]uint64, key K, seq uint64) {
	if known := records[key]; known == 0 || seq < known {
		records[key] = seq
	}
}

// during reports whether a log line is of the start-up of its incarnation.
func (s *startups) during(r *sim.Record) bool {
	l := lifeOf(r)
	if ready := s.ready[l]; ready != 0 {
		return r.Cause <= ready
	}
	working := s.working[l] != 0 && r.Seq > s.working[l]
	disturbed := r.Inc == 1 && r.Seq > s.firstFault && r.At > s.booted[l]
	return !working && !disturbed && r.At-s.booted[l] < longestStart
}

// warmingUp reports whether a record precedes all faults, and the first success of a node that has one.
//
//	0.0s  n1 logs: ERROR: n2 refused the connection
//	0.2s  n2 replies to the first request of n1
func (s *startups) warmingUp(r *sim.Record) bool {
	return r.Seq < s.settled[r.Node] && r.Seq < s.firstFault
}

// afterFault reports whether a fault has stopped the node of a record before it.
func (s *startups) afterFault(r *sim.Record) bool {
	return s.stopped[r.Node] != 0 && s.stopped[r.Node] < r.Seq
}

var (
	// incidental is what differs between boots that do the same: times, sizes, addresses and generated names.
	incidental = lazyregexp.New(`(?i)\b\d+([.:/-][\da-f]+)+\w*|\b\d+ ?([nµm]?s|sec\w*|[kmg]i?b|bytes)\b|` +
		`\b(pid|port)\W{1,2}\d+|\b[\da-f-]{8,}\b|\d{4,}`)

	// recovered is a line that counts what a boot has found. That it finds no more than the first one is news.
	recovered = lazyregexp.New(`(?i)\b(recover|restor|replay|load|resum)\w*\W.*\b\d+\b`)

	// everyRecovery is what sounds alarming, but PostgreSQL logs whenever it recovers.
	everyRecovery = lazyregexp.New(`invalid record length at .* got 0|database system was interrupted|` +
		`the database system is (starting up|not yet accepting)`)
)

// markRoutine finds the lines that every boot logs, and the errors of nodes that wait for each other to start.
// A line that names an operation's identifier is never routine.
func markRoutine(t *sim.Trace, net *traffic, events []*Event) {
	s, work := startupsOf(t, net), identifiersOfOperations(t)
	namesWork := func(w words.Word) bool { return work[w.Text] }
	usual := map[string]bool{} // the lines of start-ups that follow no crash
	var recoveries []*Event
	for _, e := range events {
		if s.refusedWhileStarting(e) {
			e.Routine = true
		}
		if e.Kind != sim.KindLog || e.Routine || slices.ContainsFunc(e.Words, namesWork) {
			continue
		}
		switch starting := s.during(e.Record); {
		case starting && s.afterFault(e.Record):
			recoveries = append(recoveries, e)
		case starting && (!e.Alarming() || s.survived(e.Record)):
			e.Routine = true
			usual[incidental.ReplaceAllString(e.Content, "#")] = true
		default:
			e.Routine = e.Alarming() && s.warmingUp(e.Record)
		}
	}
	markRepeatedBoots(recoveries, usual, s.linesOfFirstLives(events))
	markVerboseRecoveries(recoveries)
}

// refusedWhileStarting reports whether an event is a request that has failed only because its server was not ready:
//
//	0.1s  n2 receives from n1: get a, and replies (error) LOADING
//	0.3s  n2 receives from n1: get a, and replies "x"
func (s *startups) refusedWhileStarting(e *Event) bool {
	failed := e.IsMessage() && e.Message.Failed()
	return failed && (s.warmingUp(e.Record) || everyRecovery.MatchString(e.Content))
}

// survived reports whether an error of a start-up is harmless: the program says later that it is ready, or it goes to
// work and no fault can have caused the error.
//
//	0.0s  n1 logs: WARNING: overcommit is off
//	0.1s  n1 replies to its first request
func (s *startups) survived(r *sim.Record) bool {
	l := lifeOf(r)
	undisturbed := r.Seq < s.firstFault || r.At == s.booted[l]
	return s.ready[l] != 0 || s.working[l] != 0 && undisturbed
}

// markRepeatedBoots finds the lines of recoveries that an ordinary boot logs too, and marks the node's original as well:
//
//	0.0s  n1 logs: loaded in 0.1s
//	3.0s  n1 crashes
//	3.1s  n1 logs: loaded in 0.2s
func markRepeatedBoots(recoveries []*Event, usual map[string]bool, originals map[line]*Event) {
	for _, e := range recoveries {
		key := incidental.ReplaceAllString(e.Content, "#")
		original := originals[line{e.Node, messageOf(key)}]
		repeated := (usual[key] || original != nil) && !recovered.MatchString(key)
		e.Routine = repeated || everyRecovery.MatchString(e.Content)
		if e.Routine && original != nil {
			original.Routine = true
		}
	}
}

// markVerboseRecoveries leaves only the errors of a program that reports each stage of any recovery:
//
//	3.1s  n1 logs: reading base
//	3.1s  n1 logs: reading tail
//	3.1s  n1 logs: reading index
func markVerboseRecoveries(recoveries []*Event) {
	const fewNews = 2
	news := map[life]int{}
	for _, e := range recoveries {
		if !e.Routine && !e.Alarming() {
			news[lifeOf(e.Record)]++
		}
	}
	for _, e := range recoveries {
		if !e.Alarming() && news[lifeOf(e.Record)] > fewNews {
			e.Routine = true
		}
	}
}

// linesOfFirstLives indexes what nodes log soon after their first boot, even if faults have begun by then.
func (s *startups) linesOfFirstLives(events []*Event) map[line]*Event {
	all := map[line]*Event{}
	for _, e := range slices.Backward(events) {
		if e.Kind == sim.KindLog && e.Inc == 1 && e.At-s.booted[lifeOf(e.Record)] < 2*longestStart {
			all[line{e.Node, messageOf(incidental.ReplaceAllString(e.Content, "#"))}] = e
		}
	}
	return all
}

// manyFields begins the settings that a structured log line lists after its message.
var manyFields = lazyregexp.New(` [\w-]+=.*( [\w-]+=.*){5}`)

// messageOf leaves those out.
func messageOf(text string) string { return manyFields.ReplaceAllString(text, "") }

// identifiersOfOperations are those in the calls of all operations, without small numbers.
func identifiersOfOperations(t *sim.Trace) map[string]bool {
	ids, records := map[string]bool{}, t.Records()
	for i := range records {
		if records[i].Kind != sim.KindInvoke {
			continue
		}
		_, call, _ := strings.Cut(records[i].Text, " ")
		for _, w := range words.NamesIn(call) {
			ids[w.Text] = w.IsName()
		}
	}
	return ids
}

// Exits lists those of processes up to a record, except for the exits of nodes that wait for each other to start.
func Exits(t *sim.Trace, end uint64) (exits []*Event) {
	records, s := t.Records(), startupsOf(t, trafficOf(t, end))
	for i := range min(end, uint64(len(records))) {
		if r := &records[i]; r.Kind == sim.KindHalt && !s.warmingUp(r) {
			exits = append(exits, EventAt(r, r.Text))
		}
	}
	return exits
}
