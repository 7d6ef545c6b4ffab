package levels

import (
	"fmt"
	"iter"
	"slices"

	"distsim/checker"
	"distsim/sim/history"
)

const okOutcome = history.OK

// guarantee judges one of the levels up to causal.
func (g *graph) guarantee(level Level) checker.Result {
	r := checker.Result{Property: level.String(), Verdict: checker.Holds}
	k := newKnowledge(g, level)
	for i := range g.events {
		e := &g.events[i]
		if e.hidden {
			continue
		}
		r.Checked++
		if !e.write {
			if b := k.broken(int32(i)); b != nil {
				r.Verdict = checker.Violated
				r.Anomaly, r.Detail, r.Ops = k.explain(level, b)
				r.Evidence.Anomaly = r.Anomaly
				return r
			}
		}
		if k.learn(int32(i)); k.store.full {
			r.Verdict, r.Detail = checker.Unknown, g.tooLarge()
			return r
		}
	}
	r.Detail = fmt.Sprintf("in %d operations no get missed a write that its client had to see", r.Checked)
	return r
}

// breach is a get that went behind what its client had to know of.
type breach struct {
	get   int32
	old   int32 // the version that it returned; never: none, or one that was not written
	newer int32 // the write that it ignored; never: a value was returned that was not written
}

// broken finds what a get ignored.
func (k *knowledge) broken(get int32) *breach {
	e := &k.events[get]
	old, newer := int32(never), int32(never)
	switch {
	case slices.Contains(e.saw, never):
		return &breach{get, never, never}
	case !e.all && !e.absent:
		old = e.saw[0]
		newer = k.lowest(k.replacements(e, old))
	case e.all || !k.maySeeDelete(get):
		newer = k.lowest(k.missedPuts(get))
	}
	if newer == never {
		return nil
	}
	return &breach{get, old, newer}
}

// lowest is the write with the lowest session; never if there is none.
func (k *knowledge) lowest(writes iter.Seq[int32]) int32 {
	found := int32(never)
	for w := range writes {
		if found == never || k.events[w].session < k.events[found].session {
			found = w
		}
	}
	return found
}

// replacements are the writes that replaced a version and that a get has to respect: the last of
// each session.
func (k *knowledge) replacements(e *event, v int32) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		for series := range k.replacers(v) {
			if w := k.known(e, series, v); w > v && k.replaces(w, v) && !yield(w) {
				return
			}
		}
	}
}

// maySeeDelete reports whether a get that found nothing can have seen a delete that was not
// replaced, as far as its client has to know.
func (k *knowledge) maySeeDelete(get int32) bool {
	for _, d := range slices.Backward(k.deletesBetween(never, get)) {
		if isEmpty(k.replacements(&k.events[get], d)) {
			return true
		}
	}
	return false
}

func isEmpty(seq iter.Seq[int32]) bool {
	for range seq {
		return false
	}
	return true
}

// missedPuts are the puts that a get has to respect and does not show: the last of each session.
func (k *knowledge) missedPuts(get int32) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		e := &k.events[get]
		for _, series := range k.written[e.key] {
			w := k.known(e, series, never)
			if w != never && !k.events[w].deletes && !(e.all && k.accountsFor(get, w)) && !yield(w) {
				return
			}
		}
	}
}

// accountsFor reports whether a get of all versions returned a write or one that replaced it, or
// whether the write may have been deleted: a delete removes the versions that its client knew of.
func (k *knowledge) accountsFor(get, w int32) bool {
	replaced := func(by int32) bool { return by == w || k.before(w, by) }
	return slices.ContainsFunc(k.events[get].saw, replaced) || slices.ContainsFunc(k.deletesBetween(w, get), replaced)
}
