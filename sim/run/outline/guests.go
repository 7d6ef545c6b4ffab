package outline

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"distsim/checker"
	"distsim/checker/explain"
	"distsim/checker/story"
	"distsim/internal/guests/follow"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/guests/words"
	"distsim/sim"
	"distsim/sim/history"
)

// addGuestRows collects the rows of programs with sockets, which are told by their calls and log lines.
func (b *builder) addGuestRows() {
	const most = 11 // the rows of guests often take two lines
	v := b.finding.Violation
	v.Stalled = b.finding.Verdict == checker.Stalled
	b.teller.Violation(v, b.finding.Ops) // the teller then knows which words to keep, and which losses do not matter
	b.addFaults()
	grant := b.unreadGrant()
	for _, e := range slices.Concat(b.failedCalls(), grant) {
		b.add(e.Record, e.Text, e.Note, ofEffect)
	}
	b.addSummary()
	if grant == nil {
		b.addLastGrant()
	}
	b.addEarlierViolations()
	for _, s := range b.teller.Trail(b.finding.Violation, b.finding.Ops, 2*mostRows) {
		if len(b.withRestartsJoined()) < most && !b.isPlanned(s.Record) {
			s.Map = b.teller.Map(s.Record)
			b.addStep(s, ofState)
		}
	}
	b.rows = b.withRestartsJoined()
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

// failedCalls are those of the servers of the violation, after they have heard of its item.
func (b *builder) failedCalls() []follow.Remark {
	servers := slices.Clone(b.finding.Nodes)
	for _, op := range b.finding.Ops {
		if end := b.trace.At(op.Returned); end != nil {
			servers = append(servers, guesttrace.AnsweredBy(b.trace, end))
		}
	}
	return follow.FailedCalls(b.trace, servers, b.mentionsItem, b.last)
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
	return isDistinct && explain.Mentions(text, item) || strings.Contains(text, `"`+item+`"`)
}

// isAboutOtherItem reports whether a step of guests names another key or ID of the history, but not that of the violation.
func (b *builder) isAboutOtherItem(s story.Step) bool {
	text := s.Text + " " + s.Note
	named := slices.ContainsFunc(b.finding.Ops, func(op history.Op) bool { return op.Invoked == s.Record || op.Returned == s.Record })
	isFault := slices.ContainsFunc(b.trace.Struck, func(f sim.Struck) bool { return f.Fault == s.Record || f.Send == s.Record })
	if !b.sockets || named || isFault || b.mentionsItem(text) {
		return false
	}
	if ops := b.finding.Ops; len(ops) > 0 && ops[0].Invoked < s.Record && s.Record < ops[0].Returned {
		text = s.Text // the reply to a read may list other items, and show that it lacks this one
	}
	return slices.ContainsFunc(b.otherItems(), func(item string) bool { return namesItem(text, item) })
}

// isBystander reports whether a step of guests that the verdict does not name comes after the violation, or ends an operation
// before a race. What the first of two holders does next may be the defect, so its calls and log lines stay.
func (b *builder) isBystander(s story.Step) bool {
	named, ends := b.finding.Ops, b.trace.At(s.Record).Kind == sim.KindReturn
	if !b.sockets || slices.ContainsFunc(named, func(op history.Op) bool { return op.Invoked == s.Record || op.Returned == s.Record }) {
		return false
	}
	if s.AtNS > b.end().AtNS {
		return ends || b.finding.Property != "one-holder"
	}
	race := b.finding.Evidence.Anomaly != "" && len(named) > 1 && named[0].Invoked < named[1].Returned && named[1].Invoked < named[0].Returned
	return ends && race && !slices.ContainsFunc(named, func(op history.Op) bool { return op.Invoked < s.Record })
}
