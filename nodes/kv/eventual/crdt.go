package eventual

import (
	"strconv"

	"distsim/sim"
	"distsim/sim/history/ops"
)

// CRDTs makes each key a replicated data type (Shapiro et al. 2011): a counter, a set in which
// a concurrent insert wins over a remove, or a map of last-write-wins registers. Its clients
// ask ops.CRDT. What travels is the delta of an operation (Almeida et al. 2018): a counter's
// entry of one process, or one item.
//
// No conflict is left to a client, so R=W=1 is of use: every replica then answers at once.
type CRDTs struct{}

// String is crdt.
func (CRDTs) String() string { return "crdt" }

// AsksFirst is true but for additions: a write replaces, and a remove takes out, what R replicas
// know of an item.
func (CRDTs) AsksFirst(op ops.Operation) bool {
	crdt, ok := op.(ops.CRDT)
	return ok && crdt.Kind != ops.Add
}

// Write is the delta of an operation.
func (CRDTs) Write(op ops.Operation, w Writing) []Row {
	crdt, ok := op.(ops.CRDT)
	v := Version{Dot: w.Dot, Stamp: w.Context.Stamp, Value: crdt.Value}
	cell := Cell{[]Version{v}, w.Context.Seen.With(w.Dot)}
	switch {
	case !ok:
		return nil
	case crdt.Kind == ops.Add:
		sum := strconv.FormatInt(w.Context.added(w.Dot.Process)+crdt.Amount, 10)
		cell = Cell{[]Version{{Dot: w.Dot, Value: sum}}, Vector{w.Dot}}
	case crdt.Kind == ops.Remove:
		cell.Versions = nil
	}
	return []Row{{Name: Name{crdt.Key, crdt.Item}, Cell: cell}}
}

// Join keeps the versions that neither side knows to be replaced. For a counter these are the
// latest entries of all processes.
func (CRDTs) Join(a, b Cell) Cell { return keepConcurrent(a, b) }

// Answer is an ops.CRDTValue.
func (CRDTs) Answer(op ops.Operation, rows []Row) any {
	crdt, _ := op.(ops.CRDT)
	value := ops.CRDTValue{Kind: crdt.Kind}
	for _, r := range rows {
		switch {
		case r.dead():
		case crdt.Kind == ops.Total:
			for _, v := range r.Versions {
				value.Total += number(v.Value)
			}
		default:
			value.Items = append(value.Items, r.Field)
			if crdt.Kind == ops.Lookup {
				value.Values = append(value.Values, r.newest().Value)
			}
		}
	}
	return value
}

// added is the sum of all that a process has added to a counter, as its client knows it.
func (c Context) added(process int) int64 {
	if c.Own.Dot.Process != process {
		return 0
	}
	return number(c.Own.Value)
}

func number(s string) int64 {
	n, _ := strconv.ParseInt(s, 10, 64) // only Write makes them
	return n
}

// Counters draws operations on counters k1 … kKeys, half of them additions; for Client.Draw.
func Counters(keys int) func(p *sim.Proc) ops.Operation {
	return func(p *sim.Proc) ops.Operation {
		op := ops.CRDT{Kind: ops.Total, Key: drawn(p, "key", "k", keys)}
		if p.Intn("kind", 2) == 0 {
			op.Kind, op.Amount = ops.Add, int64(1+p.Intn("amount", 9))
		}
		return op
	}
}

// drawn is one of the names that begin with a letter.
func drawn(p *sim.Proc, kind, letter string, n int) string {
	return letter + strconv.Itoa(1+p.Intn(kind, n))
}
