package reduce

import (
	"slices"

	"distsim/faults"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
)

// lastDelays is how many of a node's delays before its crash are suspects.
const lastDelays = 16

// races lists the lines at which nodes were delayed shortly before they crashed, each with its latest crash, the latest first.
func (j *judge) races(plan faults.Plan, failure shrink.Seen) (all []shrink.Race) {
	j.result(plan, run.Options{Records: true, MaxRecords: failure.Records}, func(r *run.Result) {
		type crash struct {
			at     sim.Time
			delays int
		}
		next := map[sim.NodeID]*crash{}
		for seq := min(r.Trace.Len, failure.Records); seq > 0; seq-- {
			record := r.Trace.At(seq)
			if record == nil {
				continue
			}
			if record.Kind == sim.KindCrash {
				next[record.Node] = &crash{at: record.At}
			}
			c := next[record.Node]
			if c == nil || c.delays == lastDelays {
				continue
			}
			if d, ok := guesttrace.DelayOf(record); ok && d.For > 0 {
				c.delays++
				if !slices.ContainsFunc(all, func(r shrink.Race) bool { return r.Line == d.Line }) {
					all = append(all, shrink.Race{Line: d.Line, Node: record.Node, Crash: c.at})
				}
			}
		}
	})
	return all
}
