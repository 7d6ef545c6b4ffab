package timescale

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/plan/settings"
	"distsim/sim"
)

// bootsParam is the name of Scale.Boots in plans.
const bootsParam = "boots"

// formatBoots is the value of the parameter, such as "n1=20 n2=3".
func formatBoots(b settings.Boots) string {
	var words []string
	for _, id := range slices.Sorted(maps.Keys(b)) {
		words = append(words, fmt.Sprintf("%v=%d", sim.NodeID(id), b[id]))
	}
	return strings.Join(words, " ")
}

func parseBoots(text string) (settings.Boots, error) {
	invalid := fmt.Errorf(`the plan's parameter %s is %q; it must give nodes, each once, with numbers of restarts from 1 to %d, such as "n1=20 n2=3"`,
		bootsParam, text, settings.WholeBudget)
	b := settings.Boots{}
	for word := range strings.FieldsSeq(text) {
		node, number, _ := strings.Cut(word, "=")
		id, err := sim.ParseNodeID(node)
		if err != nil || b[uint32(id)] != 0 {
			return nil, invalid
		}
		restarts, err := strconv.Atoi(number)
		if err != nil || restarts < 1 || restarts > settings.WholeBudget {
			return nil, invalid
		}
		b[uint32(id)] = restarts
	}
	if len(b) == 0 {
		return nil, invalid
	}
	return b, nil
}
