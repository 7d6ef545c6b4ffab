package planfile

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"distsim/sim/history/ops"
)

// operation reads the one key that says what a client asks, and its fields.
func (f *fields) operation() ops.Operation {
	if f.d.keepsAll() {
		return f.verbatim()
	}
	var out ops.Operation
	seen := ""
	for _, proto := range f.d.known {
		verb := proto.Verb()
		if f.at.find(verb) == nil || slices.Contains(f.taken, verb) {
			continue
		}
		n := f.take(verb)
		switch {
		case n == nil:
		case seen != "":
			f.d.fail(n, "this entry already has an operation (%s)", seen)
		default:
			out = f.d.operationOf(verb, n)
		}
		seen = verb
	}
	if seen == "" && !f.none {
		f.noOperation()
	}
	return out
}

// noOperation says what the first key that is none of an operation's should have been.
func (f *fields) noOperation() {
	known := f.d.own
	if len(known) == 0 {
		known = f.d.known
	}
	verbs := slices.Compact(slices.Sorted(slices.Values(known.Verbs())))
	for _, p := range f.at.pairs {
		if key := p.key.text; !sameKey(key, "op") && !sameKey(key, "at") && !sameKey(key, "via") {
			f.taken = append(f.taken, key)
			f.d.fail(p.key, "there is no operation called %s; %s", show(key), suggestion(key, verbs))
			return
		}
	}
	f.d.fail(f.at, "this entry has no operation; write one of %s", strings.Join(verbs, ", "))
}

// operationOf reads an operation by the scenario's own protocol, or else by the first that has
// its verb and its fields: both stores and logs append.
func (d *decoder) operationOf(verb string, n *node) ops.Operation {
	known := d.known
	if slices.Contains(d.own.Verbs(), verb) {
		known = d.own
	}
	var out ops.Operation
	var errs Errors
	for _, proto := range known {
		if proto.Verb() != verb {
			continue
		}
		try := &decoder{file: d.file}
		op := try.fill(proto, n)
		if len(try.errs) == 0 {
			d.refuseEmpty(op, n)
			return op
		}
		if out == nil {
			out, errs = op, try.errs
		}
	}
	d.errs = append(d.errs, errs...)
	return out
}

// fill reads the fields of an operation.
func (d *decoder) fill(proto ops.Operation, n *node) ops.Operation {
	verb := proto.Verb()
	v := &operand{filler: filler{fields: &fields{d: d, at: n, what: verb}}}
	op := proto.Fields(v)
	switch {
	case v.whole:
	case n.shape != mapping:
		d.fail(n, "%s is %v; write %s: %s", verb, n.shape, verb, v.example())
	default:
		v.done()
	}
	if len(d.errs) > 0 {
		return op
	}
	if err := op.Check(); err != nil {
		var field *ops.FieldError
		if errors.As(err, &field) {
			n = n.reach(field.Field)
		}
		d.fail(n, "%v", err)
	} else if op.Verb() != verb {
		d.fail(n, "this is not a valid %s; write %s", verb, new(writer).operation(op))
	}
	return op
}

// refuseEmpty rejects an empty field that the operation would take for an omitted one, and fill in.
func (d *decoder) refuseEmpty(op ops.Operation, n *node) {
	var field string
	switch op.(type) {
	case ops.Op, ops.CRDT:
		field = "value"
	case ops.LogAppend:
		field = "record"
	case ops.EventOp:
		field = "data"
	default:
		return
	}
	if isEmpty(n.find(field)) {
		d.fail(n.find(field), "%s cannot be empty; write a string, or omit %[1]s to write the operation's id", field)
	}
	if kv, ok := op.(ops.Op); ok && n.find("value") == nil && kv.Kind == ops.CAS && isEmpty(n.find("expect")) {
		d.fail(n.find("expect"), "an empty expect needs a value; with neither, a cas expects the value that its client last saw")
	}
}

// isEmpty reports whether a field is there, and is "", [] or a list with "" in it.
func isEmpty(n *node) bool {
	return n != nil && (n.shape == scalar && n.text == "" || n.shape == list && (len(n.items) == 0 || slices.ContainsFunc(n.items, isEmpty)))
}

// operand is the visitor that fills an operation's fields in.
type operand struct {
	filler
	whole bool // the operation is one list or mapping, without named fields
}

// example is the mapping that somebody who wrote a single value may mean.
func (v *operand) example() string {
	switch {
	case len(v.asked) == 0:
		return "{}"
	case v.at.shape == scalar:
		return fmt.Sprintf("{%s: %s}", v.asked[0], quote(v.at.text))
	default:
		return fmt.Sprintf("{%s: …}", v.asked[0])
	}
}

// value is a field, or without a name the operation itself.
func (v *operand) value(name string) *node {
	if name != "" {
		return v.take(name)
	}
	v.whole = true
	return v.at
}

// Names reads a list of names; one may stand without brackets.
func (v *operand) Names(name string, names *[]string) {
	n := v.value(name)
	switch {
	case n == nil:
		return
	case n.shape == mapping:
		v.d.fail(n, "%s is a mapping; want a list of names such as [a1, a2]", v.of(name))
		return
	}
	items := n.items
	if n.shape == scalar {
		items = []*node{n}
	}
	*names = []string{}
	for _, x := range items {
		text, _ := v.d.text(x, "a name")
		*names = append(*names, text)
	}
}

// Amounts reads whole numbers by name.
func (v *operand) Amounts(name string, legs *[]ops.Leg) {
	n := v.value(name)
	switch {
	case n == nil:
		return
	case n.shape != mapping:
		v.d.fail(n, "%s is %v; want amounts by name such as {a1: -30, a4: 30}", v.of(name), n.shape)
		return
	}
	*legs = []ops.Leg{}
	for _, p := range n.pairs {
		*legs = append(*legs, ops.Leg{Account: p.key.text, Amount: v.d.integer(p.value, p.key.text)})
	}
}

// of is the field, or the operation itself, in messages.
func (v *operand) of(name string) string {
	if name == "" {
		return v.what
	}
	return name
}
