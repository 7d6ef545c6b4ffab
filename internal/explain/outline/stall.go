package outline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/internal/describe/story"
	"distsim/internal/describe/values"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// A stall is what the trace says about the way into a violation of liveness. A step or a message is routine if
// its kind also occurs in the second half of the time after the last fault.
type stall struct {
	middle  uint64 // the record with which that half begins
	routine map[kind]bool
	steps   []uint64    // the last ones of the stuck servers that are not routine, the latest first
	message *sim.Record // the last send to one of them that is not routine, preferably a lost one; may be nil

	narrowed bool // steps has only those of the server that has missed the message
}

// A kind is what steps or sends have in common if they differ only in their numbers.
type kind struct {
	record     sim.Kind
	node, peer sim.NodeID // all clients count as one
	typ        int32
	word       string // the first of the message, which may be its real type
	fields     string // of the View that the step changes
}

func kindOf(r *sim.Record) kind {
	word, _, _ := strings.Cut(r.Text, " ")
	k := kind{r.Kind, r.Node, min(r.Peer, sim.Client(1)), r.Type, digits.ReplaceAllString(word, ""), ""}
	for _, f := range r.Fields {
		k.fields += f.Name + " "
	}
	return k
}

var (
	digits  = lazyregexp.New(`\d+`)
	indices = lazyregexp.New(`\[[\d:]*\]$`)
)

// findStall returns nil for a violation of safety.
func (b *builder) findStall() *stall {
	const mostSteps = 50
	stuck := slices.DeleteFunc(slices.Clone(b.finding.Nodes), sim.NodeID.IsClient)
	if strings.Contains(b.finding.Detail, " has been stuck at position ") { // sim.AssertCatchUp names the leader too
		stuck = stuck[:min(len(stuck), 1)]
	} else if b.finding.Verdict != checker.Stalled {
		return nil
	}
	s := &stall{middle: b.middle(), routine: map[kind]bool{}}
	if len(stuck) == 0 {
		stuck = b.result.Servers
	}
	talks := map[[2]sim.NodeID]bool{} // the first has reached the second in that half
	var reached []sim.NodeID          // by a later message that is not routine
	for seq := b.last; seq > 0; seq-- {
		r := b.trace.At(seq)
		isStep := r.Kind == sim.KindDeliver || r.Kind == sim.KindTimer
		switch {
		case !r.Node.IsServer() || !isStep && r.Kind != sim.KindSend:
		case seq >= s.middle:
			s.routine[kindOf(r)] = true
			if r.Kind == sim.KindDeliver && r.Peer != r.Node {
				talks[[2]sim.NodeID{r.Peer, r.Node}] = true
			}
		case s.routine[kindOf(r)]:
		case isStep && slices.Contains(stuck, r.Node):
			s.steps = append(s.steps, seq)
		case isStep || r.Copy != 0 || !slices.Contains(stuck, r.Peer) || !talks[[2]sim.NodeID{r.Node, r.Peer}]:
		case !slices.Contains(reached, r.Peer):
			reached = append(reached, r.Peer)
			if s.message == nil || b.loss(s.message) == "" && b.loss(r) != "" {
				s.message = r
			}
		}
	}
	if s.message != nil && b.loss(s.message) != "" { // the other servers may have gone on without its receiver
		own := slices.DeleteFunc(slices.Clone(s.steps), func(seq uint64) bool { return b.trace.At(seq).Node != s.message.Peer })
		if len(own) > 0 {
			s.steps, s.narrowed = own, true
		}
	}
	s.steps = s.steps[:min(len(s.steps), mostSteps)]
	return s
}

// middle is the first record in the second half of the time between the last fault or phase and the violation.
func (b *builder) middle() uint64 {
	end, seq := b.trace.At(b.last).At, b.last
	for ; seq > 1; seq-- {
		if r := b.trace.At(seq); r.At < end && (r.Kind == sim.KindFault || r.Kind == sim.KindHeal || r.Kind == sim.KindPhase) {
			break
		}
	}
	for half := (b.trace.At(seq).At + end) / 2; b.trace.At(seq).At < half; {
		seq++
	}
	return seq
}

// outcome is the record in which a message arrives or is dropped; nil if there is none before the violation.
func (b *builder) outcome(send *sim.Record) *sim.Record {
	for seq := send.Seq; seq <= b.last && !send.Fate.Gone(); seq++ {
		if r := b.trace.At(seq); r.Cause == send.Seq && (r.Kind == sim.KindDeliver || r.Kind == sim.KindMiss) {
			return r
		}
	}
	return nil
}

// loss says why a message has not arrived; "" if it has.
func (b *builder) loss(send *sim.Record) string {
	if r := b.outcome(send); r != nil {
		return phrase.Of(r, "").Loss()
	}
	if send.Fate == sim.Cut {
		return "cut off"
	}
	return phrase.Of(send, "").Loss()
}

// wanted are the steps whose fields the rows of a stall need.
func (s *stall) wanted() []uint64 {
	if s.message == nil {
		return s.steps
	}
	return append(slices.Clip(s.steps), s.message.Cause)
}

// addStall tells the last change of the stuck servers, the last message to them, and the replies that have come too late since.
func (b *builder) addStall() {
	if b.stall == nil {
		return
	}
	v, lastChange := b.finding.Violation, uint64(0)
	v.Stalled = b.finding.Verdict == checker.Stalled
	if !b.teller.TermsKeepRising(v) { // in a livelock, no change is the last one
		lastChange = b.addLastChange()
	}
	b.addLateReplies(lastChange)
	send := b.stall.message
	if send == nil {
		return
	}
	last := fmt.Sprintf("the last new message to %v", send.Peer)
	switch arrival, why := b.outcome(send), b.loss(send); {
	case why != "":
		text := fmt.Sprintf("%v's %s to %v does not arrive", send.Node, b.message(send), send.Peer)
		b.add(cmp.Or(arrival, send).Seq, text, joined(why, last, b.stateAbout(send)), ofEffect)
	case arrival != nil:
		b.add(arrival.Seq, b.gets(arrival), joined(last, b.changes(arrival)), ofSummary)
	}
}

// addLastChange tells the last step that has changed fields which the routine leaves alone. It ignores a deep field that
// has changed often, such as a library's counter of heartbeats. It returns the step's record, or 0.
func (b *builder) addLastChange() uint64 {
	const often = 3
	name := func(c values.Change) string { return indices.ReplaceAllString(c.Field, "") }
	routine := map[string]bool{}
	for seq := b.stall.middle; seq <= b.last; seq++ {
		r := b.trace.At(seq)
		for _, f := range r.Fields {
			routine[r.Node.String()+phrase.LastName(f.Name)] = true
		}
		for _, c := range b.values.Steps[seq].Changes {
			routine[r.Node.String()+name(c)] = true
		}
	}
	times := map[string]int{}
	for _, seq := range b.stall.steps {
		for _, c := range b.values.Steps[seq].Changes {
			times[b.trace.At(seq).Node.String()+c.Field]++
		}
	}
	last := "the last change before the stall"
	if b.stall.narrowed {
		last = "its last change before the stall"
	}
	for _, seq := range b.stall.steps {
		r := b.trace.At(seq)
		isRoutine := func(c values.Change) bool { return routine[r.Node.String()+name(c)] }
		isCounter := func(c values.Change) bool { return isDeep(c) && times[r.Node.String()+c.Field] > often }
		changes := slices.DeleteFunc(b.changesOf(r), isRoutine)
		if len(changes) == 0 {
			changes = slices.DeleteFunc(withoutHashes(b.values.Steps[seq].Changes), isRoutine)
		}
		changes = slices.DeleteFunc(changes, isCounter)
		if len(changes) > 0 {
			text := fmt.Sprintf("%v: %s", r.Node, listed(changes, values.Change.String))
			b.add(seq, text, joined(b.occasion(r, b.message), last), ofEffect)
			return seq
		}
	}
	return 0
}

// addLateReplies tells the first reply after a record that a client was no longer waiting for, if such replies go on.
// It also tells the last message from that client, which has begun the wait or should have ended it.
func (b *builder) addLateReplies(since uint64) {
	var late []*sim.Record
	for seq := since + 1; seq <= b.last; seq++ {
		if r := b.trace.At(seq); r.Kind == sim.KindMiss && r.Fate == sim.Late && r.Node.IsClient() {
			late = append(late, r)
		}
	}
	if len(late) < 2 || late[len(late)-1].Seq < b.stall.middle {
		return
	}
	send := b.trace.At(late[0].Cause)
	text := fmt.Sprintf("%v's %s reaches %v after its call has ended", send.Node, b.message(send), send.Peer)
	b.add(late[0].Seq, text, english.Count(len(late)-1, "more reply is", "more replies are")+" too late as well", ofEffect)
	if request := b.lastRequest(send); request != nil {
		note := fmt.Sprintf("its last message from %v before the late reply", send.Peer)
		b.add(request.Seq, b.gets(request), joined(note, b.changes(request)), ofSummary)
	}
}

// lastRequest is the last message that the sender of a reply had got from its receiver; nil if there is none.
func (b *builder) lastRequest(reply *sim.Record) *sim.Record {
	for r := b.trace.At(reply.Seq); r != nil; r = b.trace.At(r.Seq - 1) {
		if r.Kind == sim.KindDeliver && r.Node == reply.Node && r.Peer == reply.Peer {
			return r
		}
	}
	return nil
}

// stateAbout has what the step of a send has changed in its entries for the receiver, such as next[n2] or Progress[2].State.
func (b *builder) stateAbout(send *sim.Record) string {
	var about []values.Change
	for _, c := range b.values.Steps[send.Cause].Changes {
		key := max(strings.Index(c.Field, fmt.Sprintf("[%v]", send.Peer)), strings.Index(c.Field, fmt.Sprintf("[%d].", send.Peer.Ordinal())))
		if key >= 0 {
			c.Field = phrase.LastName(c.Field[:key]) + c.Field[key:]
		}
		if key >= 0 || strings.Contains(c.To, send.Peer.String()+":") {
			about = append(about, c)
		}
	}
	if len(about) == 0 {
		return ""
	}
	about = preferring(about, func(c values.Change) bool { return !digits.MatchString(c.To) }) // a state says more than an index
	return fmt.Sprintf("%v: %s", send.Node, listed(about, values.Change.String))
}

// isRoutine reports whether a step of the summary is only one of those that a server repeats in a stall, or the loss of a
// message to a server that the liveness check stops anyway.
func (b *builder) isRoutine(s story.Step) bool {
	if b.stall == nil {
		return false
	}
	if r := b.trace.At(s.Record); r.Kind == sim.KindMiss || r.Kind == sim.KindSend && r.Fate.Gone() {
		return b.isStopped(r.To())
	}
	bare := strings.Contains(s.Text, " changes from ") || strings.Contains(s.Text, " receives from ")
	return s.Record >= b.stall.middle && bare
}
