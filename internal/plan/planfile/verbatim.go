package planfile

import "distsim/sim/history/ops"

// Verbatim is the vocabulary of a scenario that runs in another program, for DecodeFor: its
// operations are kept as the plan spells them, for that program to read.
func Verbatim(string) ops.Vocabulary { return ops.Vocabulary{verbatim{}} }

// verbatim is an operation whose type this program does not know.
type verbatim struct {
	verb   string
	fields []ops.Field
}

func (o verbatim) Verb() string { return o.verb }

func (o verbatim) Fields(v ops.Fields) ops.Operation {
	for _, f := range o.fields {
		switch x := f.Value.(type) {
		case string:
			v.Name(f.Name, &x)
		case []string:
			v.Names(f.Name, &x)
		case []ops.Leg:
			v.Amounts(f.Name, &x)
		}
	}
	return o
}

func (verbatim) Check() error { return nil }

// String prints the operation as a plan spells it.
func (o verbatim) String() string { return new(writer).operation(o) }

// keepsAll reports whether operations are to be kept as they are spelled.
func (d *decoder) keepsAll() bool {
	if len(d.own) != 1 {
		return false
	}
	_, all := d.own[0].(verbatim)
	return all
}

// verbatim takes the first key that is not op, at or via for the operation.
func (f *fields) verbatim() ops.Operation {
	for _, p := range f.at.pairs {
		verb := p.key.text
		if sameKey(verb, "op") || sameKey(verb, "at") || sameKey(verb, "via") && len(f.at.pairs) > 3 {
			continue
		}
		n := f.take(verb)
		switch {
		case n == nil:
			return nil
		case n.shape != mapping:
			return verbatim{verb, []ops.Field{{Value: f.d.spelled(n, verb)}}}
		}
		op := verbatim{verb: verb}
		for _, field := range n.pairs {
			op.fields = append(op.fields, ops.Field{Name: field.key.text, Value: f.d.spelled(field.value, field.key.text)})
		}
		return op
	}
	f.d.fail(f.at, "this entry has no operation")
	return nil
}

// spelled is a field as far as its text tells: a number is its digits.
func (d *decoder) spelled(n *node, what string) any {
	v := operand{filler: filler{fields: &fields{d: d, at: n, what: what}}}
	switch n.shape {
	case list:
		var names []string
		v.Names("", &names)
		return names
	case mapping:
		var legs []ops.Leg
		v.Amounts("", &legs)
		return legs
	case scalar:
		return n.text
	default:
		d.fail(n, "%s has no value; write one or remove it", what)
		return ""
	}
}
