package steps

import (
	"fmt"
	"reflect"
	"time"

	"distsim/sim"
)

// maxItems is how many elements of a slice or map are printed. They are printed after every step.
const maxItems = 16

// texts lists the fields at a path of a node. It enters the same structs as a Schema.
func texts(v reflect.Value, at path) []sim.Field {
	switch k := v.Kind(); {
	case k == reflect.Invalid, k == reflect.Func, k == reflect.Chan:
		return nil
	case k == reflect.Interface && !v.IsNil() && v.Type() == reflect.TypeFor[error]():
	case k == reflect.Interface, k == reflect.Pointer && v.Type().Elem().Kind() == reflect.Struct:
		return texts(v.Elem(), at)
	case k == reflect.Struct && v.Type() != reflect.TypeFor[time.Time]():
		return structTexts(v, at)
	}
	if at.name == "" { // the node is no struct
		at.name = "value"
	}
	return []sim.Field{{Name: at.name, Text: text(v)}}
}

func structTexts(v reflect.Value, at path) (out []sim.Field) {
	t := v.Type()
	if !at.enters(t) {
		return nil
	}
	if !v.CanAddr() {
		v = reflect.Append(reflect.Zero(reflect.SliceOf(t)), v).Index(0) // a copy that has an address
	}
	for i := range t.NumField() {
		f := v.Field(i)
		exported := reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Elem()
		out = append(out, texts(exported, at.field(t, i))...)
	}
	return out
}

// text prints a value; of a long slice only the end, and of a large map only the size.
func text(v reflect.Value) string {
	switch k := v.Kind(); {
	case k == reflect.Map && v.Len() > maxItems:
		return fmt.Sprintf("%d entries", v.Len())
	case k == reflect.Slice && v.Len() > maxItems:
		end := v.Slice(v.Len()-maxItems, v.Len())
		return fmt.Sprintf("%d elements, ending with %s", v.Len(), sim.Summary(end.Interface()))
	}
	return sim.Summary(v.Interface())
}
