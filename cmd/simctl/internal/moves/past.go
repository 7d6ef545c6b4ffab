package moves

import (
	"fmt"
	"slices"
	"sort"

	"distsim/sim"
)

// SamePast returns an error unless two traces have the same records before an instant.
// Only the text of a fault may differ, which says how long it will last.
func SamePast(before, after *sim.Trace, at sim.Time) error {
	was, is := recordsBefore(before, at), recordsBefore(after, at)
	n := 0
	for n < len(was) && n < len(is) && sameRecord(before, after, was[n], is[n]) {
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

func sameRecord(a, b *sim.Trace, x, y sim.Record) bool {
	if a.NameOf(&x.Core) != b.NameOf(&y.Core) {
		return false
	}
	x.Type = y.Type // each trace numbers its own names
	return x.Core == y.Core && x.Local == y.Local && slices.Equal(x.Fields, y.Fields) && (x.Text == y.Text || x.Kind == sim.KindFault)
}
