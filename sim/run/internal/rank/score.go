package rank

import "math/bits"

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

// surprise is -log2 of the share with/of, in hundredths. Half a case is added, so that it is finite.
func surprise(with, of int) int { return log2(2*of+2) - log2(2*with+1) }

func (p *pattern) weigh(total counts) int {
	failing := surprise(p.runs[failsNearby], total[failsNearby])*4 + surprise(p.runs[failsApart], total[failsApart])/2
	rare := log2(2*p.ordinary+1+6*total[ordinary]+6) - log2(2*p.ordinary+1)
	nearby := surprise(p.runs.passing(), total.passing())
	lacking := surprise(total.passing()-p.runs.passing(), total.passing()) / 2
	score := log2(rare+nearby+1) - failing - lacking
	if p.effect != nil && p.condition != nil && p.effect != p.condition {
		score -= 15
	}
	return score
}

func (c *candidate) score() int {
	score := c.patterns[0].score
	if c.skipped == spare {
		score -= 100
	}
	if !c.inPast {
		score -= 100
	}
	return score
}
