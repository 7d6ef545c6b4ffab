package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"distsim/.ci/explaineval/score"
	"distsim/internal/shrink/reduce"
)

const legend = `A cell has one entry for each run. A run with a note counts as a miss.
faulty/steps  faulty steps, and all steps up to the failure
last 3        baseline: one of the last three steps of servers is faulty
random 3      baseline: the chance that one of three random steps is faulty
place         of the first faulty step among the unusual ones
printed       the outline or its hints have a decisive step
faults        of the shrunk run
CPU           seconds for the ranking
`

// column is one measure: its entry for a run, and its total over runs.
type column struct {
	title string
	entry func(*score.Result) string
	total func([]*score.Result) string
}

func (o *options) columns() []column {
	all := []column{
		{"faulty/steps", func(r *score.Result) string { return fmt.Sprintf("%d/%d", r.Faulty, r.Steps) },
			mean(func(r *score.Result) float64 { return float64(r.Faulty) / float64(max(1, r.Steps)) })},
		yesOrNo("last 3", func(r *score.Result) bool { return r.LastThree }),
		{"random 3", func(r *score.Result) string { return fmt.Sprintf("%.0f%%", 100*r.Chance()) }, mean((*score.Result).Chance)},
		{"place",
			func(r *score.Result) string { return strings.Replace(fmt.Sprint(r.Ranking.Place), "0", "-", 1) },
			func(runs []*score.Result) string {
				return "first in " + share(runs, func(r *score.Result) bool { return r.Ranking.Place == 1 }) +
					", in the top three in " + share(runs, func(r *score.Result) bool { return r.Ranking.Place > 0 })
			}},
	}
	if o.explain {
		all = append(all, yesOrNo("printed", func(r *score.Result) bool { return r.Ranking.Printed }),
			column{"faults", func(r *score.Result) string { return fmt.Sprint(r.Ranking.Faults) }, faultTotals})
	}
	return append(all, column{"CPU",
		func(r *score.Result) string { return fmt.Sprintf("%.1f", r.Ranking.CPU.Seconds()) },
		func(runs []*score.Result) string {
			var times []time.Duration
			for _, r := range runs {
				times = append(times, r.Ranking.CPU)
			}
			slices.Sort(times)
			return fmt.Sprintf("median %.1fs, at most %.1fs", times[len(times)/2].Seconds(), times[len(times)-1].Seconds())
		}})
}

func faultTotals(runs []*score.Result) string {
	sum := 0
	for _, r := range runs {
		sum += r.Ranking.Faults
	}
	isReadable := func(r *score.Result) bool { return r.Steps > 0 && r.Ranking.Faults <= reduce.ReadableFaults }
	return fmt.Sprintf("%d in all, at most %d in %s", sum, reduce.ReadableFaults, share(runs, isReadable))
}

func yesOrNo(title string, holds func(*score.Result) bool) column {
	return column{title, func(r *score.Result) string {
		if holds(r) {
			return "y"
		}
		return "-"
	}, func(runs []*score.Result) string { return share(runs, holds) }}
}

func share(runs []*score.Result, holds func(*score.Result) bool) string {
	n := 0
	for _, r := range runs {
		if holds(r) {
			n++
		}
	}
	return fmt.Sprintf("%d (%.0f%%)", n, 100*float64(n)/float64(len(runs)))
}

func mean(of func(*score.Result) float64) func([]*score.Result) string {
	return func(runs []*score.Result) string {
		sum := 0.0
		for _, r := range runs {
			sum += of(r)
		}
		return fmt.Sprintf("%.0f%% on average", 100*sum/float64(len(runs)))
	}
}

// report prints a table with totals for each set.
func (o *options) report(out io.Writer, bugs []*bug, results [][]*score.Result) {
	columns, w := o.columns(), tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	for _, set := range allSets {
		var rows []string
		var all []*score.Result
		for i, b := range bugs {
			runs := slices.DeleteFunc(slices.Clone(results[i]), func(r *score.Result) bool { return r == nil })
			if b.set == set && len(runs) > 0 {
				rows, all = append(rows, row(b.name, columns, runs)), append(all, runs...)
			}
		}
		if len(all) == 0 {
			continue
		}
		fmt.Fprint(w, set)
		for _, c := range columns {
			fmt.Fprint(w, "\t", c.title)
		}
		fmt.Fprintf(w, "\tnotes\n%s\n\n%s: %d bugs, %d runs\n", strings.Join(rows, "\n"), set, len(rows), len(all))
		for _, c := range columns {
			fmt.Fprintf(w, "  %s\t%s\n", c.title, c.total(all))
		}
		fmt.Fprintln(w)
	}
	w.Flush()
	fmt.Fprint(out, legend)
}

func row(name string, columns []column, runs []*score.Result) string {
	cells := []string{name}
	for _, c := range columns {
		var entries []string
		for _, r := range runs {
			entries = append(entries, c.entry(r))
		}
		cells = append(cells, strings.Join(entries, " "))
	}
	var notes []string
	for _, r := range runs {
		if r.Problem != "" && !slices.Contains(notes, r.Problem) {
			notes = append(notes, r.Problem)
		}
	}
	return strings.Join(append(cells, strings.Join(notes, "; ")), "\t")
}
