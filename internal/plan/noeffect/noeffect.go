// Package noeffect says why faults had no effect.
package noeffect

import (
	"slices"
	"strconv"
	"strings"

	"distsim/internal/plan/faultkind"
)

// A Kind is the faults of one kind that had no effect.
type Kind struct {
	Kind     string
	Planned  int // generated or listed
	Injected int // of those; the others were skipped
	Count    int // stands before the kind; 0: no number does
}

// Lines has a line for each reason why faults had no effect, such as "clock_step, clock_offset (no node read the wrong
// wall clock)", after a prefix. otherCuts says that a fault of another kind has partitioned the network.
func Lines(prefix string, kinds []Kind, otherCuts bool) []string {
	var reasons []string
	names := map[string][]string{}
	for _, k := range kinds {
		reason := k.reason()
		if k.Kind == "partition" && otherCuts {
			reason += ", but other kinds of fault partitioned the network"
		}
		if !slices.Contains(reasons, reason) {
			reasons = append(reasons, reason)
		}
		names[reason] = append(names[reason], k.name())
	}
	lines := make([]string, len(reasons))
	for i, reason := range reasons {
		lines[i] = prefix + strings.Join(names[reason], ", ") + " (" + reason + ")"
	}
	return lines
}

func (k Kind) name() string {
	if k.Count == 0 {
		return k.Kind
	}
	return strconv.Itoa(k.Count) + " " + k.Kind
}

// reason follows "When a fault counts" in docs/reference/faults.md.
func (k Kind) reason() string {
	switch {
	case k.Planned == 0:
		return "never generated"
	case k.Injected == 0:
		return "skipped"
	case faultkind.Is(k.Kind, faultkind.ClockRate):
		return "no timer ran, and no node read the clock"
	case faultkind.Is(k.Kind, faultkind.Clock):
		return "no node read the wrong wall clock"
	case faultkind.Is(k.Kind, faultkind.DiskOperations):
		return "no disk operation was affected"
	case faultkind.Is(k.Kind, faultkind.DelaysWork):
		return "no work was delayed"
	case faultkind.Is(k.Kind, faultkind.Connection):
		return "no connection matched"
	case k.Kind == "kill_child":
		return "no process matched"
	}
	return "no message was affected"
}
