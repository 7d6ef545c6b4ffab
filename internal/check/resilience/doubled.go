package resilience

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/internal/text/english"
)

// A handler that each reconnect registers again does its work twice, and the probe still passes. So the rounds after the
// healing are searched for copies: successful requests with the same sender, receiver and text. A retry after an error is
// no copy, and neither is a request that is forwarded to a new leader.

// tally counts the requests of a kind in a round.
func (k *kind) tally(round span) (t recovery.Tally) {
	copies := map[task]int{}
	for _, a := range k.sent {
		if round.has(a.at) && a.text != "" && a.refusal == "" && a.answered != 0 {
			same := task{a.from, a.to, a.text}
			copies[same]++
			t.Requests++
			t.Copies = max(t.Copies, copies[same])
		}
	}
	return t
}

// steadyTally is the tally that all rounds have; zero if they differ.
func (k *kind) steadyTally(rounds []span) recovery.Tally {
	first := k.tally(rounds[0])
	if slices.ContainsFunc(rounds, func(round span) bool { return k.tally(round) != first }) {
		return recovery.Tally{}
	}
	return first
}

// fewestCalls is the lowest number of requests that clients have sent in one of some rounds.
func (x *watch) fewestCalls(rounds []span) int {
	calls := make([]int, len(rounds))
	for _, k := range x.order {
		for i, round := range rounds {
			if k.sent[0].from.IsClient() {
				calls[i] += len(k.within(round))
			}
		}
	}
	return slices.Min(calls)
}

// compareRounds follows the passes of the probe, and notes the requests that each has doubled. It does not change the run.
func (c *Checker) compareRounds() {
	b := c.baseline
	if c.probe == 0 || b.Passes < 2 || c.passes < b.Passes || len(c.doubled) > 0 {
		return
	}
	var rounds []span // without the last, whose late effects are yet to come
	begins := c.load.begins[len(c.load.begins)-b.Passes:]
	for i, next := range begins[1:] {
		rounds = append(rounds, span{begins[i], next - 1})
	}
	if c.watch.fewestCalls(rounds) > b.Calls { // the probe itself asks more often, as when it polls for a result
		return
	}
	for _, r := range b.Routines {
		k, usual := c.watch.kinds[r.Key], r.InRound
		if k == nil || usual.Requests == 0 {
			continue
		}
		if got := k.steadyTally(rounds); got.Copies >= 2*usual.Copies && got.Requests > usual.Requests {
			const text = "%v after the faults healed, each run of the probe makes servers send %s like %s, against %d without faults, " +
				"so work may be done twice, unless their number grows with the data"
			ago := time.Duration(c.World.Now() - c.healed).Round(time.Second)
			c.doubled = append(c.doubled, Oddity{Cause: recovery.Copies + ": " + k.Name,
				Text: fmt.Sprintf(text, ago, english.Plural(got.Requests, "request"), quoted(k.sent[len(k.sent)-1].text, k.Name), usual.Requests)})
		}
	}
}

// Oddities lists those of the attempt, one for each cause. A new request that succeeds may be a fallback, so it is no damage.
// Neither is a request that the same server has stopped for it. A new request that replaces none is worth a note.
func (c *Checker) Oddities() (damage, notes []Oddity) {
	for _, x := range slices.Concat(c.oddWhenIdle, c.doubled) {
		isPair := func(y Oddity) bool {
			return x.sender == y.sender && (x.fallback && y.stopped || x.stopped && y.fallback)
		}
		isKnown := func(y Oddity) bool { return x.Cause == y.Cause }
		switch {
		case slices.ContainsFunc(c.oddWhenIdle, isPair) || slices.ContainsFunc(slices.Concat(damage, notes), isKnown):
		case x.fallback:
			notes = append(notes, x)
		default:
			damage = append(damage, x)
		}
	}
	return damage, notes
}
