package cli

import (
	"fmt"
	"strings"
	"time"

	"distsim/internal/text/english"
	"distsim/internal/zoo"
)

// showMedians is showZoo for black-box hunts.
func (a *app) showMedians(rep *zoo.Report) {
	a.out.printf("\n")
	t := a.sheet("zoo", "name", "violated", "median", "without the bug")
	for i := range rep.Bugs {
		b := &rep.Bugs[i]
		t.row(b.Zoo, strings.TrimPrefix(b.Name, fmt.Sprint(b.Zoo)+"-"), broken(b), medianCell(b), controlCell(b.Control))
	}
	a.out.printf("%s\n", t)
	for i := range rep.Bugs {
		for _, note := range medianNotes(&rep.Bugs[i]) {
			a.out.printf("%s: %s\n", rep.Bugs[i].Name, oneLine(note))
		}
	}
	limit := fmt.Sprintf("%v of CPU time", time.Duration(rep.CPULimitNS))
	if rep.Within > 0 {
		limit = english.Amount(rep.Within, "seed") + " and " + limit
	}
	a.out.printf("Black box: no invariants, no scripted faults. Medians are over %s, each hunted for at most %s.\n",
		english.Plural(uint64(len(rep.Bases)), "base seed"), limit)
	a.showKept(rep)
}

func medianCell(b *zoo.Bug) string {
	m := b.Median
	switch {
	case b.InvariantOnly != "":
		return "invariant only"
	case b.Control == nil: // interrupted
		return "-"
	case m == nil:
		return "not found"
	}
	cell := huntCell(&zoo.Hunt{Seeds: m.Seeds, CPUNS: m.CPUNS, Found: true})
	if m.AtMost {
		return "at most " + cell
	}
	return cell
}

// medianNotes say why a bug has no median, and why its control failed.
func medianNotes(b *zoo.Bug) (notes []string) {
	switch {
	case b.InvariantOnly != "":
		return []string{"only an invariant can see it: " + b.InvariantOnly}
	case b.Control == nil:
		return nil
	case b.Median == nil:
		notes = append(notes, b.Missed())
	}
	if !b.Control.Clean {
		notes = append(notes, b.Control.Problem)
	}
	return notes
}
