package levels

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Properties of the end of a run, when all replicas had time to exchange what they know.
const (
	Converges      = "converges"       // all replicas answer the same
	NoLostUpdate   = "no-lost-update"  // no acknowledged write is undone in favour of a version that it replaced
	NoResurrection = "no-resurrection" // no deleted version is back
	NoLostWrite    = "no-lost-write"   // every acknowledged put is there, or was replaced by a client that knew of it
)

// Final judges the end of a run by its last gets, which ask every replica for every key. last says
// which those are. NoLostWrite is more than a store can promise that keeps one of two concurrent
// writes.
func Final(h []history.Op, last func(*history.Op) bool) ([]checker.Result, error) {
	g, doubt, err := newGraph(h)
	if err != nil {
		return nil, err
	}
	properties := []string{Converges, NoLostUpdate, NoResurrection, NoLostWrite}
	results := make([]checker.Result, len(properties))
	for i, name := range properties {
		results[i] = checker.Result{Property: name, Detail: doubt}
	}
	if doubt != "" {
		return results, nil
	}
	f := newEnd(g, last)
	if f.store.full {
		for i := range results {
			results[i].Detail = g.tooLarge()
		}
		return results, nil
	}
	for i, look := range []func() (string, []int32){f.differing, f.undone, f.resurrected, f.missing} {
		r := &results[i]
		r.Checked, r.Vacuous = f.gets, f.gets == 0
		if r.Property == Converges { // it takes two reads of one key
			r.Vacuous = f.gets == len(f.keys)
		}
		if r.Property == NoResurrection { // no falsification brings a deleted value back
			r.Witnessed = !r.Vacuous && slices.ContainsFunc(h, isDeletion)
		}
		detail, named := look()
		if detail == "" {
			r.Verdict, r.Detail = checker.Holds, fmt.Sprintf("%d final reads of %d keys show no violation", f.gets, len(f.keys))
			continue
		}
		r.Verdict, r.Detail = checker.Violated, detail
		r.Anomaly = endAnomalies[properties[i]]
		if lost := properties[i] == NoLostUpdate || properties[i] == NoLostWrite; lost && f.survives(named[1]) {
			r.Anomaly = "stale read"
		}
		r.Detail = r.Anomaly + ": " + detail
		r.Evidence.Anomaly = r.Anomaly
		for _, e := range named {
			r.Ops = append(r.Ops, *g.events[e].op)
		}
	}
	return results, nil
}

func isDeletion(o history.Op) bool {
	in, _ := o.Input.(ops.Op)
	return in.Kind == ops.Delete && o.Outcome == history.OK
}

var endAnomalies = map[string]string{
	Converges: "replicas differ", NoLostUpdate: "lost update", NoResurrection: "resurrected value", NoLostWrite: "lost write",
}

// end is what the last gets saw.
type end struct {
	*knowledge
	keys []int32           // that were asked for
	last map[int32][]int32 // by key: the last gets
	gets int
}

func newEnd(g *graph, last func(*history.Op) bool) *end {
	f := &end{knowledge: newKnowledge(g, ReadYourWrites), last: map[int32][]int32{}}
	for i := range g.events {
		e := &g.events[i]
		if e.hidden {
			continue
		}
		f.learn(int32(i))
		if e.write || !last(e.op) {
			continue
		}
		if f.last[e.key] == nil {
			f.keys = append(f.keys, e.key)
		}
		f.last[e.key] = append(f.last[e.key], int32(i))
		f.gets++
	}
	slices.Sort(f.keys)
	return f
}

// heard prints a get with its answer.
func (f *end) heard(get int32) string {
	o := f.events[get].op
	return fmt.Sprintf("%v %s returned %v", o.ID, o.Call(), o.Output)
}

// named prints an operation without its answer.
func (f *end) named(i int32) string {
	o := f.events[i].op
	return fmt.Sprintf("%v %s", o.ID, o.Call())
}

// differing finds two gets of one key that saw different versions.
func (f *end) differing() (string, []int32) {
	for _, key := range f.keys {
		first := f.last[key][0]
		for _, get := range f.last[key][1:] {
			a, b := slices.Sorted(slices.Values(f.events[first].saw)), slices.Sorted(slices.Values(f.events[get].saw))
			if !slices.Equal(a, b) {
				return fmt.Sprintf("at the end %s, and %s", f.heard(first), f.heard(get)), []int32{get, first}
			}
		}
	}
	return "", nil
}

// undone finds a version at the end that an acknowledged put had replaced.
func (f *end) undone() (string, []int32) { return f.back(false) }

// resurrected finds a version at the end that was deleted.
func (f *end) resurrected() (string, []int32) { return f.back(true) }

func (f *end) back(deleted bool) (string, []int32) {
	for _, key := range f.keys {
		for _, get := range f.last[key] {
			for _, v := range f.events[get].saw {
				if v == never {
					continue
				}
				for w := range f.writesOf(key) {
					if f.events[w].deletes == deleted && f.replaces(w, v) && !slices.Contains(f.events[get].saw, w) {
						return fmt.Sprintf("at the end %s, although the acknowledged %s had overwritten it", f.heard(get), f.named(w)), []int32{get, w, v}
					}
				}
			}
		}
	}
	return "", nil
}

// missing finds an acknowledged put that no get shows at the end, and that no client replaced.
func (f *end) missing() (string, []int32) {
	for _, key := range f.keys {
		for w := range f.writesOf(key) {
			if f.events[w].deletes {
				continue
			}
			get := f.last[key][0]
			if slices.Contains(f.events[get].saw, w) || f.wasReplaced(w) {
				continue
			}
			return fmt.Sprintf("at the end %s; %s was acknowledged, and no client overwrote it", f.heard(get), f.named(w)), []int32{get, w}
		}
	}
	return "", nil
}

// survives reports whether any replica still returns a write at the end.
func (f *end) survives(w int32) bool {
	return slices.ContainsFunc(f.last[f.events[w].key], func(get int32) bool { return slices.Contains(f.events[get].saw, w) })
}

// wasReplaced reports whether some write replaced another, whatever became of it.
func (f *end) wasReplaced(v int32) bool { return !isEmpty(f.replacers(v)) }

// writesOf are the acknowledged writes of a key, in order.
func (f *end) writesOf(key int32) func(yield func(int32) bool) {
	return func(yield func(int32) bool) {
		for i := range f.events {
			e := &f.events[i]
			if e.write && e.key == key && e.op.Outcome == history.OK && !yield(int32(i)) {
				return
			}
		}
	}
}
