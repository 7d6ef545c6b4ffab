package waits

import (
	"cmp"
	"slices"
	"strings"

	"distsim/sim"
)

// Stacks returns those of the threads in the chain of a violation, the holders of mutexes first; without any, the
// violation's own. A deadlock keeps all of its stacks, in that order. name spells a node.
func Stacks(t *sim.Trace, v sim.Violation, name func(string) string) string {
	var holders, others []Wait
	waits := Of(t, v)
	for _, w := range waits {
		switch {
		case w.thread == nil || w.thread.Stack == "":
		case w.holds:
			holders = slices.Insert(holders, 0, w)
		default:
			others = append(others, w)
		}
	}
	beyond := func(w Wait) bool { return !slices.Contains(v.Nodes, w.Node) || w.Fault != 0 }
	if v.Stalled && v.Stack != "" && len(holders) == 0 && !slices.ContainsFunc(waits, beyond) { // it may have those of servers
		return v.Stack
	}
	var first []string
	rest := strings.Split(strings.TrimRight(v.Stack, "\n"), "\n\n")
	for _, w := range append(holders, others...) {
		own := slices.IndexFunc(rest, func(stack string) bool { return strings.HasPrefix(stack, w.thread.Name+" [") })
		if v.Stalled {
			first = append(first, name(w.Node.String())+", "+w.thread.Stack)
		} else if own >= 0 {
			first = append(first, rest[own])
			rest = slices.Delete(rest, own, own+1)
		}
	}
	if v.Stalled || len(first) == 0 {
		return cmp.Or(strings.Join(first, "\n"), v.Stack)
	}
	return strings.Join(append(first, rest...), "\n\n") + "\n"
}
