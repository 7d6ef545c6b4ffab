package portable

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"distsim/sim"
	"distsim/sim/history"
)

// HeaderOf completes a header with the hash of a trace and the numbers of lines.
func HeaderOf(h Header, t *sim.Trace, operations, findings int) Header {
	h.Hash = fmt.Sprintf("%016x", t.Hash)
	h.Records, h.Operations, h.Findings = len(t.Records()), operations, findings
	return h.complete()
}

// RecordOf is a record of a trace that has kept its records.
func RecordOf(t *sim.Trace, r *sim.Record) Record {
	out := Record{Seq: r.Seq, At: r.At, Node: nodeOf(r.Node), Inc: r.Inc, Kind: r.Kind.String(), Cause: r.Cause, Cause2: r.Cause2,
		Name: clean(t.NameOf(&r.Core)), Peer: nodeOf(r.Peer), K: r.K, Copy: r.Copy, Effect: r.Effect, Due: r.Due, Text: clean(r.Text)}
	if r.Fate != sim.Delivered {
		out.Fate = r.Fate.String()
	}
	if r.Node != 0 {
		out.Skew = sim.Time(r.Local) - r.At
	}
	if sum, ok := t.Written(r.Seq); ok {
		out.Digest = fmt.Sprintf("%016x", sum)
	}
	for _, f := range r.Fields {
		out.View = out.View.set(clean(f.Name), clean(f.Value()))
	}
	return out
}

// OperationOf is an operation in words.
func OperationOf(o *history.Op) Operation {
	out := Operation{ID: o.ID.String(), Process: o.Process, Call: clean(o.Call()), Outcome: o.Outcome.String(), Note: clean(o.Note),
		Invoked: o.Invoked, Returned: o.Returned, InvokedAt: sim.Time(o.InvokedAt), ReturnedAt: sim.Time(o.ReturnedAt)}
	if o.Outcome == history.OK {
		out.Answer = clean(fmt.Sprint(o.Output))
	}
	return out
}

// FindingOf is a violation with the verdict on its property and the operations that prove it.
func FindingOf(v *sim.Violation, verdict string, ops []history.Op) Finding {
	out := Finding{Property: clean(v.Property), Verdict: verdict, Detail: clean(v.Detail), At: v.At, Seq: v.Seq, Nodes: nodesOf(v.Nodes)}
	for i := range ops {
		out.Ops = append(out.Ops, ops[i].ID.String())
	}
	return out
}

// complete fills in what every header says, and makes its texts fit.
func (h Header) complete() Header {
	h.Format, h.Version = Format, Version
	h.Scenario, h.Build = clean(h.Scenario), clean(h.Build)
	params := Values{}
	for _, p := range h.Params {
		params = params.set(clean(p.Name), clean(p.Text))
	}
	h.Params = params
	h.Servers, h.Clients = append([]string{}, h.Servers...), append([]string{}, h.Clients...)
	return h
}

// nodeOf is the name of a machine, "" for nobody.
func nodeOf(id sim.NodeID) string {
	if id == 0 {
		return ""
	}
	return id.String()
}

func nodesOf(ids []sim.NodeID) []string {
	var names []string
	for _, id := range ids {
		names = append(names, nodeOf(id))
	}
	return names
}

// clean spells the bytes of a text that are not UTF-8, which JSON cannot hold.
func clean(s string) string {
	if utf8.ValidString(s) {
		return s
	}
	var b strings.Builder
	for i := 0; i < len(s); {
		r, size := utf8.DecodeRuneInString(s[i:])
		if r == utf8.RuneError && size == 1 {
			fmt.Fprintf(&b, `\x%02x`, s[i])
		} else {
			b.WriteString(s[i : i+size])
		}
		i += size
	}
	return b.String()
}
