package cli

import (
	"fmt"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/text"

	"distsim/internal/files"
	"distsim/internal/text/english"
	"distsim/internal/zoo"
)

// listZoo says what bugs there are.
func (a *app) listZoo(patches []*zoo.Patch, asJSON bool) error {
	if asJSON {
		all := make([]zoo.Facts, len(patches))
		for i, p := range patches {
			all[i] = p.Facts()
		}
		return a.out.json(all)
	}
	t := a.sheet("zoo", "name", "scenario", "bug", "violates")
	for _, p := range patches {
		t.row(p.Zoo, p.Short(), huntedIn(p), p.Shows, strings.Join(p.Breaks, ", "))
	}
	list := t.String()
	if width := a.term.width; width > 0 && text.LongestLineLen(list) > width {
		list = zooParagraphs(patches, width)
	}
	a.out.printf("%s", list)
	return nil
}

// huntedIn is the scenario of a bug, with its settings.
func huntedIn(p *zoo.Patch) string {
	return strings.Join(append([]string{p.Scenario}, p.Settings()...), " ")
}

// zooParagraphs lists the bugs on a terminal that is too narrow for a row each.
func zooParagraphs(patches []*zoo.Patch, width int) string {
	const indent = "     "
	var b strings.Builder
	for _, p := range patches {
		fmt.Fprintf(&b, "%3d  %s\n", p.Zoo, p.Short())
		for _, paragraph := range []string{p.Shows, "scenario: " + huntedIn(p), "violates: " + strings.Join(p.Breaks, ", ")} {
			for line := range strings.Lines(text.WrapSoft(paragraph, max(24, width-len(indent)))) {
				fmt.Fprintln(&b, indent+strings.TrimSpace(line))
			}
		}
	}
	return b.String()
}

// showZoo prints a row for each bug, then what went wrong.
func (a *app) showZoo(rep *zoo.Report) {
	a.out.printf("\n")
	header := []any{"zoo", "name", "violated"}
	for _, base := range rep.Bases {
		header = append(header, fmt.Sprintf("from seed %d", base))
	}
	t := a.sheet(append(header, "without the bug")...)
	for i := range rep.Bugs {
		t.row(zooRow(&rep.Bugs[i], len(rep.Bases))...)
	}
	a.out.printf("%s\n", t)
	for i := range rep.Bugs {
		for _, problem := range problems(&rep.Bugs[i]) {
			a.out.printf("%s: %s\n", rep.Bugs[i].Name, oneLine(problem))
		}
	}
	a.out.printf("A bug counts as found if every hunt finds it within %v of CPU time, and the same seeds pass without it.\n", time.Duration(rep.CPULimitNS))
	a.showKept(rep)
}

// bugsFound is the reason for the verdict.
func bugsFound(rep *zoo.Report) string {
	found, skipped := 0, 0
	for i := range rep.Bugs {
		if b := &rep.Bugs[i]; rep.BlackBox && b.InvariantOnly != "" {
			skipped++
		} else if b.OK {
			found++
		}
	}
	hunted := len(rep.Bugs) - skipped
	line := fmt.Sprintf("%d of %s found", found, english.Plural(uint64(hunted), "bug"))
	if skipped > 0 {
		line += fmt.Sprintf("; %d more visible only to an invariant", skipped)
	}
	return line
}

// zooRow is a bug in the table: what broke, for each base the seeds tried and their
// processor time, and the control.
func zooRow(b *zoo.Bug, bases int) []any {
	row := []any{b.Zoo, strings.TrimPrefix(b.Name, fmt.Sprint(b.Zoo)+"-"), broken(b)}
	for i := range bases {
		cell := "-"
		if i < len(b.Hunts) {
			cell = huntCell(&b.Hunts[i])
		}
		row = append(row, cell)
	}
	return append(row, controlCell(b.Control))
}

func controlCell(c *zoo.Control) string {
	switch {
	case c == nil:
		return "-"
	case !c.Clean:
		return "FAIL"
	}
	return "PASS, " + english.Plural(c.Seeds, "seed")
}

func huntCell(h *zoo.Hunt) string {
	so := fmt.Sprintf("%s, %.2fs", english.Plural(h.Seeds, "seed"), time.Duration(h.CPUNS).Seconds())
	if !h.Found {
		return "not found in " + so
	}
	return so
}

// broken lists the properties that the hunts found broken, as they came.
func broken(b *zoo.Bug) string {
	var names []string
	seen := map[string]bool{}
	for _, h := range b.Hunts {
		if f := h.Failure; f != nil && !seen[f.Property] {
			seen[f.Property] = true
			names = append(names, f.Property)
		}
	}
	if names == nil {
		return "-"
	}
	return strings.Join(names, ", ")
}

func problems(b *zoo.Bug) []string {
	var all []string
	for _, h := range b.Hunts {
		if !h.Found {
			all = append(all, fmt.Sprintf("not found from seed %d: %s", h.Base, h.Problem))
		}
	}
	if c := b.Control; c != nil && !c.Clean {
		all = append(all, c.Problem)
	}
	return all
}

func (a *app) showKept(rep *zoo.Report) {
	for _, b := range rep.Bugs {
		for _, h := range b.Hunts {
			if h.Failure != nil && h.Failure.Artifact != "" {
				a.out.printf("saved %s\n", files.Arg(h.Failure.Artifact))
			}
		}
	}
}
