package steps

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"reflect"
	"strings"
	"time"

	"distsim/sim"
)

// maxItems is how many elements of a slice or map are printed. They are printed after every step.
const maxItems = 16

// printer is text or briefText.
type printer func(reflect.Value) string

// texts lists the fields at a path of a node. It enters the same structs as a Schema.
func texts(v reflect.Value, at path, text printer) []sim.Field {
	switch k := v.Kind(); {
	case k == reflect.Invalid, k == reflect.Func, k == reflect.Chan:
		return nil
	case k == reflect.Interface && !v.IsNil() && v.Type() == reflect.TypeFor[error]():
	case k == reflect.Interface, k == reflect.Pointer && v.Type().Elem().Kind() == reflect.Struct:
		return texts(v.Elem(), at, text)
	case IsPerNode(v.Type()):
		v = reflect.ValueOf(ByNode(v))
	case k == reflect.Struct && v.Type() != reflect.TypeFor[time.Time]():
		return structTexts(v, at, text)
	}
	if at.name == "" { // the node is no struct
		at.name = "value"
	}
	return []sim.Field{{Name: at.name, Text: text(v)}}
}

func structTexts(v reflect.Value, at path, text printer) (out []sim.Field) {
	t := v.Type()
	if !at.enters(t) {
		return nil
	}
	if !v.CanAddr() {
		v = reflect.Append(reflect.Zero(reflect.SliceOf(t)), v).Index(0) // a copy that has an address
	}
	for _, f := range Fields(t) {
		exported := reflect.NewAt(f.Type, v.Field(f.Index[0]).Addr().UnsafePointer()).Elem()
		out = append(out, texts(exported, at.field(t, f), text)...)
	}
	return out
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

// displayBudget is how many bytes of fields a run that is drawn may print: about a second's work.
const displayBudget = 16 << 20

// limited is briefText until it has printed so many bytes. After that it prints only numbers and booleans.
// Otherwise a nested value that keeps growing would take quadratic time.
func limited(budget int) printer {
	return func(v reflect.Value) string {
		if budget <= 0 && v.Kind() > reflect.Complex128 {
			return "(no longer read, because the fields of this run are too large)"
		}
		s := briefText(v)
		budget -= len(s)
		return s
	}
}
