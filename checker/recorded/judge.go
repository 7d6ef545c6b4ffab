package recorded

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/internal/text/escape"
	"distsim/sim/history"
)

// Judge decides whether the history is linearizable; for transactions, whether it is strict
// serializable; for the other models, whether it has their property. A history in which no operation
// succeeded is undecided.
func (h *History) Judge(budget checker.Budget) ([]checker.Result, error) {
	return h.report(h.Model.judge(h, budget))
}

// JudgeLevels checks a history of a map against consistency levels, as levels.Judge does.
func (h *History) JudgeLevels(opt levels.Options) ([]checker.Result, error) {
	if h.initial != absent {
		return nil, errors.New("--initial applies to linearizability only; the other levels assume that all keys start absent")
	}
	return h.report(levels.Judge(h.Ops, opt))
}

// report turns a vacuous success into no verdict, and words the results in the terms of the file.
func (h *History) report(results []checker.Result, err error) ([]checker.Result, error) {
	if err != nil {
		return nil, errors.New(escape.Line(err.Error()))
	}
	vacuous := ""
	if h.Counts.Ops > 0 && h.Counts.OK == 0 || len(h.Ops) == 0 {
		vacuous = "no operation succeeded, so the history is inconclusive"
	} else if h.opt.NilIsUnknown && history.Count(h.Ops).OK == 0 {
		vacuous = "the only operations that succeeded are reads of nil, which --nil unknown ignores, so the history is inconclusive"
	} else if history.Count(h.Ops).OK == 0 {
		vacuous = "no operation that succeeded can be checked, so the history is inconclusive"
	}
	if vacuous != "" && len(results) == 0 {
		results = []checker.Result{{Property: "linearizable"}}
	}
	noted := false // one note is enough, and each takes a pass over the history
	for i := range results {
		r := &results[i]
		if r.Verdict == checker.Violated {
			r.Detail = h.withTypes(r)
			if !noted {
				r.Detail, noted = r.Detail+h.note(r), true
			}
		} else if vacuous != "" {
			r.Verdict, r.Detail = checker.Unknown, vacuous
		}
		r.Detail += h.legend(r.Ops)
		if h.remark != "" {
			r.Detail += "; " + h.remark
		}
		r.Detail += counted(h.unrecorded, "operation is ok without a result, and was not checked", "operations are ok without a result, and were not checked")
		r.Detail = escape.Line(r.Detail)
	}
	return results, nil
}

// legend says which processes of the file the clients of some operations are, if those have names.
func (h *History) legend(named []history.Op) (text string) {
	for _, o := range named {
		if name, ok := h.named[o.ID.Client]; ok {
			if clause := fmt.Sprintf("; c%d is the process %q", o.ID.Client, brief(name)); !strings.Contains(text, clause) {
				text += clause
			}
		}
	}
	return text
}

// valuesOf are the values that an operation wrote, expected and saw; absent where it has none.
func (h *History) valuesOf(o history.Op) (wrote, expected, saw Value) {
	o = h.asRegister(o)
	in, _ := o.Input.(registerOp)
	out, _ := o.Output.(registerHas)
	return in.Value, in.Expect, out.Value
}

// withTypes is the detail of a result with the values as the file has them: the checker of maps
// prints every value as a string.
func (h *History) withTypes(r *checker.Result) string {
	var pairs []string
	for _, o := range r.Ops {
		wrote, expected, saw := h.valuesOf(o)
		for _, v := range []Value{wrote, expected, saw} {
			if h.Model == KV && h.initial == absent && !v.isNil() {
				pairs = append(pairs, strconv.Quote(h.cells.encode(v)), string(v))
			}
		}
	}
	return strings.NewReplacer(pairs...).Replace(r.Detail)
}

// note points out what may be a mistake in the file rather than a bug.
func (h *History) note(r *checker.Result) string {
	if h.hint != "" {
		return "; " + h.hint
	}
	if len(r.Ops) == 0 {
		return ""
	}
	_, seen, saw := h.valuesOf(r.Ops[0])
	if saw != absent {
		seen = saw
	}
	untyped := func(v Value) string { return strings.TrimSuffix(v.text(), ".0") }
	for i := range h.Ops {
		if wrote, _, _ := h.valuesOf(h.Ops[i]); seen != absent && wrote.kind() != seen.kind() && wrote != absent && untyped(wrote) == untyped(seen) {
			return fmt.Sprintf("; the types differ: %v wrote %s, not %s", h.Ops[i].ID, described(wrote), described(seen))
		}
	}
	return ""
}

func described(v Value) string {
	if v.isNil() {
		return "nil"
	}
	return "the " + v.kind() + " " + brief(v)
}

// judgeKeys checks the history of each key as an object of its own.
func judgeKeys[S, I, O any](keys map[string][]history.Op, s checker.Spec[S, I, O], budget checker.Budget) ([]checker.Result, error) {
	var all []checker.Result
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		s.Partition = func(I) string { return key }
		results, err := checker.Linearizable(keys[key], s, budget)
		if err != nil {
			return nil, err
		}
		r := checker.Merge(results)
		if r.Verdict == checker.Violated {
			r.Detail += ", on key " + key
		}
		all = append(all, r)
	}
	return all, nil
}
