package recorded

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// MultiRegister is linearizable transactions on registers whose values may repeat, as in Knossos.
var MultiRegister = &Model{
	Name:  multiRegister,
	Shows: "txn [[:write :x 1] [:read :y 2]]",
	fs:    txnFs,
	prepare: func(h *History, calls *pile, format Format) (err error) {
		if err = prepareTxns(h, calls, format); err == nil {
			h.initial, err = initialValue(&h.opt, calls.stepValues, format)
		}
		return err
	},
	translate: translateTxn,
	judge:     judgeMultiRegister,
	values:    registerSteps,
}

// stepValues goes through all that transactions wrote or read, but for nil.
func (p *pile) stepValues(yield func(Value) bool) {
	for c := range p.all {
		for _, steps := range []Value{c.request, c.response} {
			for v := range steps.each {
				if s, ok := parseStep(v); ok && !s.value.isNil() && !yield(s.value) {
					return
				}
			}
		}
	}
}

func judgeMultiRegister(h *History, budget checker.Budget) ([]checker.Result, error) {
	initial, assumption := string(h.initial), ""
	if h.opt.Initial == "" {
		initial, assumption = inferInitial(h.Ops)
	}
	withSteps := slices.DeleteFunc(slices.Clone(h.Ops), func(o history.Op) bool { return len(o.Input.(ops.Txn).Steps) == 0 })
	results, err := unquoteResults(checker.Linearizable(withSteps, spec.MultiRegister(initial), budget))
	if err != nil || assumption == "" {
		return results, err
	}
	r := checker.Merge(results)
	r.Detail += assumption
	return []checker.Result{r}, nil
}

// inferInitial finds the value that the registers must have started with, if that is not nil: one that a
// read returned before any write to its key completed, and before any write of that value began. A read
// of nil shows that they start as nil.
func inferInitial(h []history.Op) (initial, assumption string) {
	begun, completed := firstWrites(h)
	for i := range h {
		o := &h[i]
		out, _ := o.Output.(ops.TxnResult)
		for _, read := range out.Reads {
			write, written := begun[ops.Step{Kind: ops.StepWrite, Key: read.Key, Value: read.Value}]
			first, overwritten := completed[read.Key]
			switch {
			case read.Value == "":
				return "", ""
			case initial == "" && (!written || write > o.Returned) && (!overwritten || first > o.Invoked):
				initial = read.Value
				assumption = fmt.Sprintf("; assuming that all registers start as %s, which %v read before any write of it (set with --initial)", initial, o.ID)
			}
		}
	}
	return initial, assumption
}

// firstWrites says when each write was first invoked, and when the first write to each key completed.
// It counts failed writes as invoked, so that an aborted read is not taken for the initial value.
func firstWrites(h []history.Op) (begun map[ops.Step]uint64, completed map[string]uint64) {
	begun, completed = map[ops.Step]uint64{}, map[string]uint64{}
	for i := range h {
		for _, s := range h[i].Input.(ops.Txn).Steps {
			if s.Kind != ops.StepWrite {
				continue
			}
			if _, ok := begun[s]; !ok {
				begun[s] = h[i].Invoked
			}
			if first, ok := completed[s.Key]; h[i].Outcome == history.OK && (!ok || h[i].Returned < first) {
				completed[s.Key] = h[i].Returned
			}
		}
	}
	return begun, completed
}
