package recorded

import (
	"cmp"
	"encoding/json"
	"fmt"
	"iter"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
)

// Model is an object that a history can be about.
type Model struct {
	Name  string
	Shows string // its operations, in a line

	fs        []string                                           // the names of its operations
	prepare   func(h *History, calls *pile, format Format) error // sees all calls before any is translated
	translate func(h *History, c *call, o *history.Op) error     // sets Input and Output, and may correct Outcome
	judge     func(h *History, budget checker.Budget) ([]checker.Result, error)
	values    valuesFunc   // nil unless reads return what was written
	service   *combination // nil unless it stands for checkers of package service
}

// Models are those that can be inferred from a file. [Choose] also has the guarantees of services.
func Models() []*Model {
	return []*Model{Register, KV, mutex, Bank, IDs, ListAppend, RWRegister, MultiRegister, Set, SetFull, Counter, Kafka, queue, dirtyRows, dirtyRead, monotonic}
}

type (
	registerOp  = spec.RegisterOp[Value]
	registerHas = spec.RegisterResult[Value]
)

// Register is a single value.
var Register = &Model{
	Name:  "register",
	Shows: "read, write 3, cas [3 4]",
	fs:    []string{"read", "write", "cas"},
	prepare: func(h *History, calls *pile, format Format) error {
		if err := oneObject(calls, "register"); err != nil {
			return err
		}
		return h.prepareValues(calls, format)
	},
	translate: translateRegister,
	values:    singleValues(""),
	judge: func(h *History, budget checker.Budget) ([]checker.Result, error) {
		return checker.Linearizable(h.Ops, spec.Register(h.initial.orNil()), budget)
	},
}

func translateRegister(h *History, c *call, o *history.Op) error {
	in, out := registerOp{Access: spec.Write, Value: c.request.orNil()}, registerHas{OK: true}
	switch c.f {
	case "read":
		in, out = registerOp{Access: spec.Read}, registerHas{Value: c.response.orNil()}
		h.ignoreNil(c, o)
	case "cas":
		in.Access = spec.Swap
		in.Expect, in.Value, _ = c.request.pair()
		if c.outcome == history.Failed && c.saw != absent {
			out, o.Outcome = registerHas{Value: c.saw}, history.OK
		} else if c.outcome == history.Failed && (h.opt.RefusalsTell || c.differed) {
			in.Access, o.Outcome = spec.Differ, history.OK
		}
	}
	o.Input, o.Output = in, out
	return nil
}

// ignoreNil takes a read of nil out of the check, if the options say that it shows nothing.
func (h *History) ignoreNil(c *call, o *history.Op) {
	if h.opt.NilIsUnknown && c.outcome == history.OK && c.response.isNil() {
		o.Outcome = history.Failed
	}
}

// oneObject refuses several keys for a model that has none.
func oneObject(calls *pile, model string) error {
	first := calls.find(func(c *call) bool { return c.key != absent })
	if c := calls.find(func(c *call) bool { return c.key != absent && c.key != first.key }); c != nil {
		return c.errorf("there are several keys (%s and %s), but the %s model has none", brief(first.key), brief(c.key), model)
	}
	return nil
}

// prepareValues checks the values of reads and writes, and reads the initial one.
func (h *History) prepareValues(calls *pile, format Format) (err error) {
	answered := func(c *call) bool { return c.reads() && c.outcome == history.OK }
	late := calls.has(valueInResponse)
	for c := range calls.all {
		if c.f == "cas" && c.outcome == history.OK && c.response == "false" {
			c.outcome, c.differed = history.Failed, true
		}
		if err := settle(c, late); err != nil {
			return err
		}
	}
	if c := calls.find(answered); c != nil && !calls.has(func(c *call) bool { return answered(c) && c.response != absent }) {
		return c.errorf("no response to a read has a field named value (the first is in line %d); a read that found nothing has the value nil, or null", c.endLine)
	}
	h.initial, err = initialValue(&h.opt, calls.values, format)
	return err
}

// acknowledges reports a response that only says that a write was done.
func acknowledges(v Value) bool { return v.isNil() || v.text() == "ok" || v.text() == "OK" }

// valueInResponse reports a write whose invocation does not have its value.
func valueInResponse(c *call) bool {
	return !c.reads() && c.outcome == history.OK && c.request.isNil() && !acknowledges(c.response)
}

// settle makes the request of a write say what it wrote. late: the file has values in responses.
func settle(c *call, late bool) error {
	if c.reads() || c.f == "delete" {
		return nil
	}
	switch {
	case valueInResponse(c): // as in knossos
		c.request = c.response
	case c.request == absent && c.response != null:
		return c.errorf("this %s has no field named value", c.f)
	case c.request.isNil() && late && c.outcome == history.Unknown:
		return c.errorf("the value of this %s is unknown: it has no response, and the file has the values of writes in their responses", c.f)
	case c.outcome == history.OK && c.response != c.request && !acknowledges(c.response) && c.response != "true" && c.response != `""`:
		return c.errorf("this %s has the value %s, but its response in line %d has %s", c.f, brief(c.request), c.endLine, brief(c.response))
	}
	if _, _, ok := c.request.pair(); c.f == "cas" && !ok {
		return c.errorf("want two values in brackets, not %s", brief(c.request.orNil()))
	}
	return nil
}

// values goes through all that was written, expected or read, but for nil.
func (p *pile) values(yield func(Value) bool) {
	for c := range p.all {
		values := [3]Value{c.request}
		switch {
		case c.f == "cas":
			values[0], values[1], _ = c.request.pair()
			values[2] = c.saw
		case c.reads() && c.outcome == history.OK:
			values[0] = c.response
		case c.reads() || c.f == "delete":
			continue
		}
		for _, v := range values {
			if !v.isNil() && !yield(v) {
				return
			}
		}
	}
}

func (o *Options) hasInitial() bool { return o.Initial != "" && o.Initial != "nil" }

// initialValue reads Options.Initial. A shell removes quotes, so where the file has no value of the
// type that was typed, it stands for a string or a keyword if the file has those.
func initialValue(opt *Options, values iter.Seq[Value], format Format) (Value, error) {
	if !opt.hasInitial() {
		return absent, nil
	}
	typed, valid := parseValue(opt.Initial, format)
	asString, asKeyword := canonical(opt.Initial), canonical(keyword(opt.Initial))
	kinds, spelled := map[string]bool{}, absent
	for v := range values {
		kinds[v.kind()] = true
		if v == asString || v == asKeyword {
			spelled = v
		}
	}
	word := !valid || typed.kind() == "symbol"
	switch {
	case valid && kinds[typed.kind()]:
		return typed, nil
	case spelled != absent:
		return spelled, nil
	case word && (kinds[kindString] || len(kinds) == 0):
		return asString, nil
	case word && !kinds[kindKeyword]:
		return absent, fmt.Errorf("--initial %s: want one value like those of the history, such as 1000", brief(opt.Initial))
	}
	return cmp.Or(typed, asString), nil
}

// parseValue reads a text that is one value.
func parseValue(text string, format Format) (Value, bool) {
	if (format == JSONLines || format == jsonArray) && json.Valid([]byte(text)) {
		return fromJSON([]byte(text)), true
	}
	s := (&source{words: words()}).within(text, place{1, 1})
	f, err := s.form(0)
	if r, _ := s.blank(); err != nil || r != end {
		return absent, false
	}
	return canonical(f), true
}
