package causes

import (
	"slices"

	"distsim/sim"
)

// The kernel's steps say little about a guest: they are TCP segments and wake-ups, and TCP resends what a rerun
// drops. So an explanation has the faults, the operations and the steps that the story has picked, with the guests'
// log lines, and spends its few reruns on those.

// fewFutures is the least number of reruns for a fail rate.
const fewFutures = 4

// explainGuests completes the explanation of a run with guests, whose faults have been tested.
func (e *explainer) explainGuests(out *Explanation) {
	e.facts = slices.DeleteFunc(e.facts, func(f fact) bool {
		return f.source == aStep && e.trace.At(f.Record).Kind != sim.KindBoot
	})
	for i := range e.facts { // a restart counts although no segment may lead from it to the failure
		e.facts[i].inPast = true
	}
	out.Steps, out.Setup = e.steps()
	out.MoreFaults = e.untoldFaults(out.Steps)
	out.NoReturn = e.foresee(out.Steps, e.affordable(len(out.Steps)))
	out.Nearest = e.sooner()
	out.Seeds = e.otherSeeds(e.affordable(1))
	out.Runs = e.runs
	e.addTrail(out)
}

// guestRows is how many rows the explanation of a run with guests has. With all else that makes at most 30 lines.
const guestRows = 15

// addTrail fills the remaining rows with the events that mention the violation's identifiers. They get no reruns.
func (e *explainer) addTrail(out *Explanation) {
	for _, s := range e.teller.Trail(e.finding.Violation, e.finding.Ops, guestRows) {
		if len(out.rows())+len(out.Cycle.Lines()) >= guestRows || slices.ContainsFunc(out.Steps, func(x Step) bool { return x.Record == s.Record }) {
			continue
		}
		i := slices.IndexFunc(out.Steps, func(x Step) bool { return x.Impossible || x.Record > s.Record })
		if i < 0 {
			continue
		}
		out.Steps = slices.Insert(out.Steps, i, Step{AtNS: s.AtNS, Record: s.Record, Node: e.trace.At(s.Record).Node.String(), Text: s.Text, Note: s.Note})
		if out.NoReturn != nil && i <= *out.NoReturn {
			*out.NoReturn++
		}
	}
}

// affordable is how many reruns each of n points can have, with a fifth of the remaining budget to spare.
func (e *explainer) affordable(n int) int {
	if !e.result.Guests.Any() {
		return futures
	}
	left := (e.o.Budget - min(e.spent, e.o.Budget)) / 5 * 4
	each := left / (e.result.Trace.Len + e.result.GuestWork) / uint64(max(n, 1))
	return int(min(max(each, fewFutures), futures))
}
