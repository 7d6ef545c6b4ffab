package remote

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"distsim/internal/run"
	"distsim/internal/self"
	"distsim/sim/history"
)

// values runs the plan of a result again, and sets its Operations. Inputs and outputs that have the type of
// one of the samples are then values, and all others texts. Only exported fields are sent.
// The operations of a spec.Register hold an int64, uint64 or string.
func (h *Host) values(of *run.Result, samples ...any) error {
	q, err := requestOf(of.Plan, run.Options{})
	if err != nil {
		return err
	}
	types := typesOf(samples...)
	q.Types = slices.Sorted(maps.Keys(types))
	q.Values = true
	r, err := h.ask(q)
	switch {
	case err != nil:
		return err
	case r.Problem != nil:
		return r.Problem.error()
	case r.Values == nil:
		return errors.New("the test's version of distsim cannot export its history; upgrade it in go.mod")
	case r.Hash != of.Hash:
		return errors.New("the test is not deterministic: a second run of the plan, for its history, has another trace")
	}
	of.Operations, err = types.unpack(r.Values.Operations)
	return err
}

// values are the history of a run.
type values struct{ Operations []typedOp }

type typedOp struct {
	Texts         history.Op
	Input, Output value
}

// value is an input or an output; the zero value if it travels only as text. JSON loses invalid UTF-8, and gob loses
// empty slices, so gob is used where JSON would change the value.
type value struct {
	Type      string
	JSON, Gob []byte
}

func nameOf(t reflect.Type) string {
	if t.Name() == "" { // such as []string
		return t.String()
	}
	return t.PkgPath() + "." + t.Name()
}

// valuesOf answers a request for Values.
func (r *request) valuesOf(result *run.Result, err error) *reply {
	if err != nil {
		return replyOf(nil, err)
	}
	out := &reply{Values: &values{Operations: r.pack(result.Operations)}}
	out.Hash = result.Hash
	return out
}

func (r *request) pack(h []history.Op) (packed []typedOp) {
	for i, op := range texts(h) {
		packed = append(packed, typedOp{op, r.valueOf(h[i].Input), r.valueOf(h[i].Output)})
	}
	return packed
}

func (r *request) valueOf(x any) value {
	if x == nil {
		return value{}
	}
	name := nameOf(reflect.TypeOf(x))
	if generic, _, _ := strings.Cut(name, "["); strings.HasPrefix(generic, self.Prefix+"checker/spec.Register") {
		plain := plainRegister(reflect.ValueOf(x))
		x, name = plain.Interface(), fmt.Sprintf("%s[%v]", generic, plain.FieldByName("Value").Type())
	}
	if !slices.Contains(r.Types, name) {
		return value{}
	}
	v := value{Type: name}
	v.JSON, _ = json.Marshal(x) // decode notices an error
	if again, err := v.decode(reflect.TypeOf(x)); err != nil || !reflect.DeepEqual(x, again) {
		var data bytes.Buffer
		_ = gob.NewEncoder(&data).Encode(x) // likewise, in the other process
		v.JSON, v.Gob = nil, data.Bytes()
	}
	return v
}

// plainRegister copies an operation or a result of a register, whose type of values only the test knows.
func plainRegister(x reflect.Value) reflect.Value {
	var fields []reflect.StructField
	var contents []reflect.Value
	for field, v := range x.Fields() {
		switch {
		case field.Name != "Value" && field.Name != "Expect":
		case v.CanInt():
			v = reflect.ValueOf(v.Int())
		case v.CanUint():
			v = reflect.ValueOf(v.Uint())
		default:
			v = reflect.ValueOf(fmt.Sprint(v.Interface()))
		}
		fields = append(fields, reflect.StructField{Name: field.Name, Type: v.Type()})
		contents = append(contents, v)
	}
	out := reflect.New(reflect.StructOf(fields)).Elem()
	for i, v := range contents {
		out.Field(i).Set(v)
	}
	return out
}

func (v value) decode(t reflect.Type) (x any, err error) {
	into := reflect.New(t)
	if v.JSON != nil {
		err = json.Unmarshal(v.JSON, into.Interface())
	} else {
		err = gob.NewDecoder(bytes.NewReader(v.Gob)).DecodeValue(into)
	}
	return into.Elem().Interface(), err
}

// typeTable has types by their full names.
type typeTable map[string]reflect.Type

func typesOf(samples ...any) typeTable {
	types := typeTable{}
	for _, sample := range samples {
		t := reflect.TypeOf(sample)
		types[nameOf(t)] = t
	}
	return types
}

func (types typeTable) unpack(packed []typedOp) (h []history.Op, err error) {
	for _, p := range packed {
		op := p.Texts
		if t := types[p.Input.Type]; t != nil {
			op.Input, err = p.Input.decode(t)
		}
		if t := types[p.Output.Type]; t != nil && err == nil {
			op.Output, err = p.Output.decode(t)
		}
		if err != nil {
			return nil, fmt.Errorf("the test's operation %v cannot be read: %w", op.ID, err)
		}
		h = append(h, op)
	}
	return h, nil
}
