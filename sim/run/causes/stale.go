package causes

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// A node that has acted on a ballot should not act in the same way on a lower one. Such a step looks like any other, and
// may even be for a message to itself, so no other trait would bring it into an explanation.

// ballotField matches the first field of a message that has a usual name for a ballot, with a number or a flat struct.
var ballotField = regexp.MustCompile(`(?i)\b(ballot|term|epoch|view|proposal):(\d+|\{[^{}]*\})`)

var digits = regexp.MustCompile(`\d+`)

// compareBallots orders two values by their numbers, from the left.
func compareBallots(a, b string) int {
	return slices.CompareFunc(digits.FindAllString(a, -1), digits.FindAllString(b, -1), func(x, y string) int {
		return cmp.Or(len(x)-len(y), cmp.Compare(x, y))
	})
}

// staleStep finds the first step among some that changes a node for a lower ballot than an earlier step did. Their
// messages have the same type, and the same fields before the ballot, such as a key or a slot. It returns 0 if there is none.
func staleStep(t *sim.Trace, changes func(record uint64) bool) (record uint64, note string) {
	type subject struct {
		node   sim.NodeID
		typ    int32
		before string
	}
	type seen struct {
		ballot string
		step   sim.Core
	}
	highest := map[subject]seen{}
	for _, r := range t.Records() {
		if r.Kind != sim.KindDeliver || !r.Node.IsServer() || !changes(r.Seq) {
			continue
		}
		text := cmp.Or(r.Text, t.At(r.Cause).Text)
		at := ballotField.FindStringSubmatchIndex(text)
		if at == nil {
			continue
		}
		key, name, ballot := subject{r.Node, r.Type, text[:at[0]]}, text[at[2]:at[3]], text[at[4]:at[5]]
		earlier := highest[key]
		switch order := compareBallots(ballot, earlier.ballot); {
		case order < 0:
			return r.Seq, fmt.Sprintf("it had acted on the higher %s %s from %v at %s", name, earlier.ballot, earlier.step.Peer, phrase.Seconds(earlier.step.At))
		case order > 0:
			highest[key] = seen{ballot, r.Core}
		}
	}
	return 0, ""
}
