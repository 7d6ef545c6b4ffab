package ids

import (
	"slices"

	"distsim/checker"
	"distsim/internal/hunt/engine"
	"distsim/nodes/snowflake"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// judgeIDs applies a checker of package service to the first and the last id of each batch, which is what
// clients record. The invariants see all ids.
func judgeIDs(check func([]history.Op) ([]checker.Result, error)) func(engine.Values, *sim.World) ([]checker.Result, error) {
	return func(_ engine.Values, w *sim.World) ([]checker.Result, error) {
		recorded := w.PeekHistory()
		h := slices.Clone(recorded)
		for i := range h {
			h[i].Input = ops.NextID{Count: h[i].Input.(snowflake.Ask).N}
			if g, ok := h[i].Output.(snowflake.Given); ok {
				h[i].Output = slices.Compact([]snowflake.ID{g.First, g.Last})
			}
		}
		results, err := check(h)
		for _, r := range results {
			for i, op := range r.Ops {
				r.Ops[i] = recorded[slices.IndexFunc(recorded, func(o history.Op) bool { return o.Invoked == op.Invoked })]
			}
		}
		return results, err
	}
}
