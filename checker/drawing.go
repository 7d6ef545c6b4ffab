package checker

import (
	"fmt"

	"distsim/internal/check/visualize"
	"distsim/sim/history"
)

// withDrawing gives violations the source of their visualization. Other results must keep their nil Ops.
func withDrawing(results []Result, source *visualize.Source) []Result {
	for i, r := range results {
		if len(r.Ops) > 0 {
			results[i].Ops = visualize.Attach(r.Ops, source)
		}
		if again := r.again; again != nil {
			results[i].again = func(budget Budget) Result { return withDrawing([]Result{again(budget)}, source)[0] }
		}
	}
	return results
}

// drawn are the partitions of a valid history, for Porcupine's visualization.
func (s completeSpec) drawn(h []history.Op) []visualize.Part {
	partitions := s.partition(h, byInvocation(h))
	part := visualize.Part{
		Init: s.Init,
		Step: func(state any, o *history.Op) (any, bool) {
			return s.Step(state, o.Input, o.Output, o.Outcome == history.OK)
		},
		Equal:             s.Equal,
		Hash:              s.hasher(),
		DescribeOperation: s.label,
		DescribeState:     func(state any) string { return fmt.Sprintf("%+v", state) },
	}
	parts := make([]visualize.Part, len(partitions.keys))
	for i := range parts {
		q := inquiry{spec: s, ops: partitions.take(i)}
		part.Ops = q.view(everything, nil)
		parts[i] = part
	}
	return parts
}

func (s completeSpec) label(o *history.Op) string {
	op := *o
	if s.Describe != nil {
		op.Asked = s.Describe(op.Input)
	}
	return op.String()
}
