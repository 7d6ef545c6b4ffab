package levels

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/checker/internal/gallop"
	"distsim/sim/history"
)

// sequential looks for one order of all operations that keeps that of each client.
func (g *graph) sequential(opt Options) checker.Result {
	r := g.guarantee(Causal)
	r.Property = Sequential.String()
	if r.Verdict == checker.Violated { // then there is no such order
		return r
	}
	if int64(len(g.events))*int64(g.sessions) > mostSearchSize {
		r.Verdict = checker.Unknown
		r.Detail = fmt.Sprintf("undecided: %d operations in %d sessions are too many to search (each write with an unknown outcome counts as a session); check a shorter history", len(g.events), g.sessions)
		return r
	}
	budget := int64(cmp.Or(opt.Budget, checker.DefaultBudget))
	ranks := g.ranks(opt.Writes)
	s := newSearch(g, ranks, g.sequences(len(g.events), nil), budget)
	found := s.run()
	r.Steps = s.steps
	switch {
	case found:
		r.Detail = fmt.Sprintf("the %d operations have a legal order that preserves each client's order", r.Checked)
	case s.steps >= budget:
		r.Verdict = checker.Unknown
		r.Detail = fmt.Sprintf("undecided: searching an order of the %d operations used up the budget of %d steps; raise the budget, or check a shorter run", r.Checked, budget)
	case s.gaveUp():
		r.Verdict = checker.Unknown
		r.Detail = fmt.Sprintf("undecided: searching an order of the %d operations in %d sessions needs too much memory; check a shorter history", r.Checked, g.sessions)
	default:
		r.Verdict, r.Anomaly = checker.Violated, "no common order"
		r.Evidence.Anomaly = r.Anomaly
		r.Detail, r.Ops = g.disorder(ranks, budget)
	}
	return r
}

// mostSearchSize bounds events times sessions, as each step of the search looks at every session.
var mostSearchSize int64 = 100_000_000

// ranks says how early each write should come: as the store says, or as it was asked for.
func (g *graph) ranks(proposed []history.ID) []int {
	place := make(map[history.ID]int, len(proposed))
	for i, id := range proposed {
		place[id] = i + 1
	}
	ranks := make([]int, len(g.events))
	for i := range ranks {
		if ranks[i] = place[g.events[i].op.ID]; ranks[i] == 0 {
			ranks[i] = len(proposed) + 1 + i
		}
	}
	return ranks
}

// sequences are the events of each session, of the first n and without some gets.
func (g *graph) sequences(n int, without map[int32]bool) [][]int32 {
	out := make([][]int32, g.sessions)
	for i := range g.events[:n] {
		if e := &g.events[i]; !e.hidden && !without[int32(i)] {
			out[e.session] = append(out[e.session], int32(i))
		}
	}
	return out
}

// disorder names the get that completed the shortest history without an order, and those that
// exclude it.
func (g *graph) disorder(ranks []int, budget int64) (detail string, named []history.Op) {
	impossible := func(n int, without map[int32]bool, limit int64) (bool, int64) {
		s := newSearch(g, ranks, g.sequences(n, without), limit)
		return !s.run() && !s.gaveUp(), s.steps
	}
	n := 1 + gallop.First(0, len(g.events)-1, func(i int) bool {
		if i+1 == len(g.events) { // that is known, and may have taken long
			return true
		}
		none, _ := impossible(i+1, nil, min(budget, sparingBudget/4))
		return none
	})
	var needed []int32
	for i := range int32(n - 1) {
		if e := &g.events[i]; !e.hidden && !e.write {
			needed = append(needed, i)
		}
	}
	without, left := map[int32]bool{}, int64(sparingBudget)
	for size := len(needed); size > 0 && left > 0; size /= 2 {
		for from := 0; from < len(needed) && left > 0; {
			group := needed[from:min(from+size, len(needed))]
			for _, i := range group {
				without[i] = true
			}
			none, steps := impossible(n, without, min(left, sparingBudget/20))
			left -= steps + int64(n)/10
			if none {
				needed = slices.Delete(needed, from, from+len(group))
				continue
			}
			for _, i := range group {
				delete(without, i)
			}
			from += size
		}
	}
	named = []history.Op{*g.events[n-1].op}
	for _, i := range needed {
		named = append(named, *g.events[i].op)
	}
	detail = fmt.Sprintf("no common order: no total order that preserves each client's order explains %v", named[0])
	if len(needed) > 6 {
		return fmt.Sprintf("%s together with %d earlier results", detail, len(needed)), named
	}
	for i, o := range named[1:] {
		detail += map[bool]string{true: " together with ", false: ", "}[i == 0] + o.String()
	}
	return detail, named
}

// sparingBudget is how many steps it may take to name few answers.
const sparingBudget = 400_000
