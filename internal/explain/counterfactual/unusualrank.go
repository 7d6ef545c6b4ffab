package counterfactual

import (
	"cmp"
	"fmt"
	"strings"

	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/wallclock"
	"distsim/internal/explain/rank"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// RankOptions bound a ranking.
type RankOptions struct {
	Budget uint64      // of a later step of an analysis, in trace records; 0: 5 million, or 8 million with guests
	Stop   func() bool // asked between runs; nil: never
	Shown  []uint64    // from [Explanation.Shown]; nil: there are no Unusual.Hints

	Spent func() uint64 // see rank.Options
}

// The default budgets of a ranking by the fields of nodes, and of one by packets and log lines.
const (
	defaultRankBudget = 5_000_000
	packetsRankBudget = 8_000_000
)

// fieldsShare divides the budget for a ranking by the fields of nodes. More comparisons find no more faulty steps.
const fieldsShare = 3

// Rank finds the unusual steps of a small run that violates a property, by comparing it with other runs of
// a system in this process. The run's plan must list its faults, and its records must have been kept. Rank
// returns nil if it was stopped, or if a run without guests has more records than a fortieth of the budget.
func Rank(s reduce.Subject, failing *run.Result, property string, o RankOptions) *Unusual {
	if o.Stop == nil {
		o.Stop = func() bool { return false }
	}
	var ranked []rank.Step
	var ok bool
	s = s.BriefFor(failing)
	bounds := rank.Options{Property: property, Stop: o.Stop, Shown: o.Shown, Spent: o.Spent}
	if failing.Evidence().Packets {
		bounds.Budget = cmp.Or(o.Budget, packetsRankBudget)
		ranked, ok = rank.Guests(s, failing, bounds)
	} else {
		bounds.Budget, bounds.Longest = cmp.Or(o.Budget, defaultRankBudget)/fieldsShare, MostRanked(o.Budget)
		ranked, ok = rank.Rank(s, failing.Plan, bounds)
	}
	if !ok {
		return nil
	}
	u, names := &Unusual{Steps: []UnusualStep{}}, nodenames.Of(failing.Trace)
	clocks := wallclock.Of(failing.Trace)
	for _, r := range ranked {
		record := failing.Trace.At(r.Record)
		if record == nil || record.At != r.At || record.Node != r.Node { // the system is not deterministic
			return nil
		}
		step := UnusualStep{AtNS: int64(r.At), Record: r.Record, Node: r.Node.String(), Text: r.Text, Reason: clocks.In(r.Reason),
			Failing: Count(r.Failing), Passing: Count(r.Passing), Ordinary: Count(r.Ordinary), OrdinaryRuns: Count(r.OrdinaryRuns)}
		if step.Text == "" {
			step.Text = stepText(failing.Trace, clocks, record, r.Changes)
		}
		names.Replace(&step.Text, &step.Reason)
		if r.Hint {
			u.Hints = append(u.Hints, step)
		} else {
			u.Steps = append(u.Steps, step)
		}
	}
	return u
}

// MostRanked is how many records a run may have up to its violation for [Rank] with a budget; 0 is the default.
func MostRanked(budget uint64) uint64 { return cmp.Or(budget, defaultRankBudget) / 40 }

// stepText names the handler of a step by its message, and lists the first changes of the node's fields.
func stepText(t *sim.Trace, clocks *wallclock.Clocks, r *sim.Record, changes []string) string {
	const longestPayload, mostChanges = 60, 2
	name := phrase.Bare(t.NameOf(&r.Core))
	var text string
	switch {
	case r.Kind == sim.KindBoot && r.Inc > 1:
		text = fmt.Sprintf("%v restarts", r.Node)
	case r.Kind == sim.KindBoot:
		text = fmt.Sprintf("%v boots", r.Node)
	case r.Kind == sim.KindTimer:
		text = fmt.Sprintf("%v handles the timer %s", r.Node, name)
	default:
		from := r.Peer.String()
		if r.Peer == r.Node {
			from = "itself"
		}
		text = fmt.Sprintf("%v handles %s from %s", r.Node, name, from)
		if payload := cmp.Or(r.Text, t.At(r.Cause).Text); payload != "" && payload != "{}" {
			text += ": " + phrase.Cut(clocks.In(payload), longestPayload)
		}
	}
	if len(changes) > mostChanges {
		changes = append(changes[:mostChanges:mostChanges], "…")
	}
	if len(changes) > 0 {
		text += " [" + clocks.In(strings.Join(changes, ", ")) + "]"
	}
	return text
}
