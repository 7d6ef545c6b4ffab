package engine

import (
	"regexp"
	"strings"
)

// Cause is what failing runs of a hunt have in common: the property, and how its violation
// reads without names, numbers and values.
type Cause struct {
	Property string   `json:"property"`
	Like     string   `json:"like"`  // the detail, with … for what differs
	Seeds    []uint64 `json:"seeds"` // of the runs, in order
}

// causesOf groups failures, in the order of their first seeds.
func causesOf(failures []Failure) []Cause {
	var all []Cause
	at := map[[2]string]int{}
	for i := range failures {
		x := &failures[i]
		key := [2]string{x.Property, likeness(x.Detail)}
		k, ok := at[key]
		if !ok {
			k = len(all)
			at[key], all = k, append(all, Cause{Property: key[0], Like: key[1]})
		}
		all[k].Seeds = append(all[k].Seeds, x.Seed)
	}
	return all
}

var (
	calls  = regexp.MustCompile(`\w\(`)                                               // get(k1)
	titles = regexp.MustCompile(`^[\pL -]+:`)                                         // stale read:
	values = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[^\s,;:()\[\]]*\d[^\s,;:()\[\]]*`) // "c4#38", n3, 1.2s
	series = regexp.MustCompile(`…(?:(?:, | and )…)+`)                                // n1, n2 and n5
)

// likeness is a detail without what differs between runs with the same cause. Where it tells
// of calls, they differ too, and its title says enough.
func likeness(detail string) string {
	if title := titles.FindString(detail); title != "" && calls.MatchString(detail) {
		return title + " …"
	}
	detail = values.ReplaceAllString(strings.Join(strings.Fields(detail), " "), "…")
	return series.ReplaceAllString(detail, "…")
}
