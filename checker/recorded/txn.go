package recorded

import (
	"slices"
	"strings"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// txnFs are the names that workloads give to transactions. Only their steps matter.
var txnFs = []string{"txn", "read", "write"}

// step is a step of a transaction as the file has it: [:append 3 1].
type step struct {
	kind       ops.StepKind
	key, value Value
}

// stepKind is what the first word of a step says, or 0.
func stepKind(word Value) ops.StepKind {
	switch word.text() {
	case "r", "read":
		return ops.StepRead
	case "w", "write":
		return ops.StepWrite
	case "append":
		return ops.StepAppend
	}
	return 0
}

// parseStep reads [f key value]. The value of a read may be left out.
func parseStep(v Value) (s step, ok bool) {
	s, _, ok = cutStep(v)
	return s, ok
}

// cutStep reads the first of some steps in one pass, and returns the others.
func cutStep(steps Value) (s step, rest Value, ok bool) {
	if len(steps) < 2 || steps[0] != '[' || steps[1] == ']' {
		return step{}, absent, false
	}
	var parts [3]Value
	rest = steps
	for i := 0; i < len(parts) && rest != absent && rest[0] != ']'; i++ {
		n := 1 + itemLength(rest[1:])
		parts[i], rest = rest[1:n], rest[n:]
	}
	if rest == absent || rest[0] != ']' {
		return step{}, absent, false
	}
	s = step{stepKind(parts[0]), parts[1], parts[2]}
	return s, rest[min(2, len(rest)):], s.kind != 0 && !s.key.isNil() && (s.kind == ops.StepRead || !s.value.isNil())
}

// appendSteps appends those of a list. It reports false if it has stopped at one that is malformed.
func appendSteps(steps []step, v Value) ([]step, bool) {
	if v.kind() != kindList {
		return steps, false
	}
	for rest := v[1 : len(v)-1]; rest != absent; {
		s, after, ok := cutStep(rest)
		if !ok {
			return steps, false
		}
		steps, rest = append(steps, s), after
	}
	return steps, true
}

// steps goes through the steps that an invocation lists, up to one that is malformed.
func (c *call) steps(yield func(step) bool) {
	steps, _ := appendSteps(make([]step, 0, usualSteps), c.request)
	slices.Values(steps)(yield)
}

// usualSteps fit into a slice on the stack.
const usualSteps = 8

// isTxn reports a transaction, whatever its name.
func isTxn(c *call) bool {
	_, stepwise := parseStep(c.request.first())
	return c.f == "txn" || stepwise && slices.Contains(txnFs, c.f)
}

// takes matches the transactions that have a step of a kind.
func takes(kind ops.StepKind) func(*call) bool {
	return func(c *call) bool {
		for s := range c.steps {
			if s.kind == kind {
				return true
			}
		}
		return false
	}
}

// column is what the transactions of a file do to one key.
type column struct {
	key     string
	kind    ops.StepKind // of its writes; 0: there are none
	line    int          // of the first
	written writtenValues
	longest []string // the longest list read so far
}

// columns are those of a file, by key.
type columns map[Value]*column

func (cs columns) of(key Value) *column {
	col := cs[key]
	if col == nil {
		col = &column{key: strings.Clone(string(key))}
		cs[Value(col.key)] = col
	}
	return col
}

// prepareTxns checks the invocations.
func prepareTxns(h *History, calls *pile, _ Format) error {
	h.columns = columns{}
	for c := range calls.all {
		if c.request.kind() != kindList {
			return c.errorf("a transaction wants a list of steps, such as [[:r :x nil] [:append :y 1]], not %s", brief(c.request.orNil()))
		}
		steps, ok := appendSteps(make([]step, 0, usualSteps), c.request)
		for _, s := range steps {
			if err := h.noteWrite(c, s); err != nil {
				return err
			}
		}
		if !ok {
			return c.errorf("%s is not a step of a transaction; want [:r key nil], [:w key value] or [:append key value]", brief(c.request.items()[len(steps)]))
		}
	}
	for _, col := range h.columns {
		col.written = writtenValues{}
	}
	return oneObject(calls, h.Model.Name)
}

// noteWrite refuses a step that does not fit the model, or the earlier writes to its key.
func (h *History) noteWrite(c *call, s step) error {
	if s.kind == ops.StepRead {
		return nil
	}
	col := h.columns.of(s.key)
	if col.kind == 0 {
		col.kind, col.line = s.kind, c.at.line
	}
	switch line, again := col.written.add(s.value, c.at.line); {
	case s.kind == ops.StepAppend && h.Model.Name != listAppend:
		return c.errorf("the %s model has no append; use --model list-append", h.Model.Name)
	case s.kind != col.kind:
		return c.errorf("key %s is both appended to and written, here and in line %d; a key is either a list or a register", brief(s.key), col.line)
	case again && s.kind == ops.StepAppend:
		return c.errorf("%s is appended to key %s twice, here and in line %d; the elements of a list must be unique", brief(s.value), brief(s.key), line)
	case again && h.Model.Name != multiRegister:
		return c.errorf("%s is written to key %s twice, here and in line %d; the values of a key must be unique, or use --model multi-register", brief(s.value), brief(s.key), line)
	}
	return nil
}

func translateTxn(h *History, c *call, o *history.Op) error {
	steps, _ := appendSteps(make([]step, 0, usualSteps), c.request)
	if c.outcome == history.OK && c.response.isNil() && h.hasResults && takes(ops.StepRead)(c) {
		h.withoutResult(o)
	}
	if o.Outcome == history.OK {
		answered, err := c.answeredSteps(steps, make([]step, 0, usualSteps))
		if err != nil {
			return err
		}
		if steps = answered; h.opt.NilIsUnknown && h.Model.Name == multiRegister {
			steps = slices.DeleteFunc(steps, func(s step) bool { return s.value.isNil() })
		}
	}
	in, out := ops.Txn{Steps: make([]ops.Step, len(steps))}, ops.TxnResult{}
	reads := 0
	for _, s := range steps {
		if s.kind == ops.StepRead && o.Outcome == history.OK {
			reads++
		}
	}
	out.Reads = slices.Grow(out.Reads, reads)
	for i, s := range steps {
		col := h.columns.of(s.key)
		if in.Steps[i] = (ops.Step{Kind: s.kind, Key: col.key}); s.kind != ops.StepRead {
			in.Steps[i].Value = strings.Clone(string(s.value))
		} else if o.Outcome == history.OK {
			read, ok := col.read(s.value, h.Model.Name == listAppend && col.kind != ops.StepWrite)
			if !ok {
				return c.errorf("the response in line %d reads key %s as %s; want a list or nil", c.endLine, brief(s.key), brief(s.value))
			}
			out.Reads = append(out.Reads, read)
		}
	}
	o.Input, o.Output = in, out
	return nil
}

// answeredSteps appends those of the response. They must be the ones that were asked, but for the
// values of reads. A response may leave them out if none is a read.
func (c *call) answeredSteps(asked, answered []step) ([]step, error) {
	if acknowledges(c.response) && !takes(ops.StepRead)(c) {
		return asked, nil
	}
	if c.response.kind() != kindList {
		return nil, c.errorf("the response in line %d has the value %s; want the steps of this transaction, with what they read", c.endLine, brief(c.response.orNil()))
	}
	answered, ok := appendSteps(answered, c.response)
	for i := range asked {
		if i < len(answered) && !answered[i].answers(asked[i]) || i == len(answered) && !ok {
			return nil, c.errorf("step %d of this transaction is %s, but its response in line %d has %s", i+1, brief(c.request.items()[i]), c.endLine, brief(c.response.items()[i]))
		}
	}
	if len(answered) != len(asked) || !ok {
		return nil, c.errorf("the number of steps is %d in this transaction, but %d in its response in line %d", len(asked), len(c.response.items()), c.endLine)
	}
	return answered, nil
}

func (s step) answers(asked step) bool {
	if s.kind == ops.StepRead {
		return s.value != absent && asked.kind == s.kind && asked.key == s.key
	}
	return s == asked
}

// read translates what a read returned. It keeps none of the file's text.
func (col *column) read(v Value, isList bool) (r ops.TxnRead, ok bool) {
	switch r.Key = col.key; {
	case v.isNil():
	case !isList:
		r.Value = strings.Clone(string(v))
	case v.kind() != kindList:
		return r, false
	default:
		r.List = col.list(v)
	}
	return r, true
}

// list returns the elements of v. Most reads of a key are prefixes of its longest, and share its array.
func (col *column) list(v Value) []string {
	n, rest := 0, string(v[1:len(v)-1])
	for _, known := range col.longest {
		after, ok := strings.CutPrefix(rest, known)
		if !ok || after != "" && after[0] != ' ' {
			break
		}
		n, rest = n+1, strings.TrimPrefix(after, " ")
	}
	list := col.longest[:n]
	if n < len(col.longest) {
		list = slices.Clip(list)
	}
	for element := range Value("[" + rest + "]").each {
		list = append(list, strings.Clone(string(element)))
	}
	if len(list) > len(col.longest) {
		col.longest = list
	}
	return slices.Clip(list)
}
