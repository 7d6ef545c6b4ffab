// Package rank finds the unusual steps of a small failing run, without a build that lacks the bug.
//
// It describes each step by facts: how the message compares with the node's state, how it arrived, what the
// step changed, wrote and sent, and what a crash undid. It then counts those facts, alone and in pairs, in
// similar runs that fail, in similar runs that pass, and in the runs of other seeds. A step ranks high if it
// has a pattern that the failing runs share and the others lack, and if the run passes without it.
//
// The result is a function of the plan and the budget.
package rank

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/internal/describe/steps"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// Options say what to rank, and bound the work.
type Options struct {
	Property string      // that the plan violates
	Budget   uint64      // about as much work as simulating this many trace records
	Longest  uint64      // the most records that the failing run of handlers may have
	Stop     func() bool // asked between runs; if it returns true, there is no result
	Shown    []uint64    // the records of the steps that an outline has; nil: there are no hints

	// Spent is the percentage of the caller's time that has passed. Each kind of run gets its share of that too. It may be nil.
	Spent func() uint64
}

// Step is an unusual step.
type Step struct {
	Record  uint64 // that begins it
	At      sim.Time
	Node    sim.NodeID
	Text    string // of a guest: its log line or message
	Reason  string
	Changes []string // of the node's fields, such as "term 1 → 2"
	Hint    bool     // it is one of the best that are not in Options.Shown

	Failing, Passing Count // runs that have a step like it
	OrdinaryRuns     Count // likewise, of the passing runs of other seeds
	Ordinary         Count // steps of the same handler in those runs
}

// Count is how many of a number of runs or steps have a pattern.
type Count struct{ With, Of int }

// top is how many steps are reported.
const top = 3

// Rank returns the most unusual steps of a failing plan's run, the most unusual first, and then the hints. It returns
// false if it was stopped, or the plan does not fail within Options.Longest.
func Rank(s reduce.Subject, plan faults.Plan, o Options) ([]Step, bool) {
	plan.Expect = nil
	e := &evidence{Options: o, subject: s, plan: plan, judge: reduce.NewJudgeOf(s, o.Property), only: o.Property, world: sim.New(sim.Config{}),
		recorder: steps.NewRecorder(), maxLen: o.Longest, byKey: map[handlerKey]*table{}, hashes: map[uint64]bool{}}
	if !e.describe() {
		return nil, false
	}
	e.gather()
	all := e.candidates()
	e.spend(forSkipping, func(k uint64) bool {
		if int(k) < len(all) && e.spare(all[k].step) {
			all[k].score += ifSpare
		}
		return int(k) < len(all)
	})
	if e.Stop() {
		return nil, false
	}
	var out []Step
	hints := e.hints(all)
	order(all)
	for _, c := range all[:min(top, len(all))] {
		out = append(out, e.report(c))
	}
	return append(out, hints...), true
}

// hints returns the best steps that the outline lacks. A node's first boot is never one.
func (e *evidence) hints(all []*candidate) (out []Step) {
	var lacking []*candidate
	for _, c := range all {
		starts := c.Kind == sim.KindBoot && c.Inc == 1
		if e.Shown != nil && !starts && !slices.Contains(e.Shown, c.Record) {
			lacking = append(lacking, new(*c)) // order changes the scores
		}
	}
	order(lacking)
	for _, c := range lacking[:min(top, len(lacking))] {
		hint := e.report(c)
		hint.Hint = true
		out = append(out, hint)
	}
	return out
}

// order moves the best steps to the front. It prefers a variety of handlers.
func order(all []*candidate) {
	for i := range min(top, len(all)) {
		sortByScore(all[i:])
		for _, c := range all[i+1:] {
			if c.pattern.table == all[i].pattern.table {
				c.score += ifSameHandler
			}
		}
	}
}

// candidate is a step of the failing run, with its best pattern.
type candidate struct {
	*step
	pattern *pattern
	score   int
}

// candidates returns the steps that have an unusual pattern, the best first. For the step that violates
// an invariant, a common pattern will do. None counts that all similar passing runs have too.
func (e *evidence) candidates() (all []*candidate) {
	best := map[*step]*pattern{}
	for _, t := range e.tables {
		t.patterns(e.total, func(p *pattern) {
			if n := e.total.passing(); n > 0 && p.runs.passing() == n {
				return
			}
			p.score = p.weigh(e.total)
			unusual := p.unusual(e.total)
			for row := range p.rows.all {
				s := t.own[row]
				if (unusual || s.Step == e.violating) && (best[s] == nil || p.score > best[s].score) {
					best[s] = p
				}
			}
		})
	}
	for i := range e.steps {
		if s := &e.steps[i]; best[s] != nil {
			all = append(all, &candidate{s, best[s], best[s].score + e.prior(i)})
		}
	}
	sortByScore(all)
	return all
}

func sortByScore(all []*candidate) {
	slices.SortFunc(all, func(a, b *candidate) int {
		return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(b.Record, a.Record))
	})
}

func (e *evidence) report(c *candidate) Step {
	p := c.pattern
	return Step{Record: c.Record, At: c.At, Node: c.Node, Reason: c.reason(), Changes: c.changes(),
		Failing: Count{p.runs.failing(), e.total.failing()}, Passing: Count{p.runs.passing(), e.total.passing()},
		Ordinary: Count{p.ordinary, p.table.ordinary}, OrdinaryRuns: Count{p.runs[ordinary], e.total[ordinary]}}
}
