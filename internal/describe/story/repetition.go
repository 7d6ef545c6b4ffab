package story

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

// roundsShown is how many of the first rounds of a livelock a summary has.
const roundsShown = 3

// livelock is the first rounds that have the events of a lasso, and the lasso's own. Only for that one
// is the state known to recur, so the others are just numbered.
func (t *Teller) livelock(lasso *sim.Lasso) []moment {
	last := t.round(t.between(lasso.From, lasso.To))
	if len(last) == 0 {
		return nil
	}
	period := lasso.Period()
	proved := t.serverEvents(lasso.From, lasso.To)
	start := t.trace.At(last[0].seq).At - 1 // a lasso may begin in the middle of a round
	rounds := 1
	for len(proved) > 0 && maps.Equal(t.serverEvents(start-period, start), proved) {
		start -= period
		rounds++
	}
	out := t.round(t.between(start, start+period))
	if rounds == 1 || len(out) == 0 {
		return last
	}
	for i := 1; i < len(out); i++ { // the details of a round must leave room for the next rounds
		out[i].weight = evidence
	}
	for n := 2; n <= rounds; n++ {
		if n > roundsShown && n < rounds {
			continue
		}
		elapsed := sim.Time(n-1) * period
		moments := t.round(t.between(start+elapsed, start+elapsed+period))
		if len(moments) == 0 {
			continue
		}
		m := moments[0]
		gap := time.Duration(t.trace.At(m.seq).At - t.trace.At(out[0].seq).At)
		m.note = fmt.Sprintf("round %d, %v after the first", n, gap.Round(time.Microsecond))
		m.weight = named - 1
		out = append(out, m)
	}
	return out
}

// between returns the records after one instant, up to and including another.
func (t *Teller) between(from, to sim.Time) []sim.Record {
	records := t.trace.Records()
	after := func(at sim.Time) int {
		i, _ := slices.BinarySearchFunc(records, at+1, func(r sim.Record, at sim.Time) int { return cmp.Compare(r.At, at) })
		return i
	}
	return records[after(from):after(to)]
}

// serverEvent is a timer of a server or a message between servers, without its time and contents.
type serverEvent struct {
	node, peer sim.NodeID
	name       int32
}

func isServerEvent(r *sim.Record) bool {
	return r.Node.IsServer() && (r.Kind == sim.KindTimer || r.Kind == sim.KindDeliver && r.Peer.IsServer())
}

// serverEvents counts the events of a round.
func (t *Teller) serverEvents(from, to sim.Time) map[serverEvent]int {
	counts := map[serverEvent]int{}
	for _, r := range t.between(from, to) {
		if isServerEvent(&r) {
			counts[serverEvent{r.Node, r.Peer, r.Type}]++
		}
	}
	return counts
}

// failedElections is the first elections of a series that has no winner up to a record. It is empty if there
// are few, or if a running server leads.
func (t *Teller) failedElections(until uint64) []moment {
	leads := func(id sim.NodeID) bool {
		b := t.cast.at(id, until)
		return b.leads() && !b.down && !b.paused
	}
	if t.packets || slices.ContainsFunc(t.servers, leads) {
		return nil
	}
	var starts []uint64 // the first candidacy of each term
	terms := map[string]bool{}
	for _, r := range t.trace.Records() {
		if r.Seq > until || len(r.Fields) == 0 {
			continue
		}
		switch b := t.cast.at(r.Node, r.Seq); {
		case b.leads():
			starts = nil
		case b.stands() && !terms[b.term]:
			terms[b.term] = true
			starts = append(starts, r.Seq)
		}
	}
	if len(starts) <= roundsShown {
		return nil
	}
	out := make([]moment, roundsShown)
	for i := range out {
		out[i] = t.event(starts[i], "")
		out[i].weight = takeover
	}
	out[0].note = fmt.Sprintf("the first of %d elections without a winner", len(starts))
	return out
}

// A cycle without a lasso is told if it has at least fewestRounds, each of at most longestRound steps.
const (
	fewestRounds = 4
	longestRound = 500
)

// repetition tells what the servers do over and over until a violation. It describes the trace, and proves nothing about
// the future. Unless explains is set, a cycle in which no server changes its role or term is routine, and is left out.
func (t *Teller) repetition(v sim.Violation, explains bool) []moment {
	steps, n := repeating(t.undisturbed(v))
	if n == 0 || v.At-steps[len(steps)-1].At > steps[n].At-steps[0].At { // or it has ended
		if explains {
			return t.failedElections(v.Seq)
		}
		return nil
	}
	var kinds []string
	for _, r := range steps[:n] {
		kind := "message " + t.typeOf(r)
		if r.Kind == sim.KindTimer {
			kind = "timer " + t.typeOf(r)
		}
		if !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	again := moment{
		seq: steps[n].Seq, weight: nextFault,
		text: "the servers repeat the same steps every " + span(time.Duration(steps[n].At-steps[0].At)),
		note: fmt.Sprintf("%d rounds until the end: %s", len(steps)/n, strings.Join(kinds, ", ")),
	}
	first := t.round(t.trace.Records()[steps[0].Seq-1 : again.seq-1])
	switch {
	case len(first) > 0 && first[0].weight == named:
		again.weight = named
		return append(first[:min(len(first), roundsShown)], again)
	case explains:
		terms := t.newTerms(steps)
		if terms != nil {
			again.weight = named
		}
		return append(terms, again)
	}
	return nil
}

// newTerms tells the first and the last of the instants at which timers have moved servers to another term. It is for the
// elections of a protocol whose view has no role for a candidate, and is empty if some steps have only a few.
func (t *Teller) newTerms(steps []*sim.Record) []moment {
	var rounds [][]*sim.Record
	terms := map[string]bool{}
	term := func(r *sim.Record) string { return t.cast.at(r.Node, r.Seq).term }
	for _, r := range steps {
		if r.Kind != sim.KindTimer || term(r) == t.cast.at(r.Node, r.Seq-1).term {
			continue
		}
		terms[term(r)] = true
		if n := len(rounds) - 1; n >= 0 && rounds[n][0].At == r.At && term(rounds[n][0]) == term(r) {
			rounds[n] = append(rounds[n], r)
		} else {
			rounds = append(rounds, []*sim.Record{r})
		}
	}
	if len(terms) < fewestRounds {
		return nil
	}
	tell := func(round []*sim.Record, note string) moment {
		var who []sim.NodeID
		for _, r := range round {
			who = append(who, r.Node)
		}
		last := round[len(round)-1]
		if len(who) > 1 {
			note = "at the same instant; " + note
		}
		return moment{seq: last.Seq, weight: named, text: phrase.AndNodes(who) + plural(who, " starts term "+term(last)), note: note}
	}
	return []moment{
		tell(rounds[0], "on timer "+t.typeOf(rounds[0][0])),
		tell(rounds[len(rounds)-1], fmt.Sprintf("the last of %d new terms", len(terms))),
	}
}

// TermsKeepRising reports whether the servers start new terms in a cycle, up to a violation.
func (t *Teller) TermsKeepRising(v sim.Violation) bool {
	steps, n := repeating(t.undisturbed(v))
	return n > 0 && t.newTerms(steps) != nil
}

// undisturbed returns the timers of servers and the messages between them, from the last fault up to a violation.
// Only before a liveness violation may operations end meanwhile. Guests have no such steps.
func (t *Teller) undisturbed(v sim.Violation) (steps []*sim.Record) {
	for r := t.trace.At(v.Seq); r != nil && !t.packets; r = t.trace.At(r.Seq - 1) {
		if r.Kind == sim.KindFault || r.Kind == sim.KindHeal || r.Kind == sim.KindReturn && !v.Stalled {
			break
		}
		if isServerEvent(r) {
			steps = append(steps, r)
		}
	}
	slices.Reverse(steps)
	return steps
}

// repeating returns the longest end of some steps in which each recurs after n steps and the same time. n is 0 if there is none.
func repeating(steps []*sim.Record) (end []*sim.Record, n int) {
	for length := 1; length <= min(longestRound, len(steps)/fewestRounds); length++ {
		last := len(steps) - 1 - length
		period := steps[last+length].At - steps[last].At
		recurs := func(i int) bool {
			a, b := steps[i], steps[i+length]
			return b.At-a.At == period && a.Node == b.Node && a.Peer == b.Peer && a.Type == b.Type
		}
		before := len(steps) - len(end) - 1 // a longer end includes this step
		if period == 0 || before < 0 || !recurs(min(before, last)) {
			continue
		}
		first := last + 1
		for first > 0 && recurs(first-1) {
			first--
		}
		if found := steps[first:]; len(found) > len(end) && len(found) >= fewestRounds*length {
			end, n = found, length
		}
	}
	return end, n
}
