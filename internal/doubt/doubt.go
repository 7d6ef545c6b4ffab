// Package doubt is about the reasons to distrust a test in which no property is violated. Each has a name. The name
// decides what becomes of it, and a user who has a reason accepts it by that name.
//
//	names.go  every name, with its class and the evidence that it needs
//	judge.go  the verdict, for go test and for every command
//	text.go   its words
package doubt

import (
	"cmp"
	"fmt"
	"slices"
)

// A Doubt is one reason to distrust a pass.
type Doubt struct {
	Name   Name   `json:"name"`
	Text   string `json:"text"`             // what was seen
	Remedy string `json:"remedy,omitempty"` // what to do about it
	Detail string `json:"detail,omitempty"` // continues Text with what may differ between runs

	// Of a doubt that single runs have raised.
	Runs int    `json:"runs,omitempty"`
	Seed uint64 `json:"seed,omitempty"` // the lowest

	Replay string `json:"-"` // a command that shows it; may be ""
}

// New returns a doubt with a remedy, which may be "", and a formatted text.
func New(name Name, remedy, format string, args ...any) Doubt {
	return Doubt{Name: name, Remedy: remedy, Text: fmt.Sprintf(format, args...)}
}

// With returns the doubt with a formatted Detail.
func (d Doubt) With(format string, args ...any) Doubt {
	d.Detail = fmt.Sprintf(format, args...)
	return d
}

// A List has each doubt once. It is sorted, so it does not depend on the order of runs.
type List []Doubt

// Add enters doubts. Of those with the same name and text, it adds up the runs and keeps the one with the lowest seed.
func (l *List) Add(more ...Doubt) {
	for _, d := range more {
		i, known := slices.BinarySearchFunc(*l, d, compare)
		if !known {
			*l = slices.Insert(slices.Clip(*l), i, d)
			continue
		}
		old := &(*l)[i]
		runs := old.Runs + d.Runs
		if d.Seed < old.Seed {
			*old = d
		}
		old.Runs = runs
	}
}

func compare(a, b Doubt) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Text, b.Text)) }

// Find returns the doubt with the name and the text of another.
func (l List) Find(like Doubt) (_ Doubt, found bool) {
	if i := slices.IndexFunc(l, func(d Doubt) bool { return compare(d, like) == 0 }); i >= 0 {
		return l[i], true
	}
	return Doubt{}, false
}

// Only returns the doubts that meet a condition.
func (l List) Only(keep func(Doubt) bool) List {
	return slices.DeleteFunc(slices.Clone(l), func(d Doubt) bool { return !keep(d) })
}

// Has reports whether some doubt has a name.
func (l List) Has(name Name) bool {
	return slices.ContainsFunc(l, func(d Doubt) bool { return d.Name == name })
}

// InRun returns the doubts as those of one run with a seed.
func (l List) InRun(seed uint64) List {
	all := slices.Clone(l)
	for i := range all {
		all[i].Runs, all[i].Seed = 1, seed
	}
	return all
}
