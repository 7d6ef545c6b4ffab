package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/causalslice"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/text/words"
	"distsim/sim"
	"distsim/sim/history"
)

// The steps of guests are segments and wake-ups, so their stories are told with what their programs print and request.

// guestHeadlines are those of the failures that only a guest has, by the property up to its colon.
var guestHeadlines = map[string]string{
	"exit": "%v exits", "deadlock": "%v is deadlocked", "race": "%v has a data race", "hang": "%v is in a busy loop",
	"always:": "an assertion is false on %v", "unreachable:": "%v reaches code that it must not",
}

// systemCalls puts the kernel's words about a disk into those of a guest.
var systemCalls = strings.NewReplacer("no env.SyncDir", "no fsync of its directory", "its env.SyncDir", "the fsync of its directory", " Sync", " fsync")

// ofGuests is Violation for a run with guests.
func (t *Teller) ofGuests(v sim.Violation, ops []history.Op, most int, why causalslice.Result) *Story {
	var moments []moment
	var cast []witness
	t.halfOpen = nil
	t.keep, ops = telling(v, ops), aboutSubject(v, ops)
	if len(ops) > 0 {
		moments, cast = t.testimony(v, ops, most)
		nameTwins(moments, ops)
		moments[0] = t.withoutItems(moments[0], v, ops[0])
		if ops[0].Outcome == history.OK && t.unasked(ops[0]) {
			moments[0].note = join2("without sending a request", moments[0].note)
		}
	} else if v.Property == "starts" { // a role that it shows before it exits again says nothing
		moments = append([]moment{t.guestEnding(v)}, t.lastCrashes(v)...)
	} else {
		moments = []moment{t.guestEnding(v)}
		for _, id := range v.Nodes {
			cast = append(cast, witness{id, v.Seq})
		}
	}
	if t.aboutReplicas(v) { // the trail has the elections that matter, and earlier ones would displace it
		cast = nil
	}
	moments[0].note = words.Join("; ", moments[0].note, t.deposedLeader(ops), t.replicaStates(moments[0].seq))
	trail := t.follow(v, ops, mostSteps)
	waits, faults, halfOpen := t.waits(v)
	if slices.ContainsFunc(trail, func(m moment) bool { return m.forgotten }) { // the work is gone, so no node is to blame for waiting
		waits, faults, halfOpen = nil, nil, nil
	}
	if len(ops) == 0 && v.Property != "starts" {
		t.halfOpen = halfOpen
		faults = append(faults, t.ownCrash(v)...)
	} else if !slices.ContainsFunc(trail, t.isDecisiveFault) {
		faults = append(faults, t.crashesOfHolders(v, ops)...)
	}
	suspect := t.suspectStretch(v)
	moments = slices.Concat(moments, t.culprits(why, v, moments), faults, t.namedCrash(v.Seq), t.lastFaults(moments[0].seq), t.drift(v, ops))
	if v.Stalled && len(ops) == 0 || v.Property == "check" { // found long after the last stall
		moments = slices.Concat(moments, t.stillOpen(v), t.errorWhenDue(v))
	} else {
		moments = t.withDelays(moments)
	}
	for i, m := range trail {
		m.weight = max(m.weight, nextFault+max(mostSteps/2-i, 0))
		moments = append(moments, m)
	}
	moments = slices.Concat(t.withRestarts(t.withSuspects(moments, v, suspect), failingNodes(v, ops)), t.takeovers(cast), t.failover(ops))
	moments = t.withRoomForAStall(append(moments, t.connections(moments, suspect)...))
	if len(chosen(moments)) == 1 {
		moments = t.beginning(v, ops, moments[0])
	}
	if text, ok := guestHeadlines[strings.SplitAfter(v.Property, ":")[0]]; ok && len(v.Nodes) > 0 {
		v.Headline = fmt.Sprintf(text, v.Nodes[0])
	}
	s := t.story(v.Property, headline(v, ops), v.Detail, moments)
	s.Waits = waits
	return s
}

// isDecisiveFault reports whether a moment of a trail is a fault that explains the violation.
func (t *Teller) isDecisiveFault(m moment) bool {
	return m.weight == decisive && t.faults.At(m.seq) != nil
}

// failingNodes are those whose own process has failed, as by a panic; nil for other violations.
func failingNodes(v sim.Violation, ops []history.Op) []sim.NodeID {
	_, ofProcess := guestHeadlines[strings.SplitAfter(v.Property, ":")[0]]
	if len(ops) == 0 && (ofProcess || slices.Contains([]string{"panic", "exception", "starts"}, v.Property)) {
		return v.Nodes
	}
	return nil
}

// nameTwins tells the first two operations of a verdict apart if they read alike, as those of two threads may.
func nameTwins(moments []moment, ops []history.Op) {
	if len(moments) < 2 || len(ops) < 2 || moments[0].text != moments[1].text {
		return
	}
	last, other := ops[0], ops[1]
	moments[0].note = join2(moments[0].note, "operation "+last.ID.String())
	moments[1].note = join2(moments[1].note, "operation "+other.ID.String())
	if last.Invoked < other.Returned && other.Invoked < last.Returned {
		moments[0].note += ", concurrent with " + other.ID.String()
	}
}

// telling are the words that tell the results of two operations apart, and the names in a violation.
func telling(v sim.Violation, ops []history.Op) (differences []string) {
	if len(ops) > 1 {
		differences = slices.Concat(words.Differences(fmt.Sprint(ops[0].Output), fmt.Sprint(ops[1].Output)), words.Differences(ops[0].Call(), ops[1].Call()))
	}
	return slices.Concat(strings.Fields(v.Subject), differences, words.Names(v.Detail))
}

// aboutSubject leaves out the other submissions that a verdict on missing work lists: one is followed to its end instead.
func aboutSubject(v sim.Violation, named []history.Op) []history.Op {
	if s, ok := serviceOf(v); !ok || !s.work || s.anomaly != "missing effect" {
		return named
	}
	return slices.DeleteFunc(slices.Clone(named), func(op history.Op) bool {
		return op.ID != named[0].ID && excerpt(op, "") == "" && !causalslice.Mentions(op.Call(), v.Subject)
	})
}

// fewFaults is how many most shrunk plans have at most.
const fewFaults = 3

// lastFaults are the latest before a record, but for those on connections. They outweigh log lines if the run has as
// few as most shrunk plans, except for a slow disk that has only led up to another fault.
func (t *Teller) lastFaults(end uint64) (moments []moment) {
	few := len(t.faults) <= fewFaults
	told := t.faults.Where(func(f *fault) bool {
		return f.Fault <= end && !f.OnConnection() && (f.Disturbs() || few && f.OnClock())
	})
	for _, f := range slices.Backward(told[max(len(told)-fewFaults, 0):]) {
		weight := nextFault
		if few && (f.Kind != "disk_stall" || len(moments) == 0) {
			weight = mainFault
		}
		moments = append(moments, t.weighted(f, weight))
	}
	return moments
}

// lastCrashes has, for each server that cannot start, the last crash before its failed starts, and what that has erased.
func (t *Teller) lastCrashes(v sim.Violation) (moments []moment) {
	for _, id := range v.Nodes {
		crash, boot := t.crashBeforeFailedStarts(id)
		if crash == nil {
			continue
		}
		moments = append(moments, t.weighted(crash, evidence))
		if boot != nil {
			moments = append(moments, moment{seq: boot.Seq, text: t.trigger(boot), note: t.erased(boot), weight: evidence})
		}
	}
	return moments
}

// crashBeforeFailedStarts also returns the boot after that crash. A crash after an exit counts only if the server has
// started in between: as for the property, it has then lived a second more than twice as long as a failed start.
// The same holds for a crash that erases nothing, after one that did.
func (t *Teller) crashBeforeFailedStarts(id sim.NodeID) (crash *fault, nextBoot *sim.Record) {
	started := 2*t.lastLife(id) + sim.Time(time.Second)
	var boot *sim.Record // nil while the server is down
	exited, damaged := false, false
	for r := t.trace.At(1); r != nil; r = t.trace.At(r.Seq + 1) {
		switch {
		case r.Node != id:
		case r.Kind == sim.KindBoot:
			boot, nextBoot = r, cmp.Or(nextBoot, r)
		case r.Kind == sim.KindHalt:
			boot, exited = nil, true
		case r.Kind == sim.KindCrash:
			erases := slices.ContainsFunc(t.trace.Erased, func(e sim.Erased) bool { return e.Crash == r.Seq })
			hadStarted := boot != nil && r.At-boot.At >= started
			if hadStarted || !exited && (erases || !damaged) {
				crash, nextBoot, exited, damaged = t.stoppedBy(r), nil, false, erases
			}
			boot = nil
		}
	}
	return crash, nextBoot
}

// lastLife is for how long a server had been up at its last exit.
func (t *Teller) lastLife(id sim.NodeID) (life sim.Time) {
	var booted sim.Time
	for r := t.trace.At(1); r != nil; r = t.trace.At(r.Seq + 1) {
		switch {
		case r.Node != id:
		case r.Kind == sim.KindBoot:
			booted = r.At
		case r.Kind == sim.KindHalt:
			life = r.At - booted
		}
	}
	return life
}

// withRestarts adds the restart after each crash that erased something. Both outweigh all log lines.
func (t *Teller) withRestarts(moments []moment, failing []sim.NodeID) (out []moment) {
	for _, m := range moments {
		boot := t.lossyRestart(m.seq, moments[0].seq, failing)
		if boot == nil {
			out = append(out, m)
			continue
		}
		m.weight = max(m.weight, mainFault)
		out = append(out, m, moment{seq: boot.Seq, text: t.event(boot.Seq, "").text, note: t.erased(boot), weight: min(m.weight, interruption)})
	}
	return out
}

// lossyRestart is the first boot before end of a node whose writes the fault at a record has erased, or nil.
// If some nodes fail, their own boots come first, and that of another counts only if its messages reach a failing process.
func (t *Teller) lossyRestart(fault, end uint64, failing []sim.NodeID) (other *sim.Record) {
	f := t.faults.At(fault)
	if f == nil || f.Kind != "crash" {
		return nil
	}
	lossy := map[sim.NodeID]bool{}
	for _, e := range t.trace.Erased {
		if crash := t.trace.At(e.Crash); crash != nil && f.InForce(crash.Seq) && f.Hits(crash.Node) {
			lossy[crash.Node] = true
		}
	}
	for seq := fault; seq < end && len(lossy) > 0; seq++ {
		r := t.trace.At(seq)
		if r.Kind != sim.KindBoot || !lossy[r.Node] {
			continue
		}
		delete(lossy, r.Node)
		if len(failing) == 0 || slices.Contains(failing, r.Node) {
			return r
		}
		if other == nil && t.reaches(r, failing, end) {
			other = r
		}
	}
	return other
}

// stillOpen are the operations that the nodes of a violation wait for.
func (t *Teller) stillOpen(v sim.Violation) (moments []moment) {
	for _, r := range t.unanswered(v.Seq) {
		if _, call, _ := strings.Cut(r.Text, " "); slices.Contains(v.Nodes, r.Node) {
			moments = append(moments, moment{seq: r.Seq, text: invoked(r.Node, short(call)), weight: named})
		}
	}
	return moments
}

// errorWhenDue is the error that a node has logged closest to the time of a periodic request that it has not sent.
func (t *Teller) errorWhenDue(v sim.Violation) (moments []moment) {
	if v.Evidence.Due == 0 {
		return nil
	}
	closest := 2 * time.Second
	for _, e := range t.wholeRun() {
		distance := (time.Duration(e.At) - v.Evidence.Due).Abs()
		if e.Kind == sim.KindLog && distance < closest && slices.Contains(v.Nodes, e.Node) && e.Alarming() {
			text, _ := e.Sentence()
			closest, moments = distance, []moment{{seq: e.Seq, text: text, note: "about when the request was next due", weight: decisive, own: true}}
		}
	}
	return moments
}

// getsReady reports whether a record ends the start-up of a server, which then has the role that it was given.
func getsReady(r *sim.Record) bool {
	return slices.ContainsFunc(r.Fields, func(f sim.Field) bool { return f.Name == "ready" && f.Value() == "1" })
}

// guestEnding is a violation, with the data whose arrival led to it.
func (t *Teller) guestEnding(v sim.Violation) moment {
	m := moment{seq: v.Seq, text: sentence(v), impossible: true, weight: final}
	if r := t.trace.At(v.Seq + 1); r != nil && r.Kind == sim.KindViolated { // after the step's log lines
		m.seq = r.Seq
	}
	if t.aboutReplicas(v) { // the last change has the message
		m.text += raftReasons[v.Property]
		return m
	}
	step := t.trace.At(t.stepOf(v.Seq))
	if v.Property != "check" && !v.Stalled && step != nil && step.Kind == sim.KindDeliver && step.Peer != step.Node && !guesttrace.Noise(t.trace, step) {
		m.from, m.to, m.note = step.Peer, step.Node, "just after "+t.said(step)
	}
	return m
}

// logLine is a guest's line as a story quotes it.
func logLine(text string) string {
	return words.Quote(guesttrace.Message(text), 140)
}

// guestEvent is event for a run with guests: a change of role, or else a log line, or else the data that arrived.
func (t *Teller) guestEvent(r *sim.Record, was, now belief, subject string) moment {
	m, noise := moment{seq: r.Seq}, guesttrace.Noise(t.trace, r)
	if (r.Kind == sim.KindDeliver || r.Kind == sim.KindSend) && r.Peer != r.Node && !noise {
		m.from, m.to = r.From(), r.To()
	}
	switch turn := t.turn(r.Node, was, now, r.Seq); {
	case turn != "":
		m.text, m.turns, m.note = turn, true, t.rivals(r.Node, now, r.Seq)
	case t.logs[r.Seq] != "":
		m.text, m.own = fmt.Sprintf("%v logs: %s", r.Node, logLine(t.logs[r.Seq])), true
	case r.Kind == sim.KindBoot:
		m.text = t.trigger(r)
	case m.from != 0:
		m.text, m.lost = t.said(r), t.neverArrives(r)
	default:
		m.text = t.changed(r, subject)
	}
	return m
}
