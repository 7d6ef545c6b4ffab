package cli

import (
	"io"
	"slices"
	"strconv"

	"distsim/checker"
	"distsim/internal/files"
	"distsim/internal/report/page"
	"distsim/sim/history/ops"
)

// saveAnomaly writes the page of a verdict; to nil, nothing.
func saveAnomaly(out *files.Out, c *checked) error {
	if out == nil {
		return nil
	}
	return out.Save(func(w io.Writer) error { return page.WriteAnomaly(w, c.File, withPlainStrings(c.shown)) })
}

// withPlainStrings takes the quotes of EDN off the strings in transactions, as the page would escape them.
func withPlainStrings(r checker.Result) checker.Result {
	r.Ops, r.Cycle = slices.Clone(r.Ops), slices.Clone(r.Cycle)
	for i := range r.Cycle {
		r.Cycle[i].Key = plainString(r.Cycle[i].Key)
	}
	for i := range r.Ops {
		o := &r.Ops[i]
		if in, ok := o.Input.(ops.Txn); ok {
			o.Input = ops.Txn{Steps: mapped(in.Steps, func(s ops.Step) ops.Step {
				return ops.Step{Kind: s.Kind, Key: plainString(s.Key), Value: plainString(s.Value)}
			})}
		}
		if out, ok := o.Output.(ops.TxnResult); ok {
			o.Output = ops.TxnResult{Reads: mapped(out.Reads, func(read ops.TxnRead) ops.TxnRead {
				return ops.TxnRead{Key: plainString(read.Key), Value: plainString(read.Value), List: mapped(read.List, plainString)}
			})}
		}
	}
	return r
}

func plainString(value string) string {
	if text, err := strconv.Unquote(value); err == nil && text != "" {
		return text
	}
	return value
}

// mapped applies f to each element. The result is never nil, so it is a list in JSON.
func mapped[T, U any](all []T, f func(T) U) []U {
	out := make([]U, len(all))
	for i := range all {
		out[i] = f(all[i])
	}
	return out
}
