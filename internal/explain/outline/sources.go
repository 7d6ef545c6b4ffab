package outline

import "distsim/checker"

// An audience is the runs for which a source adds rows.
type audience int

const (
	forHandlers audience = 1 << iota // their messages are whole; this includes programs that talk on their standard streams
	forGuests                        // their messages are packets, so calls and log lines say more
	forAll      = forHandlers | forGuests
)

// sources lists every kind of row. The order matters: of two rows for one record the first stays, and some sources
// skip what is already told. If there are more than mostRows rows, their ranks decide which are shown.
var sources = []struct {
	runs audience
	add  func(*builder)
}{
	{forAll, (*builder).addFaults},
	{forHandlers, (*builder).addLeaders},
	{forHandlers, (*builder).addStall},
	{forHandlers, (*builder).addRemovals},
	{forGuests, (*builder).addFailedCalls},
	{forGuests, (*builder).addUnreadGrant},
	{forGuests, (*builder).addBusyLoops},
	{forAll, (*builder).addSummary},
	{forHandlers, (*builder).addOperations},
	{forAll, (*builder).addLastGrant},
	{forHandlers, (*builder).addLastSends},
	{forHandlers, (*builder).addSource},
	{forAll, (*builder).addEarlierViolations},
	{forHandlers, (*builder).addStates},
	{forHandlers, (*builder).addDecision},
	{forGuests, (*builder).addTrail}, // last, because it fills the room that is left
}

// collect asks each source for its rows.
func (b *builder) collect() {
	own := b.prepare()
	for _, s := range sources {
		if s.runs&own != 0 {
			s.add(b)
		}
	}
}

// prepare finds out what several sources need, and returns the audience of the run.
func (b *builder) prepare() audience {
	if b.packets {
		v := b.finding.Violation
		v.Stalled = b.finding.Verdict == checker.Stalled
		b.teller.Violation(v, b.finding.Ops) // the teller then knows which words to keep, and which losses do not matter
		b.grant = b.unreadGrant()
		return forGuests
	}
	stall := b.findStall()
	b.readValues(stall)
	if b.values.Custom { // the summary knows the built-in protocols
		b.stall = stall
	}
	return forHandlers
}
