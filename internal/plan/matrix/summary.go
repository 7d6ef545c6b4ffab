package matrix

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// listed is how many cells a summary names for each result. JSON and the HTML report have all.
const listed = 5

// Headline says how many cells are done.
func (r *Report) Headline() string {
	done := r.With(Passed, Warned, Suspect, Failed)
	return fmt.Sprintf("%d of %d cells of the fault matrix", len(done), len(r.Cells))
}

// Lines say what is done and what is left. A nil Report has none.
func (r *Report) Lines() []string {
	if r == nil {
		return nil
	}
	lines := []string{r.Progress()}
	lines = append(lines, named("failed", r.With(Failed))...)
	lines = append(lines, named("suspect", r.With(Suspect))...)
	lines = append(lines, named("in doubt", r.With(Warned))...)
	if n := len(r.With(Skipped)); n > 0 {
		lines = append(lines, fmt.Sprintf("%d skipped, since the cells before them fail with one cause; they run once that is fixed", n))
	}
	lines = append(lines, named("never struck", r.With(Missed))...)
	if len(r.With(Missed)) > 0 {
		lines = append(lines, "a cell that never struck is untested: its request, reply or connection did not come while the fault waited")
	}
	return append(lines, r.Rest())
}

// Progress says how many cells are done, also for each kind.
func (r *Report) Progress() string {
	return fmt.Sprintf("%d of %d cells are done: %s", len(r.With(Passed, Warned, Suspect, Failed)), len(r.Cells), r.shares())
}

// Rest says what is left, and what that costs.
func (r *Report) Rest() string {
	left := r.With(Left)
	if len(left) == 0 {
		return "none is left, which is no proof: a cell has one fault at one moment; later seeds combine faults at random"
	}
	cost := time.Duration(float64(Cost(left)) * cmp.Or(r.Slowdown, 1))
	return fmt.Sprintf("%d left, in %s; they take about %v of CPU time", len(left), SeedsOf(left), Roughly(cost))
}

// shares counts the cells that are done, for each column of requests and for all servers.
func (r *Report) shares() string {
	var parts []string
	add := func(label string, has func(Entry) bool) {
		all := slices.DeleteFunc(slices.Clone(r.Cells), func(e Entry) bool { return !has(e) })
		done := slices.DeleteFunc(slices.Clone(all), func(e Entry) bool { return !e.Result.IsDone() })
		if len(all) > 0 {
			parts = append(parts, fmt.Sprintf("%s %d/%d", label, len(done), len(all)))
		}
	}
	for _, column := range RequestColumns {
		add(string(column), func(e Entry) bool { return e.Column == column })
	}
	add("faults of servers", func(e Entry) bool { return e.IsOfServer() })
	return strings.Join(parts, ", ")
}

// named has a line for each of the first cells.
func named(label string, cells []Entry) (lines []string) {
	const longest = 110 // runes of a name
	for _, e := range cells[:min(len(cells), listed)] {
		name := []rune(e.Name())
		if len(name) > longest {
			name = append(name[:longest-1], '…')
		}
		line := label + ": " + string(name)
		if e.Plan != "" {
			line += " (" + e.Plan + ")"
		}
		lines = append(lines, line)
	}
	if more := len(cells) - listed; more > 0 {
		lines = append(lines, fmt.Sprintf("%s: %d more", label, more))
	}
	return lines
}

// SeedsOf is the range of the seeds of some cells.
func SeedsOf(cells []Entry) string {
	first, last := cells[0].Seed, cells[0].Seed
	for _, e := range cells {
		first, last = min(first, e.Seed), max(last, e.Seed)
	}
	if first == last {
		return fmt.Sprint("seed ", first)
	}
	return fmt.Sprintf("seeds %d-%d", first, last)
}

// Roughly keeps the digits of an estimate that mean something.
func Roughly(d time.Duration) time.Duration {
	switch {
	case d >= 5*time.Minute:
		return d.Round(time.Minute)
	case d >= 30*time.Second:
		return d.Round(10 * time.Second)
	}
	return max(d.Round(time.Second), time.Second)
}
