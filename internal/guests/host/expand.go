package host

import (
	"strconv"
	"strings"

	"distsim/internal/guests/network"
	"distsim/internal/semantics"
)

// Expand fills in the placeholders of guest.Program.Node.
func Expand(text string, in Incarnation) string {
	if !strings.Contains(text, "{") {
		return text
	}
	pairs := []string{"{node}", in.Host, "{n}", strconv.Itoa(in.ID.Ordinal()), "{ip}", network.IP(in.ID)}
	if in.PlanRules.Has(semantics.EscapedPlaceholders) {
		pairs = append(pairs, `\{node}`, "{node}", `\{n}`, "{n}", `\{ip}`, "{ip}")
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// ExpandAll fills in the placeholders of several texts.
func (s Spec) ExpandAll(texts []string, in Incarnation) []string {
	out := make([]string, len(texts))
	for i, text := range texts {
		out[i] = s.Expand(text, in)
	}
	return out
}
