package replicated

import (
	"fmt"
	"maps"
	"slices"

	"distsim/checker"
	"distsim/internal/misuse"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// At is the input of an operation that was sent to one replica only.
type At struct {
	Replica string
	Op      ops.CRDT // an ops.Insert, ops.Remove or ops.Members
}

// String prints insert(k1,x) at n2.
func (a At) String() string { return a.Op.String() + " at " + a.Replica }

// Shares reports whether both are about the same key, at any replicas.
func (a At) Shares(with any) bool {
	other, ok := with.(At)
	return ok && a.Op.Shares(other.Op)
}

// AddWins checks a set in which a remove cancels only the inserts that it has observed. Inputs are of the type [At].
// Each key has the results no-lost-write, no-resurrection, only-inserted-items and converges.
//
// It demands only what the history proves. A write has observed another if its replica had acknowledged that one, or had
// returned an item that no other insert explains. It has not if it took effect before the other began.
// A read that contradicts its own replica's writes is a violation. The final reads, which are the audit's last of each
// replica, must also reflect all other writes and agree. Otherwise the result is checker.Stalled, as waiting may help.
//
// It assumes that
//   - a write takes effect at its replica, at most once: before it is acknowledged, never if it fails, and at any later
//     time or never if its outcome is unknown;
//   - a replica does not forget what it has acknowledged or returned, even in a crash;
//   - every acknowledged write counts, even if it does not change what its replica returns.
func AddWins(h []history.Op) ([]checker.Result, error) { return checkRemovals(h, addWins) }

// RemoveWins is like [AddWins], for a set in which a remove cancels every insert that has not observed it.
func RemoveWins(h []history.Op) ([]checker.Result, error) { return checkRemovals(h, removeWins) }

func replica(o *history.Op) string { return o.Input.(At).Replica }

func validateAt(o *history.Op) error {
	owns := func(input any) bool {
		at, _ := input.(At)
		return at.Replica != "" && slices.Contains([]ops.CRDTKind{ops.Insert, ops.Remove, ops.Members}, at.Op.Kind)
	}
	if !owns(o.Input) {
		err := fmt.Errorf("input is the %T %v, want a replicated.At with a replica and an insert, remove or members", o.Input, o.Input)
		return misuse.Foreign{Err: err, Owns: owns}
	}
	plain := *o
	plain.Input = input(o)
	return validate(&plain, input(o).Kind, ops.Members)
}

func checkRemovals(h []history.Op, p policy) ([]checker.Result, error) {
	objects, err := splitValid(h, validateAt)
	var results []checker.Result
	for _, obj := range objects {
		inserts := *obj
		inserts.writes = slices.DeleteFunc(slices.Clone(obj.writes), func(w *history.Op) bool { return input(w).Kind == ops.Remove })
		elements := elementsOf(obj)
		final, unread := obj.finalReads()
		results = append(results,
			obj.label("no-lost-write", p.check(elements, obj.reads, final, true)),
			obj.label("no-resurrection", p.check(elements, obj.reads, final, false)),
			obj.label("only-inserted-items", newSet(&inserts).onlyInserted()),
			obj.label("converges", converges(final, unread)))
	}
	return results, err
}

// finalReads returns the audit's last read of each replica, if it follows all writes, and the replicas without one.
func (obj *object) finalReads() (final []*history.Op, unread []string) {
	last := map[string]*history.Op{}
	var written uint64
	for _, w := range obj.writes {
		last[replica(w)] = nil
		written = max(written, w.Invoked, w.Returned)
	}
	for _, r := range obj.reads {
		if r.Audit || last[replica(r)] == nil {
			last[replica(r)] = r
		}
	}
	for _, name := range slices.Sorted(maps.Keys(last)) {
		if r := last[name]; r != nil && r.Audit && r.Invoked >= written {
			final = append(final, r)
		} else {
			unread = append(unread, name)
		}
	}
	return final, unread
}

func shows(read *history.Op, item string) bool { return slices.Contains(output(read).Items, item) }

// check looks for a read that lacks an item that it must have, or if present is false, for the opposite.
func (p policy) check(elements []*element, reads, final []*history.Op, present bool) checker.Result {
	anomaly, verb := "lost write", "lacks"
	if !present {
		anomaly, verb = "lost remove", "has"
	}
	for i, r := range slices.Concat(reads, final) {
		v := view{read: r, final: i >= len(reads)}
		for _, e := range elements {
			if shows(r, e.item) == present {
				continue
			}
			why, named := p(v, v.possible(e.inserts), v.possible(e.removes), present)
			if named == nil {
				continue
			}
			sentence := fmt.Sprintf("%s %s %q, although %s", call(r), verb, e.item, why)
			if v.final {
				return stalled(anomaly, "the final read "+sentence, slices.Insert(named, 0, r)...)
			}
			return violated(anomaly, sentence, slices.Insert(named, 0, r)...)
		}
	}
	return holds("no read %s an item against what the history proves", verb)
}

func converges(final []*history.Op, unread []string) checker.Result {
	for _, a := range final {
		for _, b := range final {
			if i := slices.IndexFunc(output(a).Items, func(item string) bool { return !shows(b, item) }); i >= 0 {
				return stalled("replicas differ", fmt.Sprintf("the final read %s has %q, but %s lacks it", call(a), output(a).Items[i], call(b)), b, a)
			}
		}
	}
	if len(unread) > 0 {
		return undecided("%s has no final read; read every replica in an audit, after all writes", unread[0])
	}
	return holds("the final reads of all replicas agree")
}

// stalled is like violated, for a state that waiting may still repair.
func stalled(anomaly, sentence string, named ...*history.Op) checker.Result {
	r := violated(anomaly, sentence, named...)
	r.Verdict = checker.Stalled
	r.Anomaly = ""
	return r
}
