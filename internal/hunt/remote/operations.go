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

	"distsim/checker/spec"
	"distsim/internal/check/visualize"
	"distsim/internal/run"
	"distsim/internal/self"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// value takes the place of an operation's input or output on the wire. It always has the text that people read,
// because simctl does not know the types of a test. If simctl has asked for the type, it also has the contents.
type value struct {
	Text string
	Type string // "": there is only the text

	// JSON loses invalid UTF-8, and gob loses empty slices, so gob is used where JSON would change the value.
	JSON, Gob []byte
}

// text is what simctl gets of a value without contents.
type text string

// findingTypes are those whose fields reports and shrinking read in the operations that findings name.
// With them, simctl describes a failure as go test does.
func findingTypes() typeTable {
	return typesOf(
		ops.Kafka{}, ops.KafkaResult{}, ops.Lock{}, ops.LockResult{}, ops.Txn{}, ops.TxnResult{},
		ops.Effects{}, []string{}, ops.Decisions{}, map[string]ops.Decision{}, map[string]string{},
		spec.RegisterOp[int64]{}, spec.RegisterOp[uint64]{}, spec.RegisterOp[string]{}, visualize.Described(""),
	)
}

// outlineTypes are those whose fields an outline reads even if no finding names the operation.
func outlineTypes() typeTable {
	return typesOf(ops.Lock{}, ops.LockResult{}, ops.Txn{}, ops.TxnResult{})
}

// FetchValues runs the plan of a result again, and sets its Operations. Inputs and outputs that have the type of
// one of the samples are then values, and all others texts. Only exported fields are sent.
// The operations of a spec.Register hold an int64, uint64 or string.
func (h *Host) FetchValues(of *run.Result, samples ...any) error {
	q, err := requestOf(of.Plan, run.Options{})
	if err != nil {
		return err
	}
	types := typesOf(samples...)
	q.Types = types.names()
	r, err := h.ask(q)
	switch {
	case err != nil:
		return err
	case r.Problem != nil:
		return r.Problem.error()
	case r.Hash != of.Hash:
		return errors.New("the test is not deterministic: a second run of the plan, for its history, has another trace")
	}
	of.Operations = r.Operations
	return types.unpack(of.Operations)
}

// pack copies operations for the wire. Values of the named types get their contents.
func pack(h []history.Op, types []string) (packed []history.Op) {
	for _, op := range h {
		op.Input, op.Output = valueOf(op.Input, op.Call(), types), valueOf(op.Output, fmt.Sprint(op.Output), types)
		op.Life = nil // only checkers read it
		packed = append(packed, op)
	}
	return packed
}

// packFinding copies a finding for the wire.
func packFinding(f *run.Finding) *run.Finding {
	if f == nil {
		return nil
	}
	out := *f
	out.Ops = pack(f.Ops, findingTypes().names())
	return &out
}

// valueOf returns a value, or nil for nil.
func valueOf(x any, text string, types []string) any {
	if x == nil {
		return nil
	}
	name := nameOf(reflect.TypeOf(x))
	if generic, _, _ := strings.Cut(name, "["); types != nil && strings.HasPrefix(generic, self.Prefix+"checker/spec.Register") {
		plain := plainRegister(reflect.ValueOf(x))
		x, name = plain.Interface(), fmt.Sprintf("%s[%v]", generic, plain.FieldByName("Value").Type())
	}
	if !slices.Contains(types, name) {
		return value{Text: text}
	}
	v := value{Text: text, Type: name}
	v.JSON, _ = json.Marshal(x) // decode notices an error
	if again, err := v.decode(reflect.TypeOf(x)); err != nil || !reflect.DeepEqual(x, again) {
		var data bytes.Buffer
		if gob.NewEncoder(&data).Encode(x) != nil {
			return value{Text: text}
		}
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

func (types typeTable) names() []string { return slices.Sorted(maps.Keys(types)) }

func nameOf(t reflect.Type) string {
	if t.Name() == "" { // such as []string
		return t.String()
	}
	return t.PkgPath() + "." + t.Name()
}

// unpack replaces the values of operations by their contents, or else by their texts.
func (types typeTable) unpack(h []history.Op) error {
	for i := range h {
		op := &h[i]
		asked, _ := op.Input.(value)
		if err := errors.Join(types.open(&op.Input), types.open(&op.Output)); err != nil {
			return fmt.Errorf("the test's operation %v cannot be read: %w", op.ID, err)
		}
		if asked.Type != "" && op.Call() != asked.Text { // the plain value of a register may print differently from the test's own type
			op.Asked = asked.Text
		}
	}
	return nil
}

// unpackFindings unpacks the operations that findings name.
func unpackFindings(facts *run.Facts) (err error) {
	for i := range facts.Findings {
		err = errors.Join(err, findingTypes().unpack(facts.Findings[i].Ops))
	}
	for _, p := range facts.Properties {
		if p.Finding != nil {
			err = errors.Join(err, findingTypes().unpack(p.Finding.Ops))
		}
	}
	return err
}

func (types typeTable) open(x *any) (err error) {
	switch v, ok := (*x).(value); {
	case !ok:
	case types[v.Type] == nil:
		*x = text(v.Text)
	default:
		*x, err = v.decode(types[v.Type])
	}
	return err
}
