package spec

import (
	"slices"
	"strings"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// refuteKV implements checker.Spec.Refute.
func refuteKV(part []history.Op, stuck uint64, budget checker.Budget) (ids []history.ID) {
	if !slices.ContainsFunc(part, func(o history.Op) bool { return o.Input.(ops.Op).Kind == ops.Append }) {
		expected := func(o *history.Op) sight { return sight{present, o.Input.(ops.Op).Expect} }
		return refuter(sight{kind: missing}, readKV, expected)(part, stuck, budget)
	}
	results, err := checker.Linearizable(part, mergingUnseen(part), budget)
	if err != nil {
		return nil // nothing is refuted
	}
	for _, o := range checker.Merge(results).Ops {
		ids = append(ids, o.ID)
	}
	return ids
}

// mergingUnseen is KV with one state for all texts that begin nothing that the partition reads or expects. No append
// leads from such a text to one that does, so no answer tells them apart, and the verdict is that of KV.
// But n appends no longer give n! states.
func mergingUnseen(part []history.Op) checker.Spec[Cell, ops.Op, ops.Result] {
	var seen []string
	for i := range part {
		out, _ := part[i].Output.(ops.Result)
		seen = append(seen, out.Value, part[i].Input.(ops.Op).Expect)
	}
	slices.Sort(seen)
	unseen := seen[len(seen)-1] + "?"
	s := KV()
	s.Order, s.Culprit, s.Refute = nil, nil, nil
	s.Step = func(c Cell, in ops.Op, out ops.Result, known bool) (Cell, bool) {
		next, ok := stepKV(c, in, out, known)
		if i, _ := slices.BinarySearch(seen, next.Text); i == len(seen) || !strings.HasPrefix(seen[i], next.Text) {
			next.Text = unseen
		}
		return next, ok
	}
	return s
}
