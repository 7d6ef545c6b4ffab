package resilience

import (
	"cmp"
	"slices"
	"strings"

	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// A correct service need not repeat the very requests of its baseline. It may fail over to a back end on another port,
// poll in place of a stream, or choose a word of its requests at random.

// shapeOf is the part of a request's key that follows the port.
func shapeOf(r *recovery.Request) string {
	_, shape, _ := strings.Cut(r.Key, " "+r.Type+" ")
	return shape
}

// onOtherPorts lists the kinds that servers send with the words of a request.
func (x *watch) onOtherPorts(r *recovery.Request) []*kind {
	return slices.DeleteFunc(slices.Clone(x.order), func(k *kind) bool {
		return k.Type == r.Type || k.housekeeping || strings.Replace(k.Key, k.Type, r.Type, 1) != r.Key
	})
}

// kindsOf lists those that count for a routine: its own, and in a seed those on ports where the baseline has no such routine.
func (x *watch) kindsOf(r *recovery.Routine) (all []*kind) {
	if x.compares && x.baseline != nil {
		all = slices.DeleteFunc(x.onOtherPorts(&r.Request), func(k *kind) bool { return x.baseline.Routine(k.Key) != nil })
	}
	return append(all, cmp.Or(x.kinds[r.Key], new(kind)))
}

// replaced reports whether servers repeat a request that the baseline lacks, on the port of another one. With accepted
// it must get replies that are no errors.
func (x *watch) replaced(r *recovery.Request, since sim.Time, accepted bool) bool {
	return slices.ContainsFunc(x.order, func(k *kind) bool {
		if x.isLearned(k.Key) || k.Type != r.Type || len(k.sent) < frequent {
			return false
		}
		latest := k.sent[len(k.sent)-frequent:]
		refused := accepted && !slices.ContainsFunc(latest, func(a *ask) bool { return a.answered != 0 && a.refusal == "" })
		return latest[0].at >= since && !refused && k.sent[0].from.IsServer() && !k.housekeeping && !k.pushed
	})
}

// randomKinds finds those of a baseline that have a random word, as when a job refreshes GET /price/pear or GET /price/fig.
// Both cycles have the same schedule. So a word is random if one value is more frequent in the first, and another in the second.
func (x *watch) randomKinds(cycles [2]cycle) map[*kind]bool {
	families := map[string][]*kind{}
	surplus := map[*kind]int{} // in the first cycle
	for _, k := range x.order {
		if !k.ByServer() {
			continue
		}
		for _, family := range familiesOf(k) {
			families[family] = append(families[family], k)
		}
		first, second := len(k.within(cycles[0].body())), len(k.within(cycles[1].body()))
		if min(first, second) == 0 || max(first, second) > min(first, second)+1 { // a timer may fire once more
			surplus[k] = first - second
		}
	}
	random := map[*kind]bool{}
	for _, family := range families {
		falls := slices.ContainsFunc(family, func(k *kind) bool { return surplus[k] > 0 })
		rises := slices.ContainsFunc(family, func(k *kind) bool { return surplus[k] < 0 })
		for _, k := range family {
			if falls && rises && !k.isSteady(span{cycles[0].idle.From, x.w.Now()}) && !k.isInEach(slices.Concat(cycles[0].rounds, cycles[1].rounds)) {
				random[k] = true
			}
		}
	}
	return random
}

// familiesOf has the words of a kind with a wildcard for any one of them, or for all that follow a few.
func familiesOf(k *kind) (all []string) {
	const leastPrefix = 2
	words := strings.Fields(shapeOf(&k.Request))
	for i := range words {
		prefix := k.Type + " " + strings.Join(words[:i], " ")
		all = append(all, prefix+" ? "+strings.Join(words[i+1:], " "))
		if i >= leastPrefix {
			all = append(all, prefix+" *")
		}
	}
	return all
}

// isInEach reports whether none of some spans lacks a kind.
func (k *kind) isInEach(spans []span) bool {
	return !slices.ContainsFunc(spans, func(s span) bool { return len(k.within(s)) == 0 })
}

// isSteady reports whether a kind comes often in a span, and without a gap that is much longer than the average.
func (k *kind) isSteady(s span) bool {
	const least = 6
	all := k.within(s)
	return len(all) >= least && sim.Time(longestGap(s.From, append(all, sending{at: s.To}))) < 3*(s.To-s.From)/sim.Time(2*len(all))
}

// body is a cycle without the round that precedes it. The first of those may fill caches.
func (c cycle) body() span {
	s := span{c.idle.From + sim.Time(aftermath), c.idle.To}
	for _, round := range c.rounds {
		s.To = round.To
	}
	return s
}
