// Package historypage makes Porcupine's page of a run, in the process that has the values of its operations.
package historypage

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/check/visualize"
	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/internal/text/escape"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Write writes Porcupine's own page of the history and the faults, with the specification that the run was checked against.
// If there is none, the type of the operations selects one.
func Write(w io.Writer, r *run.Result) error {
	h := r.Operations
	if r.Prepared != nil {
		h = r.Prepared()
	}
	page := r.Drawing
	page.Faults = faultsOf(r)
	switch {
	case len(h) == 0:
		return errors.New("the clients invoked no operations, so there is no history to draw")
	case !page.Empty():
		return page.Write(w)
	case !slices.ContainsFunc(h, func(o history.Op) bool { return !IsOf[ops.Op, ops.Result](&o) }):
		return draw(w, &page, h, spec.KV())
	case !slices.ContainsFunc(h, func(o history.Op) bool { return !IsOf[ops.EventOp, ops.EventAnswer](&o) }):
		return draw(w, &page, h, spec.Events())
	case !slices.ContainsFunc(h, func(o history.Op) bool { return !IsOf[spec.LockOp, ops.LockResult](&o) }):
		return draw(w, &page, h, spec.Lock())
	}
	return fmt.Errorf("this format shows histories of key-value maps, event stores and locks, and any that violates linearizability, "+
		"but the run has operations such as %s; use jsonl or html", escape.Line(h[0].Call()))
}

func draw[S, I, O any](w io.Writer, page *visualize.Page, h []history.Op, s checker.Spec[S, I, O]) error {
	results, err := checker.Linearizable(h, s, visualize.SourceOnly)
	if err != nil {
		return err
	}
	page.Add(visualize.Attached(results[0].Ops))
	return page.Write(w)
}

// faultsOf lists the faults that were injected.
func faultsOf(r *run.Result) (list []visualize.Fault) {
	names := nodenames.Of(r.Trace)
	for _, f := range story.New(r.Trace, r.Servers, r.Clients).Faults() {
		list = append(list, visualize.Fault{Kind: f.Kind, Words: names.In(f.Words), From: f.Struck.Fault, To: cmp.Or(f.Ended, r.Trace.Len)})
	}
	return list
}

// IsOf reports whether an operation has the types of a specification.
func IsOf[I, O any](o *history.Op) bool {
	_, asked := o.Input.(I)
	_, heard := o.Output.(O)
	return asked && (heard || o.Outcome != history.OK)
}
