package export

import (
	"fmt"
	"reflect"
	"strings"

	"distsim/checker/spec"
	"distsim/sim/history"
)

// register is an operation on a register, whatever it holds: spec.RegisterOp has a type for each.
type register struct {
	access        spec.Access
	value, expect edn
	heard         edn
	did           bool
}

// registerOf takes an operation on a register apart.
func registerOf(o *history.Op) (r register, ok bool) {
	in := reflect.ValueOf(o.Input)
	if !in.IsValid() || in.Type().PkgPath() != reflect.TypeFor[spec.RegisterOp[int]]().PkgPath() || !strings.HasPrefix(in.Type().Name(), "RegisterOp[") {
		return register{}, false
	}
	r = register{access: in.FieldByName("Access").Interface().(spec.Access), value: holds(in.FieldByName("Value")), expect: holds(in.FieldByName("Expect"))}
	if out := reflect.ValueOf(o.Output); o.Outcome == history.OK && out.Kind() == reflect.Struct && out.NumField() == 2 {
		r.heard, r.did = holds(out.Field(0)), out.Field(1).Kind() == reflect.Bool && out.Field(1).Bool()
	}
	return r, true
}

// holds is a value of a register: a number, or a text.
func holds(v reflect.Value) edn {
	if v.CanInt() {
		return v.Int()
	}
	return fmt.Sprint(v.Interface())
}

func ofRegister(o *history.Op, answered bool) (keyword, edn) {
	switch r, _ := registerOf(o); r.access {
	case spec.Read:
		if !answered {
			return "read", nil
		}
		return "read", r.heard
	case spec.Write:
		return "write", r.value
	default:
		return "cas", vector{r.expect, r.value}
	}
}

// ofMutex has acquire and release.
func ofMutex(o *history.Op, _ bool) (keyword, edn) {
	return word(strings.TrimSuffix(o.Call(), "()")), nil
}
