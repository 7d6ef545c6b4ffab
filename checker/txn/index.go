package txn

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/misuse"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// analysis is the state of one check.
type analysis struct {
	history []history.Op
	options Options

	keys      []key
	writes    []write             // in the order of the history; the first is a placeholder, see initial
	unsorted  map[written]version // the writes of the keys that are not ascending
	stepKeys  []keyID             // of all steps, in the order of the history
	committed []bool              // by transaction

	byCompletion []node // the transactions that were acknowledged
	graph        graph
	reasons      [][]link // see edge.reason

	anomalies []Anomaly
	ignored   []ignoredRead
}

type keyID int32

// version is an index into analysis.writes.
type version int32

// initial is the version that every key has before its first write.
const initial version = 0

type written struct {
	key   keyID
	value string
}

// write is one step that writes or appends.
type write struct {
	value    string
	txn      node
	key      keyID
	previous version // its transaction's previous write to the key, or initial
	next     version // its transaction's next write to the key; initial if this is the final one
	position int32   // in the longest read of its list, from 1; 0 if it is not there
	uses
}

// uses says what committed transactions did with a version.
type uses struct {
	readers []node  // kept for the versions whose successor no read shows
	update  version // a write by a transaction that had read the version, or initial
}

type key struct {
	name      string
	kind      ops.StepKind // of its writes; 0 if there are none
	writes    []version
	ascending bool // each of its values is longer than the one before, or sorts after it
	uses           // of its initial version

	// Of a list.
	longest []string  // the longest read
	reader  node      // of longest
	order   []version // the writers of longest
	tangled bool      // its reads agree on no order of committed appends, so it gives no dependencies

	unordered []version // the committed versions whose order no read shows
	local     local
}

// usesOf is where the uses of a key's version are kept.
func (a *analysis) usesOf(k *key, v version) *uses {
	if v == initial {
		return &k.uses
	}
	return &a.writes[v].uses
}

func (a *analysis) id(t node) history.ID { return a.history[t].ID }

func (a *analysis) failed(t node) bool { return a.history[t].Outcome == history.Failed }

// index validates the transactions, and enters their keys and writes.
func (a *analysis) index() error {
	steps, writes := 0, 0
	for i := range a.history {
		t, err := wellFormed(&a.history[i])
		if err != nil {
			return err
		}
		for _, s := range t.Steps {
			if steps++; s.Kind != ops.StepRead {
				writes++
			}
		}
	}
	a.stepKeys, a.committed = make([]keyID, 0, steps), make([]bool, len(a.history))
	a.writes, a.unsorted = make([]write, 1, writes+1), map[written]version{}
	a.graph = newGraph(len(a.history), 2*steps)
	ids := map[string]keyID{}
	for i := range a.history {
		a.committed[i] = a.history[i].Outcome == history.OK
		for _, s := range a.history[i].Input.(ops.Txn).Steps {
			id, known := ids[s.Key]
			if !known {
				id = keyID(len(a.keys))
				ids[s.Key], a.keys = id, append(a.keys, key{name: s.Key, ascending: true})
			}
			a.stepKeys = append(a.stepKeys, id)
			if err := a.enter(node(i), id, s); err != nil {
				return err
			}
		}
	}
	return a.checkReads()
}

// enter records a step if it writes.
func (a *analysis) enter(t node, id keyID, s ops.Step) error {
	if s.Kind == ops.StepRead {
		return nil
	}
	k, v := &a.keys[id], version(len(a.writes))
	if k.kind != 0 && k.kind != s.Kind {
		return misuse.Workload{Err: fmt.Errorf("%v and %v use %s as a register and as a list; a key is either written or appended to",
			a.id(a.writes[k.writes[0]].txn), a.id(t), short(k.name))}
	}
	if earlier := a.writeOf(id, s.Value); earlier != initial {
		return misuse.Workload{Err: fmt.Errorf("%s is written to %s twice, by %v and by %v; isolation can only be checked if each key's values are unique",
			short(s.Value), short(k.name), a.id(a.writes[earlier].txn), a.id(t))}
	}
	w := write{value: s.Value, txn: t, key: id}
	if n := len(k.writes); n > 0 && a.writes[k.writes[n-1]].txn == t {
		w.previous = k.writes[n-1]
		a.writes[w.previous].next = v
	}
	if n := len(k.writes); k.ascending && n > 0 && a.compareValue(k.writes[n-1], s.Value) > 0 {
		k.ascending = false
		for _, earlier := range k.writes {
			a.unsorted[written{id, a.writes[earlier].value}] = earlier
		}
	}
	if !k.ascending {
		a.unsorted[written{id, s.Value}] = v
	}
	k.kind, k.writes, a.writes = s.Kind, append(k.writes, v), append(a.writes, w)
	return nil
}

// writeOf finds the write of a value, or returns initial. Most workloads count upwards, and searching the few
// writes of a key is much faster than a map of all.
func (a *analysis) writeOf(id keyID, value string) version {
	k := &a.keys[id]
	if !k.ascending {
		return a.unsorted[written{id, value}]
	}
	if n := len(k.writes); n == 0 || a.compareValue(k.writes[n-1], value) < 0 {
		return initial
	}
	if i, found := slices.BinarySearchFunc(k.writes, value, a.compareValue); found {
		return k.writes[i]
	}
	return initial
}

func (a *analysis) compareValue(v version, value string) int {
	return cmp.Or(len(a.writes[v].value)-len(value), strings.Compare(a.writes[v].value, value))
}

// wellFormed returns the transaction of an operation whose answer fits it.
func wellFormed(op *history.Op) (ops.Txn, error) {
	t, ok := op.Input.(ops.Txn)
	if !ok {
		return t, misuse.NotA[ops.Txn](fmt.Errorf("%v is a %T; isolation is checked on ops.Txn", op.ID, op.Input))
	}
	if len(t.Steps) > 0 {
		if err := t.Check(); err != nil {
			return t, fmt.Errorf("%v: %w", op.ID, err)
		}
	}
	if op.Outcome != history.OK {
		return t, nil
	}
	result, ok := op.Output.(ops.TxnResult)
	switch {
	case !ok && op.Output != nil:
		return t, fmt.Errorf("%v returned a %T; want an ops.TxnResult", op.ID, op.Output)
	case op.Returned < op.Invoked:
		return t, fmt.Errorf("%v completed before it was invoked", op.ID)
	case !answers(result.Reads, t.Steps):
		return t, fmt.Errorf("%v %s returned %s; want one value for each read, in order", op.ID, short(t.String()), short(result.String()))
	}
	return t, nil
}

func answers(reads []ops.TxnRead, steps []ops.Step) bool {
	for _, s := range steps {
		if s.Kind == ops.StepRead {
			if len(reads) == 0 || reads[0].Key != s.Key {
				return false
			}
			reads = reads[1:]
		}
	}
	return len(reads) == 0
}

// step is a step of an acknowledged transaction.
type step struct {
	txn   node
	key   keyID
	read  *ops.TxnRead // nil for a write
	write version
}

// steps yields the steps of all acknowledged transactions, in order.
func (a *analysis) steps(yield func(step) bool) {
	keys, v := a.stepKeys, initial
	for i := range a.history {
		op := &a.history[i]
		result, _ := op.Output.(ops.TxnResult)
		for _, s := range op.Input.(ops.Txn).Steps {
			next := step{txn: node(i), key: keys[0]}
			if keys = keys[1:]; s.Kind != ops.StepRead {
				v++
				next.write = v
			} else if op.Outcome == history.OK {
				next.read, result.Reads = &result.Reads[0], result.Reads[1:]
			}
			if op.Outcome == history.OK && !yield(next) {
				return
			}
		}
	}
}

// checkReads refuses a read of the wrong type, and finds the longest read of each list.
func (a *analysis) checkReads() error {
	for s := range a.steps {
		if s.read == nil {
			continue
		}
		k := &a.keys[s.key]
		if k.kind == 0 && len(s.read.List) > 0 {
			k.kind = ops.StepAppend
		}
		if k.isList() && s.read.Value != "" {
			return fmt.Errorf("%v read %s, but that key is a list", a.id(s.txn), shortRead(*s.read))
		} else if !k.isList() && len(s.read.List) > 0 {
			return fmt.Errorf("%v read %s, but that key is a register", a.id(s.txn), shortRead(*s.read))
		}
		if k.isList() {
			a.compareList(s)
		}
	}
	return nil
}

func (k *key) isList() bool { return k.kind == ops.StepAppend }
