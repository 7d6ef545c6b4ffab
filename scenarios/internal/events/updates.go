package events

import (
	"fmt"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// decision is an append that took effect, and the version of its stream that it was decided on:
// the one that it expects, or else the latest that its client had seen.
type decision struct {
	append, read *history.Op // read: how the client saw that version, nil if the append names it
	on, found    int64       // the version decided on, and the one that the append found
}

// judgeUpdates looks for a decision that missed events: the stream had grown in the meantime.
func judgeUpdates(h []history.Op) checker.Result {
	result := checker.Result{Property: levels.NoLostUpdate, Verdict: checker.Holds}
	for _, d := range decisions(h) {
		result.Checked++
		if d.on == d.found || result.Verdict == checker.Violated {
			continue
		}
		result.Verdict, result.Anomaly, result.Ops = checker.Violated, "lost update", []history.Op{*d.append}
		result.Detail = fmt.Sprintf("lost update: %v was based on version %d, but the stream was at version %d", *d.append, d.on, d.found)
		for _, o := range []*history.Op{missed(h, d), d.read} {
			if o != nil {
				result.Ops = append(result.Ops, *o)
			}
		}
	}
	return result
}

// decisions are the acknowledged appends whose clients knew a version of the stream.
func decisions(h []history.Op) (all []decision) {
	type view struct {
		client int
		stream string
	}
	seen := map[view]*history.Op{}
	for i := range h {
		o := &h[i]
		in, out := o.Input.(ops.EventOp), answerOf(o)
		if o.Outcome != history.OK || in.Kind == ops.ReadAll {
			continue
		}
		at := view{o.ID.Client, in.Stream}
		d := decision{append: o, on: int64(in.Expect), found: out.Version - int64(len(in.Data))}
		if in.Expect == ops.AnyVersion {
			d.read = seen[at]
		}
		if d.read != nil {
			d.on = answerOf(d.read).Version
		}
		if in.Kind == ops.AppendEvents && !out.Conflict && d.on >= 0 {
			all = append(all, d)
		}
		seen[at] = o
	}
	return all
}

// missed is the first acknowledged append that a decision did not take into account, nil if the
// append was not answered.
func missed(h []history.Op, d decision) *history.Op {
	for i := range h {
		o := &h[i]
		in, out := o.Input.(ops.EventOp), answerOf(o)
		if in.Kind == ops.AppendEvents && !out.Conflict && in.Stream == d.append.Input.(ops.EventOp).Stream &&
			out.Version > d.on && out.Version <= d.found {
			return o
		}
	}
	return nil
}

// answerOf is the answer of an event store, empty if there is none.
func answerOf(o *history.Op) ops.EventAnswer {
	answer, _ := o.Output.(ops.EventAnswer)
	return answer
}
