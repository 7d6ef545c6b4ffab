package checker

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/anishathalye/porcupine"

	"distsim/sim/history"
)

// partitions splits the history as the model does, which may also drop operations, or divide one among
// several partitions. Many models return them in the order of a map, so they are sorted.
func (m *userModel) partitions() (parts []*modelPart) {
	h := slices.DeleteFunc(slices.Clone(m.h), func(o history.Op) bool { return o.Outcome == history.Failed })
	ops, byCall := ToPorcupine(h), make(map[int64][]*history.Op, len(h))
	for i := range ops {
		byCall[ops[i].Call] = append(byCall[ops[i].Call], &h[i])
		if h[i].Outcome == history.Unknown {
			ops[i].Output = m.unknown
		}
	}
	for _, list := range m.split(ops) {
		if len(list) > 0 {
			parts = append(parts, m.partOf(list, byCall))
		}
	}
	slices.SortFunc(parts, func(a, b *modelPart) int { return slices.CompareFunc(a.ops, b.ops, compareCalls) })
	if len(parts) > 1 {
		for i, p := range parts {
			p.key = fmt.Sprint("object ", i+1)
		}
	}
	return parts
}

func (m *userModel) split(ops []porcupine.Operation) (lists [][]porcupine.Operation) {
	switch {
	case len(ops) == 0:
		return nil
	case m.Partition != nil:
		defer m.blame("Partition", nil)
		return m.Partition(ops)
	case m.PartitionEvent != nil:
		for _, events := range m.splitEvents(ops) {
			lists = append(lists, m.operationsOf(events, ops))
		}
		return lists
	}
	return [][]porcupine.Operation{ops}
}

func (m *userModel) splitEvents(ops []porcupine.Operation) [][]porcupine.Event {
	defer m.blame("PartitionEvent", nil)
	return m.PartitionEvent(eventsOf(ops))
}

// operationsOf pairs some of the events of all by their ids, which the model may have renumbered.
func (m *userModel) operationsOf(events []porcupine.Event, all []porcupine.Operation) (list []porcupine.Operation) {
	open := map[int]porcupine.Operation{}
	var times []int64
	for _, e := range events {
		op, called := open[e.Id]
		if e.Kind == porcupine.CallEvent {
			op = m.origin(e, all)
			op.Input = e.Value
			open[e.Id] = op
			times = append(times, op.Call)
			continue
		}
		m.requireEvents(called, "a return without its call")
		mistaken := e.Metadata == nil && op.Return == math.MaxInt64 && !reflect.DeepEqual(e.Value, op.Output)
		m.requireEvents(!mistaken, "an output for an operation of unknown outcome")
		delete(open, e.Id)
		op.Output = e.Value
		list = append(list, op)
		times = append(times, op.Return)
	}
	m.requireEvents(2*len(list) == len(events), "a call without its return")
	m.requireEvents(slices.IsSorted(times), "events out of order")
	return list
}

// origin finds the operation of a call by its Metadata or, without any, by its id and client.
func (m *userModel) origin(e porcupine.Event, all []porcupine.Operation) porcupine.Operation {
	if 0 <= e.Id && e.Id < len(all) {
		op := all[e.Id]
		if e.Metadata == op.Metadata || e.Metadata == nil && e.ClientId == op.ClientId {
			return op
		}
	}
	i := slices.IndexFunc(all, func(op porcupine.Operation) bool { return op.Metadata == e.Metadata })
	m.requireEvents(i >= 0, "a call that is not in the history")
	return all[i]
}

func (m *userModel) requireEvents(ok bool, problem string) {
	if !ok {
		m.misused("the Porcupine model's PartitionEvent returned %s; keep both events of an operation, in order and with their Metadata", problem)
	}
}

// partOf finds the operations of a partition in the history, by their times and, if those are equal, their names.
func (m *userModel) partOf(list []porcupine.Operation, byCall map[int64][]*history.Op) *modelPart {
	p, seen := &modelPart{model: m}, make(map[*history.Op]bool, len(list))
	twins := make(map[modelCall]int32, len(list))
	p.ops, p.notes = make([]history.Op, 0, len(list)), make([]*callNotes, 0, len(list))
	for _, op := range list {
		same := byCall[op.Call]
		i := slices.IndexFunc(same, func(o *history.Op) bool { return len(same) == 1 || op.Metadata == o.ID })
		if i < 0 || seen[same[i]] {
			m.misused("the Porcupine model's Partition invented or repeated %s; keep the Call and Metadata of each operation, "+
				"and list it at most once in a partition", history.Call(op.Input))
		}
		seen[same[i]] = true
		o := *same[i]
		c := modelCall{model: m, in: op.Input, out: op.Output, unknown: o.Outcome == history.Unknown}
		c.notes = p.notesFor(c, twins)
		o.Input, o.Output = c, modelOutput(c)
		if m.DescribeOperation != nil {
			o.Asked = ""
		}
		p.ops = append(p.ops, o)
	}
	slices.SortStableFunc(p.ops, func(a, b history.Op) int { return cmp.Compare(a.Invoked, b.Invoked) })
	return p
}

// notesFor returns the index of an operation's notes. Equal operations share them, and so stay equal for the search.
func (p *modelPart) notesFor(c modelCall, twins map[modelCall]int32) int32 {
	if canCompare(c.in) && canCompare(c.out) {
		if i, ok := twins[c]; ok {
			return i
		}
		twins[c] = int32(len(p.notes))
	}
	p.notes = append(p.notes, &callNotes{modelCall: c})
	return int32(len(p.notes) - 1)
}

// compareCalls orders operations by invocation, and the pieces of one by their inputs.
func compareCalls(a, b history.Op) int {
	if a.Invoked != b.Invoked {
		return cmp.Compare(a.Invoked, b.Invoked)
	}
	return cmp.Compare(fmt.Sprint(a.ID, a.Input.(modelCall).in), fmt.Sprint(b.ID, b.Input.(modelCall).in))
}
