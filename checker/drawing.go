package checker

import (
	"fmt"

	"distsim/internal/visualize"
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
func (s completeSpec[S, I, O]) drawn(h []history.Op) []visualize.Part {
	partitions, hash := s.partition(h, byInvocation(h)), s.hasher()
	typed := as[S]
	part := visualize.Part{
		Init: func() any { return s.Init() },
		Step: func(state any, o *history.Op) (any, bool) {
			out, known := o.Output.(O)
			return s.Step(typed(state), o.Input.(I), out, known)
		},
		Equal:             func(a, b any) bool { return s.Equal(typed(a), typed(b)) },
		Hash:              func(state any) uint64 { return hash(typed(state)) },
		DescribeOperation: s.label,
		DescribeState:     func(state any) string { return fmt.Sprintf("%+v", state) },
	}
	parts := make([]visualize.Part, len(partitions.keys))
	for i := range parts {
		q := inquiry[S, I, O]{spec: s, ops: partitions.take(i)}
		part.Ops = q.view(everything, nil)
		parts[i] = part
	}
	return parts
}

func (s completeSpec[S, I, O]) label(o *history.Op) string {
	op := *o
	if s.Describe != nil {
		op.Asked = s.Describe(op.Input.(I))
	}
	return op.String()
}
