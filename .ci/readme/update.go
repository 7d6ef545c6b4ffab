package main

import (
	"slices"
	"strings"
	"unicode"
)

// gap is the line of a page that stands for any number of lines.
const gap = "…"

// rewrite replaces the output of each step of a page by the lines in shown.
func rewrite(text string, steps []step, shown [][]string) string {
	lines := strings.Split(text, "\n")
	for i, s := range slices.Backward(steps) {
		if !s.hidden {
			lines = slices.Replace(lines, s.line, s.line+len(s.want), shown[i]...)
		}
	}
	return strings.Join(lines, "\n")
}

// refresh returns the lines that a page should show for the output got, if it shows want today.
// It keeps the gaps, and the lines that still match. The lines between two gaps are replaced by
// the part of the output that resembles them most.
func refresh(got, want []string) []string {
	if matches(got, want) {
		return want
	}
	// best[w][g] is the first move of the best alignment of want[w:] with got[g:].
	best := make([][]move, len(want)+1)
	for w := len(want); w >= 0; w-- {
		best[w] = make([]move, len(got)+1)
		for g := len(got); g >= 0; g-- {
			for i, m := range moves(got[g:], want[w:]) {
				m.score += best[w+m.want][g+m.got].score
				if i == 0 || m.score > best[w][g].score {
					best[w][g] = m
				}
			}
		}
	}
	var lines []string
	for w, g := 0, 0; w < len(want) || g < len(got); {
		m := best[w][g]
		lines = append(lines, m.shown...)
		w += m.want
		g += m.got
	}
	return slices.CompactFunc(lines, func(a, b string) bool { return a == gap && b == gap })
}

// A move is a step of an alignment.
type move struct {
	want, got int      // how many lines of each it takes
	shown     []string // what the page gets for them
	score     int
}

// The scores of moves. A changed line scores its similarity, less that which unrelated lines can have by chance.
const (
	keptScore   = 100
	addedScore  = -10
	chanceScore = 30
)

// moves lists the ways to begin an alignment.
func moves(got, want []string) []move {
	var all []move
	if len(want) > 0 && want[0] == gap {
		all = append(all, move{want: 1, shown: want[:1]})
		if len(got) > 0 {
			all = append(all, move{got: 1})
		}
		return all
	}
	if len(want) > 0 && len(got) > 0 {
		pair := move{want: 1, got: 1, shown: want[:1], score: keptScore}
		if !matches(got[:1], want[:1]) {
			pair.shown = got[:1]
			pair.score = similarity(got[0], want[0]) - chanceScore
		}
		all = append(all, pair)
	}
	if len(want) > 0 {
		all = append(all, move{want: 1})
	}
	if len(got) > 0 {
		all = append(all, move{got: 1, shown: got[:1], score: addedScore})
	}
	return all
}

// similarity is the percentage of two lines' words that both have. Numbers do not count, since they change most often.
func similarity(a, b string) int {
	separator := func(r rune) bool { return !unicode.IsLetter(r) }
	first := strings.FieldsFunc(a, separator)
	second := strings.FieldsFunc(b, separator)
	total := len(first) + len(second)
	shared := 0
	for _, word := range first {
		if i := slices.Index(second, word); i >= 0 {
			second = slices.Delete(second, i, i+1)
			shared += 2
		}
	}
	return 100 * shared / max(total, 1)
}
