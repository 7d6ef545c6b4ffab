package recorded

import (
	"slices"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
)

// The models of queues, dirty reads and monotonic keys have no operations in package ops. Their checkers
// work directly on the values of the file.

// plainCall is the input of such an operation. Its output is a Value.
type plainCall struct {
	f       string
	request Value
}

func (c plainCall) String() string {
	if c.request.isNil() {
		return c.f + "()"
	}
	return c.f + "(" + brief(c.request) + ")"
}

// plainOp is an operation with its values unpacked.
type plainOp struct {
	*history.Op
	plainCall
	response Value // absent unless it succeeded
}

func (o plainOp) String() string { return o.ID.String() + " " + o.plainCall.String() }

// preparePlain checks the values of the operation that writes.
func preparePlain(write string) func(*History, *pile, Format) error {
	return func(h *History, calls *pile, _ Format) error {
		late := calls.has(func(c *call) bool { return c.f == write && valueInResponse(c) })
		for c := range calls.all {
			if c.f != write {
				continue
			}
			if err := settle(c, late); err != nil {
				return err
			}
		}
		return oneObject(calls, h.Model.Name)
	}
}

// translatePlain keeps the values. The operation named collects must return a list or a set.
func translatePlain(collects string) func(*History, *call, *history.Op) error {
	return func(h *History, c *call, o *history.Op) error {
		o.Input, o.Output = plainCall{c.f, c.request.orNil()}, c.response
		if kind := c.response.kind(); c.f != collects || c.outcome != history.OK || kind == kindList || kind == kindSet {
			return nil
		}
		if !c.response.isNil() {
			return c.errorf("a %s wants a list or a set as its value, such as [1 2], but line %d has %s", c.f, c.endLine, brief(c.response))
		}
		h.withoutResult(o)
		return nil
	}
}

func judgePlain(property string, judge func([]plainOp) checker.Result) func(*History, checker.Budget) ([]checker.Result, error) {
	return func(h *History, _ checker.Budget) ([]checker.Result, error) {
		all := make([]plainOp, len(h.Ops))
		for i := range h.Ops {
			response, _ := h.Ops[i].Output.(Value)
			all[i] = plainOp{&h.Ops[i], h.Ops[i].Input.(plainCall), response}
		}
		r := judge(all)
		r.Property, r.Checked = property, history.Count(h.Ops).OK
		return []checker.Result{r}, nil
	}
}

// succeeded are the operations of one name that did.
func succeeded(h []plainOp, f string) []plainOp {
	return slices.DeleteFunc(slices.Clone(h), func(o plainOp) bool { return o.f != f || o.Outcome != history.OK })
}

func passed(detail string) checker.Result {
	return checker.Result{Verdict: checker.Holds, Detail: detail}
}

func violation(anomaly, sentence string, named ...plainOp) checker.Result {
	r := checker.Result{Verdict: checker.Violated, Anomaly: anomaly, Detail: anomaly + ": " + sentence}
	r.Evidence.Anomaly = r.Anomaly
	for _, o := range named {
		r.Ops = append(r.Ops, *o.Op)
	}
	return r
}

// counted is a clause such as "; 3 duplicates", or "" for none.
func counted(n int, one, many string) string {
	if n == 0 {
		return ""
	}
	return "; " + english.Count(n, one, many)
}
