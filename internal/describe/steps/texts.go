package steps

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"reflect"
	"strings"
	"time"

	"distsim/sim"
)

// maxItems is how many elements of a slice or map are printed.
const maxItems = 16

// A spot is a path in one node. It keeps what it has worked out about the type there, and the latest text.
type spot struct {
	at    path
	index int // in the struct around it

	typ    reflect.Type // of the latest value
	kind   spotKind
	inside []spot

	text string
	sum  checksum // of the value that has this text
}

type spotKind uint8

const (
	skipped spotKind = iota
	printed
	perNode
	indirect // a pointer to a struct, or an interface
	entered  // a struct
)

// plan starts afresh for a type. It enters the same structs as a Schema.
func (s *spot) plan(t reflect.Type) {
	*s = spot{at: s.at, index: s.index, typ: t}
	switch k := t.Kind(); {
	case k == reflect.Func, k == reflect.Chan:
	case k == reflect.Interface, k == reflect.Pointer && t.Elem().Kind() == reflect.Struct:
		s.kind, s.inside = indirect, []spot{{at: s.at}}
	case IsPerNode(t):
		s.kind = perNode
	case k != reflect.Struct, t == reflect.TypeFor[time.Time]():
		s.kind = printed
	case s.at.enters(t):
		s.kind = entered
		for _, f := range Fields(t) {
			s.inside = append(s.inside, spot{at: s.at.field(t, f), index: f.Index[0]})
		}
	}
}

// appendTexts appends the fields of the value that is now at the spot.
func (s *spot) appendTexts(out []sim.Field, v reflect.Value, p *printer) []sim.Field {
	if !v.IsValid() {
		return out
	}
	if v.Type() != s.typ {
		s.plan(v.Type())
	}
	switch {
	case s.kind == skipped:
		return out
	case s.kind == entered:
		return s.appendFields(out, v, p)
	case s.kind == indirect && v.Kind() == reflect.Pointer:
		return s.inside[0].appendTexts(out, v.Elem(), p)
	case s.kind == indirect && (s.typ != reflect.TypeFor[error]() || v.IsNil()):
		return s.inside[0].appendTexts(out, exported(v).Elem(), p)
	}
	p.update(s, v)
	return append(out, sim.Field{Name: cmp.Or(s.at.name, "value"), Text: s.text}) // a node may be no struct
}

func (s *spot) appendFields(out []sim.Field, v reflect.Value, p *printer) []sim.Field {
	if !v.CanAddr() {
		addressable := reflect.New(s.typ).Elem()
		addressable.Set(v)
		v = addressable
	}
	for i := range s.inside {
		field := &s.inside[i]
		out = field.appendTexts(out, v.Field(field.index), p)
	}
	return out
}

// exported makes an unexported field readable, through its address.
func exported(v reflect.Value) reflect.Value {
	if v.CanInterface() {
		return v
	}
	return reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem()
}

// IsPerNode reports whether a type is a sim.PerNode.
func IsPerNode(t reflect.Type) bool {
	return t.PkgPath() == nodeType.PkgPath() && strings.HasPrefix(t.Name(), "PerNode[")
}

// ByNode reads a sim.PerNode, which has servers and clients in turn. Its method Of would add entries.
func ByNode(v reflect.Value) map[sim.NodeID]any {
	values := map[sim.NodeID]any{}
	all := v.FieldByName("all")
	for i := range all.Len() {
		p := all.Index(i)
		if p.IsNil() {
			continue
		}
		var id sim.NodeID
		switch {
		case i%2 == 1:
			id = sim.Client(i / 2)
		case i > 0:
			id = sim.Server(i / 2)
		}
		values[id] = reflect.NewAt(p.Type().Elem(), p.UnsafePointer()).Elem().Interface()
	}
	return values
}

// text is briefText with a hash of a long slice or large map, which shows its other changes.
func text(v reflect.Value) string {
	if k := v.Kind(); (k == reflect.Map || k == reflect.Slice) && v.Len() > maxItems {
		return fmt.Sprintf("%s (hash %08x)", briefText(v), digest(v))
	}
	return briefText(v)
}

// briefText prints a value; of a long slice only the end, and of a large map only the size.
func briefText(v reflect.Value) string {
	switch k := v.Kind(); {
	case k == reflect.Map && v.Len() > maxItems:
		return fmt.Sprintf("%d entries", v.Len())
	case k == reflect.Slice && v.Len() > maxItems:
		end := v.Slice(v.Len()-maxItems, v.Len())
		return fmt.Sprintf("%d elements, ending with %s", v.Len(), sim.Summary(end.Interface()))
	}
	return sim.Summary(v.Interface())
}

// digest hashes a slice or map. It is a sum, so the order of iteration does not matter.
func digest(v reflect.Value) (sum uint32) {
	if data, ok := v.Interface().([]byte); ok {
		return uint32(hash(string(data)))
	}
	for key, value := range v.Seq2() {
		entry := sha256.Sum256([]byte(sim.Summary(key.Interface()) + ":" + sim.Summary(value.Interface())))
		sum += binary.BigEndian.Uint32(entry[:])
	}
	return sum
}

// displayBudget is how many values a run that is drawn may compare, plus how many bytes it may print, weighted by
// their cost: about half a second's work.
const (
	displayBudget = 24 << 20
	byteCost      = 2
)

const notRead = "(no longer read, because the fields of this run are too large)"

// A printer prints the values that have changed.
type printer struct {
	// A limited printer uses briefText until its budget is spent. After that it prints only numbers and booleans.
	// Otherwise a nested value that keeps growing would take quadratic time.
	limited bool
	budget  int
}

// update gives a spot the text of its value.
func (p *printer) update(s *spot, v reflect.Value) {
	isScalar := v.Kind() <= reflect.Complex128
	if p.limited && p.budget <= 0 && !isScalar {
		s.text = notRead
		return
	}
	sum, visited := checksumOf(v, p.limited)
	if !isScalar {
		p.budget -= visited
	}
	if sum != unknown && sum == s.sum {
		return
	}
	v = exported(v)
	if s.kind == perNode {
		v = reflect.ValueOf(ByNode(v))
	}
	s.text, s.sum = p.text(v), sum
	p.budget -= byteCost * len(s.text)
}

func (p *printer) text(v reflect.Value) string {
	if p.limited {
		return briefText(v)
	}
	return text(v)
}
