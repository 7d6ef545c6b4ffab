package faults

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/plan/faultkind"
	"distsim/internal/semantics"
	"distsim/sim"
)

func (m Model) hasOnlyUnthemed() bool {
	return !slices.ContainsFunc(m.Kinds, func(k Kind) bool { return !faultkind.Is(k, faultkind.Unthemed) })
}

// A seed gets so many faults of such a kind, and each lasts for at most this part of the time in which there is work.
const addedEach, addedShare = 2, 6

// fewKinds is the most that a test has if it has chosen them one by one. Themes and patterns may then play none.
const fewKinds = 6

// kindsInTurn lists the kinds of which each seed gets one: the unthemed ones beside themes, or all that a test of guests has chosen.
func (m Model) kindsInTurn(w *sim.World) []Fault {
	all := slices.DeleteFunc(All(), func(f Fault) bool { return !m.generates(f, w) })
	switch {
	case m.Patterns && len(m.Kinds) <= fewKinds && w.Internals().Cost().Costly:
		return all
	case m.hasThemes(w):
		return slices.DeleteFunc(all, func(f Fault) bool { return !isOf(f, faultkind.Unthemed) })
	}
	return nil
}

// withAddedKind adds timed faults of the seed's kind, if it has one, to those that go with its scenes.
func (m Model) withAddedKind(plan []Entry, w *sim.World, chaos time.Duration) []Entry {
	added := m.kindsInTurn(w)
	recipe := recipeOf(w, w.Seed())
	if len(added) == 0 || !recipe.AddsKind {
		return plan
	}
	f := added[recipe.AddedKind.Of(len(added))]
	d := m.dice(w, min(chaos, cmp.Or(m.Busy, chaos)))
	d.kind = f.Kind()
	shortest, _ := m.lengths()
	for d.k = 1; d.k <= addedEach; d.k++ {
		e := d.entry(f)
		if e.Fault == nil {
			continue
		}
		if failure, ok := e.Fault.(SyncFail); ok { // it is short, and must meet one of the clients' syncs
			failure.PPM = million
			if d.k > 1 && w.Internals().State().Rules.Has(semantics.SomeSyncsFail) { // an ignored error shows only if the next sync succeeds
				failure.PPM /= 2
			}
			e.Fault, e.At = failure, sim.Time(d.round(time.Duration(e.At)/2))
		}
		e.For = min(e.For, max(d.round(d.chaos/addedShare), shortest, grain))
		plan = m.addBesideScenes(m.addBesideScenes(plan, e), m.crashThatShows(e))
	}
	plan = withinBudget(plan, w)
	slices.SortStableFunc(plan, func(a, b Entry) int { return cmp.Compare(a.At, b.At) })
	return plan
}

// addBesideScenes stops no server if MaxDown is a limit, since scenes count only those that they have stopped themselves.
func (m Model) addBesideScenes(plan []Entry, e Entry) []Entry {
	if _, stops := e.Fault.(stopper); stops && m.MaxDown < m.Servers {
		return plan
	}
	return m.add(plan, e)
}

// crashThatShows is the power loss without which a fault of a disk would go unseen: the cache has the data that a failed sync
// has lost, and programs read their disks as they start. Its Fault is nil if there is none.
func (m Model) crashThatShows(e Entry) Entry {
	at := e.At
	switch {
	case isOf(e.Fault, faultkind.HiddenByCache):
		at += sim.Time(e.For + grain)
	case e.Fault.Kind() == "read_error":
	default:
		return Entry{}
	}
	if !m.Allows("crash") {
		return Entry{}
	}
	target, _ := onlyTarget(e.Fault)
	shortest, _ := m.lengths()
	return Entry{Fault: Crash{Target: target, Model: m.crashModels()[0]}, At: at, For: max(e.For/4, shortest, m.MinDowntime, grain)}
}
