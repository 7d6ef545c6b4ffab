package outline

import (
	"regexp"
	"slices"

	"distsim/checker"
	"distsim/checker/story"
	"distsim/internal/guests/follow"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/history"
)

// addGuestRows collects the rows of programs with sockets, which are told by their calls and log lines.
func (b *builder) addGuestRows() {
	const most = 11 // the rows of guests often take two lines
	b.addFaults()
	for _, e := range slices.Concat(b.failedCalls(), b.unreadGrant()) {
		b.add(e.Record, e.Text, e.Note, ofEffect)
	}
	b.addSummary()
	b.addLastGrant()
	b.addEarlierViolations()
	for _, s := range b.teller.Trail(b.finding.Violation, b.finding.Ops, mostRows) {
		if len(b.rows) < most && !b.isPlanned(s.Record) && !b.isBystander(s) {
			s.Map = b.teller.Map(s.Record)
			b.addStep(s, ofState)
		}
	}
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
	waiting := b.finding.Nodes
	if named := b.finding.Ops; len(named) > 0 {
		waiting = []sim.NodeID{sim.Client(named[0].ID.Client)}
	}
	if b.finding.Verdict != checker.Stalled && b.finding.Property != "lock-available" {
		return nil
	}
	return follow.UnreadGrant(b.trace, waiting, b.last)
}

var digits = lazyregexp.New(`\d+`)

// isAboutOtherItem reports whether a step of guests names an item like that of the violation, but not that one.
func (b *builder) isAboutOtherItem(s story.Step) bool {
	text := s.Text + " " + s.Note
	named := slices.ContainsFunc(b.finding.Ops, func(op history.Op) bool { return op.Invoked == s.Record || op.Returned == s.Record })
	isFault := slices.ContainsFunc(b.trace.Struck, func(f sim.Struck) bool { return f.Fault == s.Record || f.Send == s.Record })
	if !b.sockets || named || isFault || b.mentionsItem(text) {
		return false
	}
	return slices.ContainsFunc(b.items(), func(item string) bool {
		alike := regexp.MustCompile(`\b` + digits.ReplaceAllString(regexp.QuoteMeta(item), `\d+`) + `\b`)
		found := alike.FindAllString(text, -1)
		return len(found) > 0 && !slices.Contains(found, item)
	})
}

// isBystander reports whether a step ends an operation that the verdict does not name, after the violation or before a race.
// In a race, the checker has proved an anomaly with two concurrent operations.
func (b *builder) isBystander(s story.Step) bool {
	named := b.finding.Ops
	if b.trace.At(s.Record).Kind != sim.KindReturn || slices.ContainsFunc(named, func(op history.Op) bool { return op.Returned == s.Record }) {
		return false
	}
	race := b.finding.Evidence.Anomaly != "" && len(named) > 1 && named[0].Invoked < named[1].Returned && named[1].Invoked < named[0].Returned
	earlier := !slices.ContainsFunc(named, func(op history.Op) bool { return op.Invoked < s.Record })
	return s.Record > b.end().Record || race && earlier
}
