package outline

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"distsim/checker"
	"distsim/internal/describe/causalslice"
	"distsim/internal/describe/faultindex"
	"distsim/internal/describe/follow"
	"distsim/internal/describe/story"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/words"
	"distsim/sim"
	"distsim/sim/history"
)

// addTrail follows the identifiers of the violation through calls and log lines, until the outline is full.
func (b *builder) addTrail() {
	const most = 11 // the rows of guests often take two lines
	for _, s := range b.teller.Trail(b.finding.Violation, b.finding.Ops, 2*mostRows) {
		if len(b.withRestartsJoined()) < most && !b.isPlanned(s.Record) {
			s.Map = b.teller.Map(s.Record)
			b.addStep(s, ofState)
		}
	}
	b.rows = b.withRestartsJoined()
}

// withoutRepeats tells each request once, and each answer that the audit has got. The steps are in order.
func (b *builder) withoutRepeats(steps []story.Step) (once []story.Step) {
	for _, s := range steps {
		isSame := func(other story.Step) bool { return other.Text == s.Text || b.endAlike(other, s) }
		if strings.HasPrefix(s.Text, "audit ") && !b.isNamed(s) && (isSame(b.end()) || slices.ContainsFunc(once, isSame)) {
			continue
		}
		if slices.ContainsFunc(once, func(earlier story.Step) bool { return b.tellsRequestOf(earlier, s) }) {
			s.Note = ""
		}
		once = append(once, s)
	}
	return once
}

// endAlike reports whether two steps end equal operations of one client with equal results. Their rows may still
// differ, because the row of a violation quotes only the item that matters.
func (b *builder) endAlike(x, y story.Step) bool {
	ending := b.endingAt(x.Record)
	return ending != "" && ending == b.endingAt(y.Record)
}

// endingAt is the client, call and result of the operation that succeeds at a record; "" if none does.
func (b *builder) endingAt(record uint64) string {
	for _, op := range b.result.Operations {
		if op.Returned == record && op.Outcome == history.OK {
			return fmt.Sprintf("%d %s = %v", op.ID.Client, op.Call(), op.Output)
		}
	}
	return ""
}

// timedRequest matches a note that no other request with the same text can have.
var timedRequest = lazyregexp.New(`\b(sent|arrives) at \d`)

// tellsRequestOf reports whether an earlier step has the request that the note of a log line names, and no other remark is in that note.
func (b *builder) tellsRequestOf(earlier, line story.Step) bool {
	first, second := b.trace.At(earlier.Record), b.trace.At(line.Record)
	if second.Kind != sim.KindLog || first.Node != second.Node || !strings.HasPrefix(line.Note, "on ") {
		return false
	}
	if first.Kind == sim.KindLog {
		return earlier.Note == line.Note && (first.Cause == second.Cause || timedRequest.MatchString(line.Note))
	}
	return first.Seq == second.Cause && strings.Contains(earlier.Text, " receives from ") && strings.Count(line.Note, "; ") <= 1
}

// withoutOtherItems leaves out the hints of a stall that are about other keys or IDs than that of the violation.
func (b *builder) withoutOtherItems(waits []story.Wait) []story.Wait {
	return slices.DeleteFunc(slices.Clone(waits), func(w story.Wait) bool {
		return w.Hint && b.finding.Evidence.Anomaly != "" && !b.mentionsItem(w.Text) && b.namesOtherItem(w.Text)
	})
}

// isNamed reports whether a step begins or ends an operation that the verdict names.
func (b *builder) isNamed(s story.Step) bool {
	return slices.ContainsFunc(b.finding.Ops, func(op history.Op) bool { return op.Invoked == s.Record || op.Returned == s.Record })
}

// withRestartsJoined are the rows with one for the restarts that read alike, at one time.
func (b *builder) withRestartsJoined() (rows []row) {
	places := map[string]int{} // the place of a restart, by its words without its node
	others := map[int][]string{}
	for _, r := range b.rows {
		boot := b.trace.At(r.Record)
		if boot.Kind != sim.KindBoot {
			rows = append(rows, r)
			continue
		}
		node := b.names.In(boot.Node.String())
		key := fmt.Sprint(r.AtNS, strings.TrimPrefix(r.Text, node), r.Note)
		if i, known := places[key]; known {
			others[i] = append(others[i], node)
			rows[i].Note = joined(r.Note, "likewise "+strings.Join(others[i], ", "))
			continue
		}
		places[key] = len(rows)
		rows = append(rows, r)
	}
	return rows
}

// addFailedCalls tells those of the servers of the violation, after they have heard of its item.
func (b *builder) addFailedCalls() {
	servers := slices.Clone(b.finding.Nodes)
	for _, op := range b.finding.Ops {
		if end := b.trace.At(op.Returned); end != nil {
			servers = append(servers, guesttrace.AnsweredBy(b.trace, end))
		}
	}
	b.addRemarks(follow.FailedCalls(b.trace, servers, b.mentionsItem, b.last))
}

func (b *builder) addUnreadGrant() { b.addRemarks(b.grant) }

func (b *builder) addBusyLoops() {
	if b.finding.Verdict == checker.Stalled {
		b.addRemarks(follow.BusyLoops(b.trace, b.last))
	}
}

func (b *builder) addRemarks(remarks []follow.Remark) {
	for _, e := range remarks {
		b.add(e.Record, e.Text, e.Note, ofEffect)
	}
}

// unreadGrant is the last grant of a lock for which a client waits in vain, if its reply was not read.
func (b *builder) unreadGrant() []follow.Remark {
	if b.finding.Verdict != checker.Stalled && b.finding.Property != "lock-available" {
		return nil
	}
	waiting := b.finding.Nodes
	if named := b.finding.Ops; len(named) > 0 {
		waiting = []sim.NodeID{sim.Client(named[0].ID.Client)}
	} else if !slices.ContainsFunc(waiting, sim.NodeID.IsClient) {
		waiting = b.result.Clients
	}
	return follow.UnreadGrant(b.trace, waiting, b.last)
}

// otherItems are the other keys or IDs of the kinds of operation that the history has for the item of the violation.
func (b *builder) otherItems() (all []string) {
	items, kinds := b.items(), map[string]bool{}
	for _, op := range b.result.Operations {
		kind, item := words.Call(op.Call())
		kinds[kind] = kinds[kind] || slices.Contains(items, item)
	}
	for _, op := range b.result.Operations {
		if kind, item := words.Call(op.Call()); kinds[kind] && item != "" && !slices.Contains(items, item) {
			all = append(all, item)
		}
	}
	return all
}

// namesItem reports whether a text has an item. One that could be a number, a plain word or a node must be in quotes.
func namesItem(text, item string) bool {
	_, notANode := sim.ParseNodeID(item)
	isDistinct := strings.ContainsAny(item, "0123456789") && strings.ContainsFunc(item, unicode.IsLetter) && notANode != nil
	return isDistinct && causalslice.Mentions(text, item) || strings.Contains(text, `"`+item+`"`)
}

// isAboutOtherItem reports whether a step of guests names another key or ID of the history, but not that of the violation.
func (b *builder) isAboutOtherItem(s story.Step) bool {
	text := s.Text + " " + s.Note
	isFault := slices.ContainsFunc(b.faults, func(f *faultindex.Fault) bool { return f.IsAt(s.Record) })
	if !b.packets || b.isNamed(s) || isFault || b.mentionsItem(text) {
		return false
	}
	if ops := b.finding.Ops; len(ops) > 0 && ops[0].Invoked < s.Record && s.Record < ops[0].Returned {
		text = s.Text // the reply to a read may list other items, and show that it lacks this one
	}
	return b.namesOtherItem(text)
}

func (b *builder) namesOtherItem(text string) bool {
	return slices.ContainsFunc(b.otherItems(), func(item string) bool { return namesItem(text, item) })
}

// isBystander reports whether a step of guests that the verdict does not name comes after the violation, or ends an operation
// before a race. What the first of two holders does next may be the defect, so its calls and log lines stay.
func (b *builder) isBystander(s story.Step) bool {
	named, ends := b.finding.Ops, b.trace.At(s.Record).Kind == sim.KindReturn
	if !b.packets || b.isNamed(s) {
		return false
	}
	if len(named) == 0 && s.AtNS == b.end().AtNS && b.trace.At(s.Record).Kind == sim.KindSend && strings.HasPrefix(s.Note, "it arrives at ") {
		return true // it is sent at the instant of an invariant's violation
	}
	if s.AtNS > b.end().AtNS {
		return ends || b.finding.Property != "one-holder"
	}
	race := b.finding.Evidence.Anomaly != "" && len(named) > 1 && named[0].Invoked < named[1].Returned && named[1].Invoked < named[0].Returned
	return ends && race && !slices.ContainsFunc(named, func(op history.Op) bool { return op.Invoked < s.Record })
}
