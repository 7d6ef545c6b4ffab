package cause

import (
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
)

// chained matches a released name that ends with the root of a chain of waits. The words are those of stored files.
var chained = lazyregexp.New(`^([^:]+(?:: [^:]+)?): (?:waits (?:for|in|to) |sleeps\b|is running\b|blocks in |is down$|keeps (?:exiting|logging|getting|being refused|connecting)|` +
	`has (?:logged an error|stopped (?:logging|connecting)|lost a thread|an idle session|not renewed|an operation that|operations that|gone silent|locked a mutex)|` +
	`no longer (?:sends|runs) |sends only |still sends other requests|does not read the reply)`)

// stem is the part of a name before its chain of waits; "" if it has none.
func stem(name string) string { return submatch(chained, name) }

func (n Names) begins(stem string) bool {
	return stem != "" && strings.HasPrefix(n.Released+": ", stem+": ")
}

// Accepts reports whether the entry covers a cause. A chain of waits is a guess that changes between versions, so a name
// that has one covers the causes that its plan has shown, or without those, all with the same part before the chain.
func (t *Tally) Accepts(n Names) bool {
	switch {
	case t.Name == n.Narrow || t.Name == n.Released || hasMoreMasks(n.Narrow, t.Name):
		return true
	case len(t.Shown) > 0:
		return slices.Contains(t.Shown, n.Narrow)
	}
	return n.begins(stem(t.Name)) && Unknowable(n.Narrow) == ""
}

// Covers reports whether the entry accepts one of some causes, and notes the narrower names of those.
func (t *Tally) Covers(all []Names) (covers bool) {
	for _, n := range all {
		if !t.Accepts(n) {
			continue
		}
		covers = true
		if at, has := slices.BinarySearch(t.Narrower, n.Narrow); !has && n.Narrow != t.Name {
			t.Narrower = slices.Insert(t.Narrower, at, n.Narrow)
		}
	}
	return covers
}
