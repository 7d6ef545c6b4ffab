package moves

import (
	"errors"
	"fmt"
	"slices"
	"sort"

	"distsim/internal/run"
	"distsim/sim"
)

// Verify returns an error if the run after the move has another past, or if the move could not take effect in it.
func (m Move) Verify(before, after *run.Result) error {
	if err := SamePast(before.Trace, after.Trace, m.At); err != nil {
		return err
	}
	switch {
	case m.Verb == "fire":
		for _, u := range after.Unapplied {
			if u.Key == "faults" && after.Plan.Faults[u.Index].At == m.At && m.injects(after.Plan.Faults[u.Index].Fault) {
				return errors.New(u.Why)
			}
		}
	case m.Verb == "drop":
		if send := FindMessage(after.Trace, m.message); send != nil && !send.Fate.Gone() {
			return errors.New("this link is a stream, which loses no single message; delay it, or split the network")
		}
	case m.server != 0:
		calls := after.Plan.Workload.Calls
		return checkRoute(after.Trace, calls[len(calls)-1])
	}
	return nil
}

// SamePast returns an error unless two traces have the same records before an instant.
// Only the text of a fault may differ, which says how long it will last, and what will become of a message in flight.
func SamePast(before, after *sim.Trace, at sim.Time) error {
	was, is := recordsBefore(before, at), recordsBefore(after, at)
	n := 0
	for n < len(was) && n < len(is) && sameRecord(before, after, was[n], is[n], at) {
		n++
	}
	const refusal = "this move would change what came before it: %q would %s; try another time or another move"
	switch {
	case n < len(was):
		return fmt.Errorf(refusal, before.Describe(&was[n]), "not happen as it did")
	case n < len(is):
		return fmt.Errorf(refusal, after.Describe(&is[n]), "be new")
	}
	return nil
}

func recordsBefore(t *sim.Trace, at sim.Time) []sim.Record {
	records := t.Records()
	return records[:sort.Search(len(records), func(i int) bool { return records[i].At >= at })]
}

func sameRecord(a, b *sim.Trace, x, y sim.Record, at sim.Time) bool {
	if a.NameOf(&x.Core) != b.NameOf(&y.Core) {
		return false
	}
	if x.Kind == sim.KindSend && x.Due >= at {
		x.Fate, x.Due = y.Fate, y.Due
	}
	x.Type = y.Type // each trace numbers its own names
	return x.Core == y.Core && x.Local == y.Local && slices.Equal(x.Fields, y.Fields) && (x.Text == y.Text || x.Kind == sim.KindFault)
}
