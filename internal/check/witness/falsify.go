package witness

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"distsim/sim/history"
)

// A cut selects operations by their index.
type cut func(i int) bool

// An original is a history that has passed.
type original struct {
	ops   []history.Op
	calls []string // the request of each in words
	ok    []int    // the indexes of those that succeeded
}

// originalOf leaves out the calls, which are costly.
func originalOf(h []history.Op) *original {
	o := &original{ops: h}
	for i := range h {
		if h[i].Outcome == history.OK {
			o.ok = append(o.ok, i)
		}
	}
	return o
}

func (o *original) spellCalls() {
	o.calls = make([]string, len(o.ops))
	for _, i := range o.ok {
		o.calls[i] = o.ops[i].Call()
	}
}

// before is the cut of the operations that began before a record of the trace.
func (o *original) before(record uint64) cut {
	return func(i int) bool { return o.ops[i].Invoked < record }
}

// divides reports whether there are successful operations both inside and outside a cut.
func (o *original) divides(in cut) bool {
	return slices.ContainsFunc(o.ok, in) && slices.ContainsFunc(o.ok, func(i int) bool { return !in(i) })
}

// failed claims that the operations of a cut have failed. They keep their outputs, for a checker that expects no failure.
func (o *original) failed(in cut) []history.Op {
	h := slices.Clone(o.ops)
	for _, i := range o.ok {
		if in(i) {
			h[i].Outcome = history.Failed
		}
	}
	return h
}

// without leaves out the operations of a cut.
func (o *original) without(in cut) (h []history.Op) {
	for i := range o.ops {
		if !in(i) {
			h = append(h, o.ops[i])
		}
	}
	return h
}

// answers has the first answer to each request of a cut.
func (o *original) answers(in cut) map[string]any {
	answers := map[string]any{}
	for _, i := range slices.Backward(o.ok) {
		if in(i) {
			answers[o.calls[i]] = o.ops[i].Output
		}
	}
	return answers
}

// granted is like repeated for the operations that have failed.
func (o *original) granted(in cut) (h []history.Op) {
	answers := o.answers(in)
	for i, op := range o.ops {
		if op.Outcome != history.Failed || in(i) {
			continue
		}
		if answer, known := answers[op.Call()]; known {
			if h == nil {
				h = slices.Clone(o.ops)
			}
			h[i].Outcome, h[i].Output = history.OK, answer
		}
	}
	return h
}

// repeated gives the operations outside a cut the answers of equal requests in it. It returns nil if that changes nothing.
func (o *original) repeated(in cut) []history.Op {
	answers := o.answers(in)
	var h []history.Op
	for _, i := range o.ok {
		answer, known := answers[o.calls[i]]
		if !known || in(i) || reflect.DeepEqual(answer, o.ops[i].Output) {
			continue
		}
		if h == nil {
			h = slices.Clone(o.ops)
		}
		h[i].Output = answer
	}
	return h
}

// exchanged gives each operation the answer of the one of its kind before it, for checkers that compare an answer
// with its own request. It leaves kinds with fewer than three different answers alone, since a rejection would only
// show that the checker tells a read from a write. It returns nil if no kind is left.
func (o *original) exchanged() (h []history.Op) {
	type kind struct {
		request string
		answer  reflect.Type
	}
	groups := map[kind][]int{}
	for _, i := range o.ok {
		k := kind{kindOf(o.calls[i]), reflect.TypeOf(o.ops[i].Output)}
		groups[k] = append(groups[k], i)
	}
	for _, group := range groups {
		answers := map[string]bool{}
		for _, i := range group {
			answers[fmt.Sprint(o.ops[i].Output)] = true
		}
		if len(answers) < 3 {
			continue
		}
		if h == nil {
			h = slices.Clone(o.ops)
		}
		for n, i := range group[1:] {
			h[i].Output = o.ops[group[n]].Output
		}
	}
	return h
}

// varies reports whether the request of an operation has got another answer too.
func (o *original) varies(op int) bool {
	return slices.ContainsFunc(o.ok, func(i int) bool {
		return o.calls[i] == o.calls[op] && !reflect.DeepEqual(o.ops[i].Output, o.ops[op].Output)
	})
}

// followsAnother reports whether a different request has succeeded that began before an operation.
func (o *original) followsAnother(op int) bool {
	return slices.ContainsFunc(o.ok, func(i int) bool { return i < op && o.calls[i] != o.calls[op] })
}

// scaled changes the speed of time, for checkers of leases and deadlines.
func (o *original) scaled(times, by time.Duration) []history.Op {
	h := append([]history.Op{}, o.ops...) // an empty one still shows whether the checker reads it
	for i := range h {
		h[i].InvokedAt = h[i].InvokedAt * times / by
		h[i].ReturnedAt = h[i].ReturnedAt * times / by
	}
	return h
}

// racers lists the cuts of the clients that have a successful operation at the same time as another client. If only
// one client has any, its processes stand for clients. An audit reads the data of all clients, so its answers depend on
// those that never meet. With one, the two operations must also be about the same data.
func (o *original) racers() (all []cut) {
	audited := slices.ContainsFunc(o.ok, func(i int) bool { return o.ops[i].Audit })
	work := slices.DeleteFunc(slices.Clone(o.ok), func(i int) bool { return o.ops[i].Audit || o.ops[i].Setup })
	actor := func(i int) int { return o.ops[i].ID.Client }
	if !slices.ContainsFunc(work, func(i int) bool { return actor(i) != actor(work[0]) }) {
		actor = func(i int) int { return o.ops[i].Process }
	}
	var actors, open []int
	for _, i := range work {
		open = slices.DeleteFunc(open, func(k int) bool { return o.ops[k].Returned < o.ops[i].Invoked })
		for _, k := range open {
			if actor(k) != actor(i) && (!audited || mayShare(o.ops[k].Input, o.ops[i].Input)) {
				actors = append(actors, actor(k), actor(i))
			}
		}
		open = append(open, i)
	}
	slices.Sort(actors)
	for _, a := range slices.Compact(actors) {
		all = append(all, func(i int) bool { return actor(i) == a && !o.ops[i].Audit && !o.ops[i].Setup })
	}
	return all
}

// spread picks at most n elements at even distances. The last is among them.
func spread[T any](all []T, n int) []T {
	if len(all) <= n {
		return all
	}
	picked := make([]T, n)
	for i := range picked {
		picked[i] = all[(len(all)-1)*i/(n-1)]
	}
	return picked
}
