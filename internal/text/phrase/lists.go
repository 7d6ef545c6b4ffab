package phrase

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/text/english"
	"distsim/sim"
)

// Nodes returns the IDs of some nodes as text. The result is never nil, so JSON prints it as a list.
func Nodes(ids []sim.NodeID) []string {
	texts := make([]string, len(ids))
	for i, id := range ids {
		texts[i] = id.String()
	}
	return texts
}

// JoinNodes lists nodes with a separator: n1,n2,n3.
func JoinNodes(ids []sim.NodeID, separator string) string { return strings.Join(Nodes(ids), separator) }

// AndNodes lists nodes as a sentence does: n1, n2 and n3.
func AndNodes(ids []sim.NodeID) string { return english.And(Nodes(ids)) }

// MostErased is how many losses Erased names.
const MostErased = 2

// Erased says what a crash has taken from a disk, given the words for each loss. It is "" if there is no loss.
func Erased(losses []string) string {
	if len(losses) == 0 {
		return ""
	}
	if more := len(losses) - MostErased; more > 0 {
		losses = append(slices.Clip(losses[:MostErased]), fmt.Sprintf("%d more", more))
	}
	return "the crash erased " + strings.Join(losses, ", and ")
}
