package rank

import (
	"hash/maphash"
	"slices"
)

// group is the facts that are true of exactly the same steps, so the evidence cannot tell them apart.
type group struct {
	facts     []*fact
	rows      rowSet
	tally     tally
	condition bool // one of them can be the condition of a pattern
	effect    bool // and one its effect
}

// pattern is one group of facts, or an effect and a condition that are true of the same step.
type pattern struct {
	table             *table
	effect, condition *group // one may be nil
	rows              rowSet // the first words of its rows, which cover the failing run
	score             int
	tally
}

// group sorts the meaningful facts into groups.
func (t *table) group() (all []*group) {
	seed, byHash := maphash.MakeSeed(), map[uint64][]*group{} // the hash only speeds up the search
	for _, f := range t.facts {
		if !f.meaningful() || !slices.Contains(t.questions, f.question) {
			continue
		}
		rows := t.column(f)
		var h maphash.Hash
		h.SetSeed(seed)
		for _, word := range rows {
			maphash.WriteComparable(&h, word)
		}
		alike := byHash[h.Sum64()]
		i := slices.IndexFunc(alike, func(g *group) bool { return slices.Equal(g.rows, rows) })
		if i < 0 {
			i, alike = len(alike), append(alike, &group{rows: rows, tally: t.tally(rows)})
			byHash[h.Sum64()], all = alike, append(all, alike[i])
		}
		g := alike[i]
		g.facts = append(g.facts, f)
		g.condition, g.effect = g.condition || f.isCondition(), g.effect || f.isEffect()
	}
	return all
}

// isCondition reports whether a fact can follow "although".
func (f *fact) isCondition() bool {
	return f.topic < firstEffect || f.topic == disk && f.answer != writeAndSync
}

// isEffect reports whether a fact says what a step did.
func (f *fact) isEffect() bool { return f.topic >= firstEffect }

// maxPaired is how many effects, and how many conditions, of a handler are combined: the rarest ones.
const maxPaired = 48

// patterns calls visit with each pattern of the failing run that most failing runs have.
func (t *table) patterns(total counts, visit func(*pattern)) {
	frequent := func(n tally) bool {
		return n.own > 0 && 2*n.runs[failsNearby] >= total[failsNearby] && 2*n.runs.failing() > total.failing()
	}
	ownWords := (len(t.own) + 63) / 64
	var effects, conditions []*group
	t.groups = t.group()
	for _, g := range t.groups {
		if !frequent(g.tally) {
			continue
		}
		p := &pattern{table: t, rows: g.rows[:ownWords], tally: g.tally}
		if g.effect {
			p.effect, effects = g, append(effects, g)
		}
		if g.condition {
			p.condition, conditions = g, append(conditions, g)
		}
		visit(p)
	}
	both := make(rowSet, len(t.blocks))
	conditions = rarest(conditions)
	for _, e := range rarest(effects) {
		for _, c := range conditions {
			for i := range both {
				both[i] = e.rows[i] & c.rows[i]
			}
			if n := t.tally(both); frequent(n) && n != e.tally && n != c.tally {
				visit(&pattern{table: t, effect: e, condition: c, rows: slices.Clone(both[:ownWords]), tally: n})
			}
		}
	}
}

func rarest(groups []*group) []*group {
	slices.SortStableFunc(groups, func(a, b *group) int { return a.tally.elsewhere() - b.tally.elsewhere() })
	return groups[:min(len(groups), maxPaired)]
}
