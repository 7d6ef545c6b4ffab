package recorded

import (
	"slices"
	"strconv"
	"strings"

	"distsim/checker"
	"distsim/checker/replicated"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Set is a set that only grows, or one for each key. Its final read must have every acknowledged element.
var Set = &Model{
	Name:      "set",
	Shows:     "add 3, read #{1 3}",
	fs:        []string{"add", "broadcast", "read"},
	prepare:   prepareAdds,
	translate: translateSet,
	judge:     judgeSets(replicated.Set),
	values:    singleValues("read"),
}

// SetFull is Set, checked by every read.
var SetFull = &Model{
	Name:      "set-full",
	Shows:     Set.Shows,
	fs:        Set.fs,
	prepare:   prepareAdds,
	translate: translateSet,
	judge:     judgeSets(replicated.SetFull),
	values:    singleValues("read"),
}

// Counter is a counter that starts at 0, or one for each key.
var Counter = &Model{
	Name:  "counter",
	Shows: "add 3, read 10",
	fs:    []string{"add", "inc", "incr", "increment", "read"},
	prepare: func(h *History, calls *pile, format Format) error {
		if h.finalOnly = calls.has(func(c *call) bool { return c.final }); h.finalOnly {
			h.remark = "only the reads marked :final? were checked, as in Maelstrom"
		}
		return prepareAdds(h, calls, format)
	},
	translate: translateCounter,
	judge: func(h *History, _ checker.Budget) ([]checker.Result, error) {
		results, err := replicated.Counter(h.Ops)
		if err != nil {
			return nil, err
		}
		return h.condense(results, results[0].Property), nil
	},
}

func judgeSets(check func([]history.Op) ([]checker.Result, error)) func(*History, checker.Budget) ([]checker.Result, error) {
	return func(h *History, _ checker.Budget) ([]checker.Result, error) {
		results, err := unquoteResults(check(withProtectedNames(h.Ops)))
		if err != nil {
			return nil, err
		}
		return h.condense(results, results[0].Property), nil
	}
}

// prepareAdds finds the keys, if there are any, and what each operation adds.
func prepareAdds(h *History, calls *pile, _ Format) error {
	if hasKeys(calls) {
		for c := range calls.all {
			if err := splitKey(c); err != nil {
				return err
			}
		}
	} else if c := calls.find(func(c *call) bool { return c.reads() && c.outcome == history.OK }); c != nil && !calls.has(lacksKey) {
		h.hint = "the elements were taken as pairs, as in Jepsen, because the response in line " + strconv.Itoa(c.endLine) + " is not [key elements]"
	}
	if c := calls.find(func(c *call) bool { return valueInResponse(c) && strings.Contains(string(c.response), ":sts ") }); c != nil && h.opt.Model == nil {
		return c.errorf("%v", noModel("rows with timestamps, as in CockroachDB's monotonic test"))
	}
	late := calls.has(valueInResponse)
	for c := range calls.all {
		if c.f != "add" && c.f != "broadcast" { // the response to an increment may be the new total
			continue
		}
		if err := settle(c, late); err != nil {
			return err
		}
	}
	return nil
}

// hasKeys reports whether the operations have a :key, or are Jepsen's [key value] also in the responses
// to reads. Otherwise pairs are elements.
func hasKeys(calls *pile) bool {
	if calls.has(func(c *call) bool { return c.key != absent }) {
		return true
	}
	answered := func(c *call) bool { return c.reads() && c.outcome == history.OK }
	return !calls.has(lacksKey) && (!calls.has(answered) || calls.has(func(c *call) bool {
		asked, _, _ := c.request.pair()
		key, _, _ := c.response.pair()
		return answered(c) && key == asked
	}))
}

// crdt is an operation on a set or a counter. It prints as the file has it.
func crdt(c *call, o *history.Op, kind ops.CRDTKind) ops.CRDT {
	in, args := ops.CRDT{Kind: kind}, []string{}
	if c.key != absent {
		in.Key = strings.Clone(string(c.key))
		args = append(args, in.Key)
	}
	if !c.reads() && !c.request.isNil() {
		args = append(args, string(c.request))
	}
	o.Asked = c.f + "(" + strings.Join(args, ",") + ")"
	return in
}

func translateSet(_ *History, c *call, o *history.Op) error {
	if !c.reads() {
		in := crdt(c, o, ops.Insert)
		in.Item = string(c.request.orNil())
		o.Input, o.Output = in, ops.Result{OK: true}
		return nil
	}
	if o.Input = crdt(c, o, ops.Members); c.outcome != history.OK {
		return nil
	}
	if kind := c.response.kind(); c.response != null && kind != kindList && kind != kindSet {
		return c.errorf("a read of a set wants its elements as its value, such as #{1 2} or [1 2], but line %d has %s", c.endLine, brief(c.response.orNil()))
	}
	out := ops.CRDTValue{Kind: ops.Members}
	for item := range c.response.each {
		out.Items = append(out.Items, string(item))
	}
	slices.Sort(out.Items)
	o.Output = out
	return nil
}

func translateCounter(h *History, c *call, o *history.Op) (err error) {
	if !c.reads() {
		in := crdt(c, o, ops.Add)
		if in.Amount = 1; c.f == "add" || !c.request.isNil() {
			if in.Amount, err = strconv.ParseInt(string(c.request), 10, 64); err != nil {
				return c.errorf("a counter wants to %s an integer of 64 bits, not %s", c.f, brief(c.request.orNil()))
			}
		}
		o.Input, o.Output = in, ops.Result{OK: true}
		return nil
	}
	if o.Input = crdt(c, o, ops.Total); h.finalOnly && !c.final {
		o.Outcome = history.Failed
	}
	if o.Outcome == history.OK && c.response.isNil() && h.hasResults {
		h.withoutResult(o)
	}
	if o.Outcome != history.OK {
		return nil
	}
	total, err := strconv.ParseInt(string(c.response), 10, 64)
	if err != nil {
		return c.errorf("a read of a counter wants an integer of 64 bits as its value, but line %d has %s", c.endLine, brief(c.response.orNil()))
	}
	o.Output = ops.CRDTValue{Kind: ops.Total, Total: total}
	return nil
}
