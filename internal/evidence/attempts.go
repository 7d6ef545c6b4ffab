package evidence

import (
	"fmt"
	"slices"
)

// An Attempt counts the worlds that were run for one reason.
type Attempt struct {
	Reason string
	Count  int
	Work   uint64 // of which a million take about a CPU-second
}

// Attempts are those of one run or of many, in the order in which their reasons first came up.
type Attempts []Attempt

// Add counts further attempts. It leaves copies of the list as they are.
func (all *Attempts) Add(more ...Attempt) {
	for _, a := range more {
		*all = slices.Clone(*all)
		if i := slices.IndexFunc(*all, func(x Attempt) bool { return x.Reason == a.Reason }); i >= 0 {
			(*all)[i] = Attempt{a.Reason, (*all)[i].Count + a.Count, (*all)[i].Work + a.Work}
		} else {
			*all = append(*all, a)
		}
	}
}

// Lines are those of a summary, with a label in their first 12 columns.
func (all Attempts) Lines() (lines []string) {
	label := "attempts"
	for _, a := range all {
		lines = append(lines, fmt.Sprintf("%-12s%d %s (an estimated %.1f CPU-s)", label, a.Count, a.Reason, float64(a.Work)/1e6))
		label = ""
	}
	return lines
}
