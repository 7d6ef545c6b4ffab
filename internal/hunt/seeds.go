package hunt

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// A Span is a range of seeds, with both its ends.
type Span struct{ From, To uint64 }

// Gaps are the spans that a list of seeds leaves out between its first and its last, in order. A plain range has none.
type Gaps []Span

// ParseSeeds reads --seeds and SIM_SEEDS: a count N, which means 1-N, or a list of seeds and ranges such as 8,9,19-20.
// The seeds run in ascending order, each once.
func ParseSeeds(text string) (from, to uint64, gaps Gaps, err error) {
	if !strings.ContainsAny(text, ",-") {
		if to, err = ParseSeed(text); err == nil && to == 0 {
			err = errors.New("the number of seeds must be positive")
		}
		return 1, to, nil, err
	}
	var spans []Span
	for i, part := range strings.Split(text, ",") {
		s, err := parseSpan(part)
		if err != nil {
			return 0, 0, nil, err
		}
		if i > 0 && len(part) == 3 && part[0] == '0' && s.From == s.To {
			return 0, 0, nil, errors.New("a comma separates seeds, so write a count without commas")
		}
		spans = append(spans, s)
	}
	slices.SortFunc(spans, func(a, b Span) int { return cmp.Compare(a.From, b.From) })
	from, to = spans[0].From, spans[0].To
	for _, s := range spans[1:] {
		if s.From > to && s.From-to > 1 {
			gaps = append(gaps, Span{to + 1, s.From - 1})
		}
		to = max(to, s.To)
	}
	return from, to, gaps, nil
}

// SeedForms is what ParseSeeds wants, for messages.
const SeedForms = "a count such as 500, a range such as 1-500, or a list such as 8,9,19-20"

func parseSpan(text string) (s Span, err error) {
	first, last, isRange := strings.Cut(text, "-")
	if s.From, err = ParseSeed(first); err != nil || !isRange {
		return Span{s.From, s.From}, err
	}
	if s.To, err = ParseSeed(last); err == nil && s.From > s.To {
		err = fmt.Errorf("the range is empty: %d comes after %d", s.From, s.To)
	}
	return s, err
}

// ParseSeed reads one seed.
func ParseSeed(text string) (uint64, error) {
	n, err := strconv.ParseUint(text, 10, 64)
	switch {
	case err == nil:
		return n, nil
	case errors.Is(err, strconv.ErrRange):
		return 0, fmt.Errorf("%s is too large: the last seed is %d", text, uint64(math.MaxUint64))
	case text == "":
		return 0, errors.New("a seed is missing")
	}
	return 0, fmt.Errorf("%q is not a seed", text)
}

// Skip is the first seed from one on that is in no gap.
func (g Gaps) Skip(seed uint64) uint64 {
	for _, s := range g {
		if s.From <= seed && seed <= s.To {
			return s.To + 1
		}
	}
	return seed
}

// Index is the place of a seed in the list that begins at first, from 0.
func (g Gaps) Index(first, seed uint64) uint64 {
	n := seed - first
	for _, s := range g {
		if first < s.From && s.To < seed {
			n -= s.To - s.From + 1
		}
	}
	return n
}

// At is the inverse of Index.
func (g Gaps) At(first, index uint64) uint64 {
	seed := first + index
	for _, s := range g {
		if first < s.From && s.From <= seed {
			seed += s.To - s.From + 1
		}
	}
	return seed
}

// Text names the seeds from first to last as ParseSeeds reads them, such as "8-9,19". One seed is "8-8", since "8" is a count.
func (g Gaps) Text(first, last uint64) string {
	var parts []string
	add := func(from, to uint64) {
		parts = append(parts, strings.TrimPrefix(fmt.Sprintf("%d-%d", from, to), fmt.Sprint(to, "-")))
	}
	for _, s := range g {
		if first < s.From && s.To < last {
			add(first, s.From-1)
			first = s.To + 1
		}
	}
	if parts == nil {
		return fmt.Sprintf("%d-%d", first, last)
	}
	add(first, last)
	return strings.Join(parts, ",")
}
