package note

import (
	"encoding"
	"encoding/gob"
	"fmt"
	"reflect"
)

// check refuses a value of which gob would silently drop a part: the checker would see another operation.
func check(v any) error {
	if v == nil {
		return nil
	}
	if name := dropped(reflect.TypeOf(v), map[reflect.Type]bool{}); name != "" {
		return fmt.Errorf("guest.Do cannot pass %T to the checker: its field %s is not exported, or is a function or channel", v, name)
	}
	return nil
}

// dropped names the first such field.
func dropped(t reflect.Type, seen map[reflect.Type]bool) string {
	p := reflect.PointerTo(t)
	if seen[t] || p.Implements(reflect.TypeFor[gob.GobEncoder]()) || p.Implements(reflect.TypeFor[encoding.BinaryMarshaler]()) {
		return ""
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return dropped(t.Elem(), seen)
	case reflect.Struct:
		for f := range t.Fields() {
			if !f.IsExported() || f.Type.Kind() == reflect.Func || f.Type.Kind() == reflect.Chan {
				return f.Name
			}
			if name := dropped(f.Type, seen); name != "" {
				return f.Name + "." + name
			}
		}
	}
	return ""
}
