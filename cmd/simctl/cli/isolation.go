package cli

import (
	"slices"

	"distsim/checker"
	"distsim/checker/recorded"
	"distsim/checker/txn"
	"distsim/internal/describe/story"
)

// checkIsolation checks transactions at an isolation level, or finds the strongest that hold.
func checkIsolation(h *recorded.History, level string, budget checker.Budget) (checked, error) {
	iso, err := h.JudgeIsolation(budget)
	if err != nil {
		return checked{}, err
	}
	var c checked
	at := []txn.Level{txn.StrictSerializable}
	if l, ok := txn.ParseLevel(level); ok {
		at[0] = l
	}
	if level == strongest {
		c, at = strongestIsolation(h, iso)
	} else {
		c = checkedAs(h, iso.Result(at[0]))
	}
	c.Cycle, c.RuledOut, c.Anomalies = story.CycleOf(c.shown.Ops, c.shown.Cycle), texts(iso.RuledOut()), []foundAnomaly{}
	c.Complete = new(c.verdict != checker.Unknown && !slices.ContainsFunc(at, func(l txn.Level) bool { return !iso.Complete(l) }))
	for _, a := range iso.Anomalies {
		c.Anomalies = append(c.Anomalies, foundAnomaly{a.Name, a.Detail, story.CycleOf(a.Ops, a.Cycle), texts(a.RulesOut)})
	}
	return c, nil
}

// nextWeaker are the levels that each one implies directly.
var nextWeaker = map[txn.Level][]txn.Level{
	txn.ReadCommitted:                  {txn.ReadUncommitted},
	txn.RepeatableRead:                 {txn.ReadCommitted},
	txn.SnapshotIsolation:              {txn.ReadCommitted},
	txn.StrongSessionSnapshotIsolation: {txn.SnapshotIsolation},
	txn.StrongSnapshotIsolation:        {txn.StrongSessionSnapshotIsolation},
	txn.Serializable:                   {txn.RepeatableRead, txn.SnapshotIsolation},
	txn.StrongSessionSerializable:      {txn.Serializable, txn.StrongSessionSnapshotIsolation},
	txn.StrictSerializable:             {txn.StrongSessionSerializable, txn.StrongSnapshotIsolation},
}

// strongestIsolation finds the levels that hold and that no other such level implies.
func strongestIsolation(h *recorded.History, iso *recorded.Isolation) (c checked, top []txn.Level) {
	var results []checker.Result
	for _, l := range txn.Levels() {
		r := iso.Result(l)
		if results = append(results, r); r.Verdict == checker.Holds {
			top = append(slices.DeleteFunc(top, func(weaker txn.Level) bool { return slices.Contains(nextWeaker[l], weaker) }), l)
		}
	}
	hold := texts(top)
	for i, l := range top {
		if !iso.Complete(l) {
			hold[i] += " (" + results[l].Detail + ")"
		}
	}
	verdict, next := ladder(results, hold)
	c = checkedAs(h, verdict)
	c.shown = next
	return c, top
}
