package recorded

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// misfit refuses a history whose model was inferred, if no read returns the type of any write. Every read
// would be a violation, and it is far more likely that the file is of a test that has no model here. With a model
// that was given, a violation mentions the types; [History.note] does that for single values.
func (h *History) misfit(calls *pile) error {
	if h.opt.Model == KV || h.opt.Model == Register || h.Model.values == nil || h.hint != "" {
		return nil
	}
	var writes, reads typesOf
	if h.initial != absent {
		writes.families = []string{h.initial.family()}
	}
	for c := range calls.all {
		wrote, read := h.Model.values(c)
		if writes.add(c, wrote); c.outcome == history.OK {
			reads.add(c, read)
		}
		if slices.ContainsFunc(reads.families, func(f string) bool { return slices.Contains(writes.families, f) }) {
			return nil
		}
	}
	if writes.first == nil || reads.first == nil {
		return nil
	}
	if h.opt.Model != nil {
		h.hint = fmt.Sprintf("the types differ: line %d writes %s, and line %d returns %s",
			writes.first.at.line, described(writes.example), reads.first.endLine, described(reads.example))
		return nil
	}
	return reads.first.errorf("no model fits, because no read returns the type of any write: line %d writes %s, and line %d returns %s; to check it anyway, use --model %s",
		writes.first.at.line, described(writes.example), reads.first.endLine, described(reads.example), h.Model.Name)
}

// typesOf are the types of some values, and the first of those.
type typesOf struct {
	families []string
	first    *call
	example  Value
}

func (t *typesOf) add(c *call, values []Value) {
	for _, v := range values {
		if !v.isNil() && !slices.Contains(t.families, v.family()) {
			t.families, t.first, t.example = append(t.families, v.family()), cmp.Or(t.first, c), cmp.Or(t.example, v)
		}
	}
}

// family is the kind of a value, with one for all numbers.
func (v Value) family() string { return strings.Replace(v.kind(), kindInteger, kindNumber, 1) }

// A valuesFunc returns the values that an operation writes, and those that it has read.
type valuesFunc func(c *call) (wrote, read []Value)

// singleValues is for models whose reads return one value, but for the operation named collects, which returns many.
func singleValues(collects string) valuesFunc {
	return func(c *call) (wrote, read []Value) {
		switch c.f {
		case "cas":
			_, value, _ := c.request.pair()
			return []Value{value}, nil
		case "write", "put", "append", "enqueue", "add", "broadcast":
			return []Value{c.request}, nil
		case collects:
			return nil, c.response.items()
		case "read", "get", "dequeue":
			return nil, []Value{c.response}
		}
		return nil, nil
	}
}

// registerSteps is for transactions on registers.
func registerSteps(c *call) (wrote, read []Value) {
	for s := range c.steps {
		if s.kind == ops.StepWrite {
			wrote = append(wrote, s.value)
		}
	}
	for v := range c.response.each {
		if s, _ := parseStep(v); s.kind == ops.StepRead {
			read = append(read, s.value)
		}
	}
	return wrote, read
}
