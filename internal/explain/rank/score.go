package rank

import (
	"math/bits"

	"distsim/sim"
)

// Scores are logarithms of odds, in hundredths. The weights in this file were fitted to the zoo and the
// fixtures by logistic regression, and rounded; .ci/explaineval measures the result.
// Do not fit them to the held-out bugs.

// weigh scores a pattern. Terms that are the same for all patterns of a run do not affect the order.
func (p *pattern) weigh(total counts) int {
	rarity := func(c class) int { return surprise(p.runs[c], total[c]) }
	score := -200*rarity(failsNearby) - 90*rarity(failsApart) - 200*rarity(failsAlike) + // failing runs should have it
		45*rarity(passesAlike) + 40*rarity(ordinary) + 5*p.stepRarity() - // and others should not
		40*surprise(total.passing()-p.runs.passing(), total.passing()) - // what the plan always does is no evidence
		110*log2(p.own) // nor what the failing run does many times
	score /= 100
	if p.effect != nil {
		score -= 80 * p.effect.nesting()
	}
	if p.condition != nil && p.condition != p.effect {
		score -= 80 * p.condition.nesting()
		if p.effect != nil {
			score -= 35 // among many pairs, some fit by chance
		}
	}
	return score
}

// stepRarity is how rare a pattern is among the handler's steps in the runs of other seeds.
func (p *pattern) stepRarity() int {
	return surprise(p.elsewhere(), p.table.ordinary+p.table.apart)
}

// unusual reports whether most passing runs lack the pattern, or most steps of its handler do.
func (p *pattern) unusual(total counts) bool {
	atMost := func(with, of, part int) bool { return of > 0 && part*with <= of }
	return atMost(p.runs.passing(), total.passing(), 2) || atMost(p.runs[ordinary], total[ordinary], 2) ||
		atMost(p.elsewhere(), p.table.ordinary+p.table.apart, 3)
}

// nesting is how deep inside the node the fields of a group's simplest fact are. Facts about the
// buffers of a library are mostly chance.
func (g *group) nesting() int {
	least := 3
	for _, f := range g.facts {
		n := 0
		if f.fa != nil {
			n = f.fa.Nesting()
		}
		switch f.topic {
		case messageValue, messageToState, sentValue, sentToState, sentToGot: // the name begins with the message's type
			n--
		}
		if f.fb != nil {
			n = max(n, f.fb.Nesting())
		}
		least = min(least, max(n, 0))
	}
	return least
}

// prior scores the i-th step of the failing run apart from its patterns. It prefers steps that come late, change
// the state or violate an invariant.
func (e *evidence) prior(i int) int {
	s, score := &e.steps[i], 125*i/len(e.steps)
	for _, term := range []struct {
		applies bool
		weight  int
	}{
		{s.Step == e.violating, 135},
		{s.arrivals&^(1<<repeated|1<<afterRestart) != 0, 140},
		{s.Kind == sim.KindBoot && s.Inc > 1, 115},
		{s.Kind == sim.KindTimer, 110},
		{len(changed(s)) > 0, 130},
		{len(s.Sent) > 0, 70},
		{s.Node.IsClient(), -80},
	} {
		if term.applies {
			score += term.weight
		}
	}
	return score
}

const (
	ifSpare       = -70  // the run fails just as well without the step
	ifSameHandler = -100 // for each step of the same handler that is reported before it
)

// surprise is -log2 of the share with/of, in hundredths. Half a case is added, so that it is finite.
func surprise(with, of int) int { return log2(2*of+2) - log2(2*with+1) }

// log2 is the binary logarithm of x ≥ 1 in hundredths. It uses no floats, so it is the same on every machine.
func log2(x int) int {
	const precision = 30
	whole := bits.Len64(uint64(x)) - 1
	y, fraction := uint64(x)<<(62-whole)>>(62-precision), 0 // x / 2^whole
	for range 10 {
		if y, fraction = y*y>>precision, fraction<<1; y >= 2<<precision {
			y, fraction = y>>1, fraction+1
		}
	}
	return 100*whole + 100*fraction>>10
}
