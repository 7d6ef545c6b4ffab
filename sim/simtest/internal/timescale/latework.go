package timescale

import (
	"bytes"
	"hash/fnv"
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Delayed jobs, outboxes and batches do their work when the clients have ended. The run without faults finds out until when.
const (
	longestLateWork = 65 * time.Second // for which it watches, if that is affordable
	longestAudited  = 16 * time.Minute // for which an audit waits, within the limit of records
	leastLateWork   = time.Second      // the clients' earlier requests have such work while they run
	leastWatchWork  = 500_000
)

// lateWork watches the messages between servers. One is new work if it has the id of a client's request, and no
// earlier one since the clients' end had that id between the same servers, with the same bytes but for digits.
type lateWork struct {
	clientsEnd sim.Time // Never: they have not
	ids        [][]byte
	seen       map[message]bool
	showsIDs   bool // some message has had one, at any time

	last     sim.Time // of new work; 0: none
	messages int      // of any kind, from the clients' end to then
	since    int      // those after it

	watchedFor time.Duration // if its cost has ended the watch early
}

type message struct {
	from, to sim.NodeID
	id       int
	shape    uint64
}

func (l *lateWork) watch(w *sim.World) {
	*l = lateWork{clientsEnd: sim.Never, seen: map[message]bool{}}
	w.AddInvariant(sim.ObserveSends(func(w *sim.World, from, to sim.NodeID, m sim.Message) {
		segment, ok := m.(guests.Segment)
		if !ok || len(segment.NewData()) == 0 || !from.IsServer() || !to.IsServer() {
			return
		}
		if !l.showsIDs {
			l.showsIDs = slices.ContainsFunc(idsOf(latest(w.PeekHistory())), func(id []byte) bool { return bytes.Contains(segment.NewData(), id) })
		}
		if l.clientsEnd == sim.Never {
			return
		}
		l.since++
		if l.isNew(from, to, segment.NewData()) {
			l.last, l.showsIDs = w.Now(), true
			l.messages, l.since = l.messages+l.since, 0
		}
	}))
}

// begin is called when the clients have ended.
func (l *lateWork) begin(w *sim.World) { l.clientsEnd, l.ids = w.Now(), idsOf(w.PeekHistory()) }

// latest is the end of a history, whose ids a message is likely to have.
func latest(h []history.Op) []history.Op { return h[max(len(h)-16, 0):] }

func idsOf(h []history.Op) (ids [][]byte) {
	for _, op := range h {
		switch in := op.Input.(type) {
		case ops.Submit:
			ids = append(ids, []byte(in.ID))
		case ops.Atomic:
			ids = append(ids, []byte(in.ID))
		}
	}
	return ids
}

func (l *lateWork) isNew(from, to sim.NodeID, data []byte) (isNew bool) {
	shape := fnv.New64a()
	shape.Write(slices.DeleteFunc(slices.Clone(data), func(b byte) bool { return '0' <= b && b <= '9' }))
	for i, id := range l.ids {
		if m := (message{from, to, i, shape.Sum64()}); bytes.Contains(data, id) && !l.seen[m] {
			l.seen[m], isNew = true, true
		}
	}
	return isNew
}

// goesOn reports whether the watch does, after it has cost some work and the run before it some.
func (l *lateWork) goesOn(w *sim.World, work, runWork uint64) bool {
	watched := time.Duration(w.Now() - l.clientsEnd)
	switch {
	case len(l.ids) == 0 || watched >= longestLateWork-idleFrom-idleFor:
		return false
	case work >= max(runWork/2, leastWatchWork) || w.Trace().Len >= controlRecords/2:
		l.watchedFor = watched.Truncate(time.Second)
		return false
	}
	return true
}

// length is how long after the clients the last new work was seen.
func (l *lateWork) length() time.Duration { return time.Duration(max(l.last-l.clientsEnd, 0)) }

// auditedLength is how long after the clients the audit of a run without faults finds all their work. It is for work
// that no message shows, because it stays in one server, is encrypted, or has other ids.
func auditedLength(system run.System, test Test, start sim.Time) time.Duration {
	length, ends := auditedWithin(longestLateWork, system, test, start)
	if !ends { // the attempts of a longer audit are too far apart to measure brief work
		length, _ = auditedWithin(longestAudited, system, test, start)
	}
	return length
}

// auditedWithin is auditedLength with a limit. ends is false if the audit still misses something then.
func auditedWithin(limit time.Duration, system run.System, test Test, start sim.Time) (length time.Duration, ends bool) {
	system.Audit, system.Quiet, system.Settle, system.Accept = test.Audit, limit, -1, doubt.OfAllowNoSuccess()
	system.Build = func(s *run.Setup) {
		test.Build(s.World)
		s.Judge = test.Judge(s.World)
	}
	plan := noFaults()
	plan.Start = start
	r, err := system.Run(plan, run.Options{MaxRecords: controlRecords, Hang: test.Hang, Brief: true})
	unfinished := func(f run.Finding) bool { return f.Verdict != checker.Violated || len(f.Ops) == 0 }
	switch {
	case err != nil || r.Auditor == 0 || r.World.Incarnation(r.Auditor) == 1:
		return 0, true
	case slices.ContainsFunc(r.Findings, unfinished):
		return 0, r.Limited
	}
	audit := r.Phases[len(r.Phases)-1]
	return time.Duration(audit.To - audit.From), true
}

// withMargin is the Scale.LateWork for work of some length.
func withMargin(length time.Duration) time.Duration {
	if length < leastLateWork {
		return 0
	}
	return (length*5/4 + time.Second).Truncate(time.Second)
}
