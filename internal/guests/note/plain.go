package note

import (
	"reflect"

	"distsim/sim/history/ops"
)

// Output is the output of an operation as it is sent. If gob cannot pass it, and the operation's checker does not
// care about its exact type, that is a substitute: an int64 for a library's type of ids, for example.
func Output(input, output any) any {
	switch input.(type) {
	case ops.Submit:
		if !passes(output) {
			return "ok"
		}
	case ops.NextID, ops.Effects, ops.Atomic, ops.Decisions, ops.FencedWrite, ops.AcceptedTokens:
		if issued, ok := output.(ops.Issued); ok {
			return ops.Issued{IDs: plain(issued.IDs), By: issued.By}
		}
		return plain(output)
	}
	return output
}

// passes reports whether gob can pass a value. It tries on a stream of its own, as an error spoils the stream.
func passes(v any) bool {
	t := reflect.TypeOf(v)
	if t != nil && t.Kind() == reflect.Slice && t.Name() == "" {
		t = t.Elem()
	}
	if t == nil || t.PkgPath() == "" && t.Name() != "" && t.Kind() != reflect.Interface { // predeclared
		return true
	}
	_, err := new(Encoder).Encode(&Note{Value: v})
	return err == nil
}

func plain(v any) any {
	if passes(v) {
		return v
	}
	if to := basic(reflect.TypeOf(v)); to != nil {
		return convert(reflect.ValueOf(v), to).Interface()
	}
	return v
}

// basic is the type without names that holds the values of another, or nil.
func basic(t reflect.Type) reflect.Type {
	switch zero := reflect.Zero(t); {
	case zero.CanInt():
		return reflect.TypeFor[int64]()
	case zero.CanUint():
		return reflect.TypeFor[uint64]()
	case t.Kind() == reflect.Bool:
		return reflect.TypeFor[bool]()
	case t.Kind() == reflect.String:
		return reflect.TypeFor[string]()
	case t.Kind() == reflect.Map && t.Key().Kind() == reflect.String && t.Elem().Kind() == reflect.String:
		return reflect.TypeFor[map[string]string]()
	case t.Kind() != reflect.Slice && t.Kind() != reflect.Array || t.Elem() == t:
		return nil
	case t.Elem().Kind() == reflect.Uint8:
		return reflect.TypeFor[[]byte]()
	}
	if elem := basic(t.Elem()); elem != nil {
		return reflect.SliceOf(elem)
	}
	return nil
}

func convert(v reflect.Value, to reflect.Type) reflect.Value {
	switch to.Kind() {
	case reflect.Slice:
		out := reflect.MakeSlice(to, v.Len(), v.Len())
		for i := range v.Len() {
			out.Index(i).Set(convert(v.Index(i), to.Elem()))
		}
		return out
	case reflect.Map:
		out := make(map[string]string, v.Len())
		for key, value := range v.Seq2() {
			out[key.String()] = value.String()
		}
		return reflect.ValueOf(out)
	}
	return v.Convert(to)
}
