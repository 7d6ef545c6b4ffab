package recorded

import (
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// KV is a map of values by key. An absent key, nil and an empty string are the same there, as some
// services answer "" for an absent key.
var KV = &Model{
	Name:      "kv",
	Shows:     `get, put "a", append "a", delete, cas ["a" "b"], each with a key`,
	fs:        []string{"get", "put", "append", "delete", "cas", "read", "write"},
	prepare:   prepareKV,
	translate: translateKV,
	judge:     judgeKV,
	values:    singleValues(""),
}

// cells say how typed keys and values become the strings of an ops.Op.
type cells struct {
	typedKeys bool // two keys have the same text, such as 1 and "1"
	strings   bool // some values are strings, so the others need a mark
	others    bool // some are not
}

// mark is not UTF-8, so no string of a file begins with it.
const mark = "\xff"

func (m cells) key(v Value) string {
	if m.typedKeys {
		return string(v)
	}
	return v.text()
}

func (m cells) encode(v Value) string {
	switch {
	case v.isNil():
		return ""
	case v.kind() == kindString:
		return v.text()
	case m.strings:
		return mark + string(v)
	}
	return string(v)
}

func (m cells) decode(text string) Value {
	switch {
	case text == "":
		return null
	case m.others && (!m.strings || strings.HasPrefix(text, mark)):
		return Value(strings.TrimPrefix(text, mark))
	}
	return canonical(text)
}

func prepareKV(h *History, calls *pile, format Format) error {
	keys := map[string]Value{}
	for c := range calls.all {
		if err := splitKey(c); err != nil {
			return err
		}
		if other, ok := keys[c.key.text()]; ok && other != c.key {
			h.cells.typedKeys = true
		}
		keys[c.key.text()] = c.key
	}
	if err := h.prepareValues(calls, format); err != nil {
		return err
	}
	for v := range calls.values {
		h.cells.strings = h.cells.strings || v.kind() == kindString
		h.cells.others = h.cells.others || v.kind() != kindString
	}
	switch c := calls.find(func(c *call) bool { return c.f == "append" }); {
	case c == nil:
	case calls.has(returns(kindList, kindSet)) || calls.has(func(c *call) bool { return c.f == "append" && c.request.kind() != kindString }):
		return c.errorf("%v", noModel("appends to lists outside of transactions (write :f :txn, :value [[:append key value]])"))
	case h.initial != absent:
		return c.errorf("--initial is not supported for a history with append")
	}
	return nil
}

// splitKey takes Jepsen's [key value] apart, unless the operation has a key of its own.
func splitKey(c *call) error {
	if c.key != absent {
		return nil
	}
	key, request, asked := c.request.pair()
	answeredKey, response, answered := c.response.pair()
	switch {
	case !asked && c.reads() && c.request.isNil() && (answered || c.outcome != history.OK):
		key = answeredKey.orNil()
	case !asked:
		return c.errorf("%s has no key: want :key, or the value [key value]", c.f)
	case answered && answeredKey != key && (c.outcome == history.OK || c.reads()):
		return c.errorf("this %s is for key %s, but its response in line %d is for key %s", c.f, brief(key), c.endLine, brief(answeredKey))
	case !answered && c.reads() && c.outcome == history.OK:
		return c.errorf("the response in line %d has the value %s; want [key value], as here", c.endLine, brief(c.response.orNil()))
	}
	if c.key, c.request = key, request; answered {
		c.response = response
	}
	return nil
}

func translateKV(h *History, c *call, o *history.Op) error {
	found := func(v Value) ops.Result { return ops.Result{Value: h.cells.encode(v), Found: h.cells.encode(v) != ""} }
	in, out := ops.Op{Key: h.cells.key(c.key)}, ops.Result{OK: true}
	switch c.f {
	case "get", "read":
		in.Kind, out = ops.Get, found(c.response)
		h.ignoreNil(c, o)
	case "put", "write":
		if in.Kind, in.Value = ops.Put, h.cells.encode(c.request); in.Value == "" {
			in.Kind, o.Asked = ops.Delete, fmt.Sprintf("put(%s,%s)", in.Key, c.request.orNil())
		}
	case "append":
		in.Kind, in.Value = ops.Append, h.cells.encode(c.request)
	case "delete":
		in.Kind = ops.Delete
	case "cas":
		expect, value, _ := c.request.pair()
		in.Kind, in.Expect, in.Value = ops.CAS, h.cells.encode(expect), h.cells.encode(value)
		if c.outcome == history.Failed && c.saw != absent {
			out, o.Outcome = found(c.saw), history.OK
		} else if c.outcome == history.Failed && (h.opt.RefusalsTell || c.differed) {
			out, o.Outcome = ops.Refused(), history.OK
		}
	}
	o.Input, o.Output = in, out
	return nil
}

func judgeKV(h *History, budget checker.Budget) ([]checker.Result, error) {
	if h.initial != absent {
		return h.judgeRegisters(budget)
	}
	s := spec.KV()
	step := s.Step
	s.Step = func(c spec.Cell, in ops.Op, out ops.Result, known bool) (spec.Cell, bool) {
		next, ok := step(c, in, out, known)
		if next.Text == "" {
			next.Found = false
		}
		return next, ok
	}
	if slices.ContainsFunc(h.Ops, writesEmpty) { // the shortcuts tell "" from an absent key
		s.Matters, s.Order, s.Culprit, s.Explain = nil, nil, nil, nil
	}
	return checker.Linearizable(h.Ops, s, budget)
}

func writesEmpty(o history.Op) bool {
	in, _ := o.Input.(ops.Op)
	return in.Value == "" && in.Kind != ops.Get && in.Kind != ops.Delete && o.Outcome != history.Failed
}

// judgeRegisters checks each key as a register, which can have an initial value.
func (h *History) judgeRegisters(budget checker.Budget) ([]checker.Result, error) {
	keys := map[string][]history.Op{}
	for _, o := range h.Ops {
		key := o.Input.(ops.Op).Key
		keys[key] = append(keys[key], h.asRegister(o))
	}
	initial := h.initial
	if initial == `""` {
		initial = null
	}
	return judgeKeys(keys, spec.Register(initial), budget)
}

// asRegister is an operation of a map as one of a register, with typed values. An append is a write.
func (h *History) asRegister(o history.Op) history.Op {
	op, ok := o.Input.(ops.Op)
	if !ok {
		return o
	}
	result, _ := o.Output.(ops.Result)
	in, out := registerOp{Access: spec.Write, Value: h.cells.decode(op.Value)}, registerHas{OK: result.OK}
	switch {
	case op.Kind == ops.Get:
		in = registerOp{Access: spec.Read}
	case op.Kind == ops.CAS && result == ops.Refused():
		in.Access, in.Expect, out.OK = spec.Differ, h.cells.decode(op.Expect), true
	case op.Kind == ops.CAS:
		in.Access, in.Expect = spec.Swap, h.cells.decode(op.Expect)
	}
	if !out.OK {
		out.Value = h.cells.decode(result.Value)
	}
	o.Input, o.Output = in, out
	return o
}
