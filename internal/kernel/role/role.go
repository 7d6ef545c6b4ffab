// Package role says what the names in a view's "role" field mean. Fault targets, summaries,
// transcripts and the HTML report all use this one list.
//
// A name must match as a whole, in any letter case. Every other name is Custom: it is shown
// as the protocol spells it, and no fault target selects it.
package role

import (
	"slices"
	"strings"
)

// Kind is the meaning of a role name.
type Kind uint8

// The kinds of roles.
const (
	Custom       Kind = iota // any name that is not listed, or none
	Leader                   // selected by the fault target leader
	Candidate                // selected by the fault target candidate
	Follower                 // selected by the fault target follower
	Holder                   // holds a lock; selected by the fault target holder
	PreCandidate             // shown like a candidate, but has not started an election
	Standby                  // shown like a follower, but takes no part in the protocol yet
)

var names = [...][]string{
	Leader:       {"leader", "primary", "master", "coordinator"},
	Candidate:    {"candidate"},
	Follower:     {"follower", "backup", "replica", "secondary", "participant"},
	Holder:       {"holder", "owner"},
	PreCandidate: {"pre-candidate", "precandidate"},
	Standby:      {"standby"},
}

// Of returns the kind of a role name.
func Of(name string) Kind {
	for kind, list := range names {
		for _, known := range list {
			if len(known) == len(name) && strings.EqualFold(known, name) {
				return Kind(kind)
			}
		}
	}
	return Custom
}

// Names lists the names of a kind, the most common first.
func (k Kind) Names() []string { return slices.Clone(names[k]) }
