package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"

	"distsim/scenarios"
)

// The catalog is `simctl list` for people: a section for each problem, and in it
// families of scenarios that name each other as twins, the broken ones first.

// meanings says what each of scenarios.Problems is.
var meanings = map[string]string{
	"split-brain":        "two nodes lead at the same time",
	"livelock":           "all nodes are busy, and nothing gets done",
	"data-inconsistency": "clients see lost, stale or contradictory data",
	"single-writer":      "two nodes write at once, or the only writer is too slow",
	"blocking":           "nodes wait for a failed one and keep their locks",
}

// kind is what a scenario is to a user who looks for one to run; a family is listed
// in this order.
type kind int

const (
	faulty    kind = iota
	sometimes      // broken with some seeds
	sound
	comparison
)

var kindNames = [...]string{faulty: "always fails", sometimes: "fails on some seeds", sound: "passes", comparison: "experiment"}

func kindOf(s *scenarios.Scenario) kind {
	promised := func(p scenarios.Promise) bool {
		return slices.ContainsFunc(declared(s), func(l listedPromise) bool { return l.Promise == p.String() })
	}
	switch {
	case s.Vary != nil:
		return comparison
	case promised(scenarios.AlwaysFails):
		return faulty
	case promised(scenarios.SometimesFails), promised(scenarios.Open):
		return sometimes
	default:
		return sound
	}
}

// entry is a line of the catalog.
type entry struct {
	kind kind
	*scenarios.Scenario
}

// families puts scenarios together that are linked by their twins.
func families(chosen []*scenarios.Scenario) [][]entry {
	var out [][]entry
	for _, s := range chosen {
		linked := func(family []entry) bool {
			return slices.ContainsFunc(family, func(e entry) bool { return e.Twin == s.Name || s.Twin == e.Name })
		}
		var joined []entry
		var apart [][]entry
		for _, family := range out {
			if linked(family) {
				joined = append(joined, family...)
			} else {
				apart = append(apart, family)
			}
		}
		out = append(apart, append(joined, entry{kindOf(s), s}))
	}
	for _, family := range out {
		slices.SortStableFunc(family, byKind)
	}
	return out
}

func byKind(a, b entry) int { return int(a.kind - b.kind) }

// catalog lists scenarios under the problem that was asked for, or each family under
// the one that its first member is mainly about. A width of 0 wraps nothing.
func catalog(chosen []*scenarios.Scenario, asked string, width int) string {
	sections := map[string]*section{}
	page := layout{width: width}
	for _, s := range chosen {
		page.names = max(page.names, len(s.Name))
	}
	for _, family := range families(chosen) {
		problem := asked
		if problem == "" && len(family[0].Problems) > 0 {
			problem = family[0].Problems[0]
		}
		if sections[problem] == nil {
			sections[problem] = &section{}
		}
		sections[problem].add(family)
	}
	var b strings.Builder
	for _, problem := range append(scenarios.Problems(), "") {
		if s := sections[problem]; s != nil {
			b.WriteString(sectionTitle(problem, len(sections)))
			for _, p := range s.paragraphs {
				slices.SortStableFunc(p, byKind)
				b.WriteString(page.paragraph(p) + "\n")
			}
		}
	}
	return b.String() + page.legend()
}

// section is what is listed under one problem.
type section struct {
	paragraphs [][]entry
	single     bool // the last one has scenarios without a twin
}

// add begins a paragraph, except that scenarios without a twin share one.
func (s *section) add(family []entry) {
	single := len(family) == 1
	if single && s.single {
		last := &s.paragraphs[len(s.paragraphs)-1]
		*last = append(*last, family...)
	} else {
		s.paragraphs = append(s.paragraphs, family)
	}
	s.single = single
}

// sectionTitle is that of a section; the scenarios of no problem need one only beside others.
func sectionTitle(problem string, sections int) string {
	switch {
	case problem != "":
		return problem + ": " + meanings[problem] + "\n"
	case sections > 1:
		return "other scenarios\n"
	default:
		return ""
	}
}

// layout writes lines in columns and remembers which kinds it has shown.
type layout struct {
	width, names int
	shown        [len(kindNames)]bool
}

// paragraph lists scenarios below their expected results.
func (l *layout) paragraph(entries []entry) string {
	var b strings.Builder
	for i, e := range entries {
		if i == 0 || e.kind != entries[i-1].kind {
			l.shown[e.kind] = true
			b.WriteString("  " + kindNames[e.kind] + ":\n")
		}
		b.WriteString(l.line(fmt.Sprintf("    %-*s  ", l.names, e.Name), oneLine(e.Shows)))
	}
	return b.String()
}

// legend explains the kinds that were shown, and says what to do next.
func (l *layout) legend() string {
	var b strings.Builder
	if l.shown[faulty] || l.shown[sometimes] {
		b.WriteString(l.line("", "Scenarios that fail are broken on purpose; their fixes are listed below them."))
	}
	if l.shown[comparison] {
		b.WriteString(l.line("", "An experiment measures many runs for each value of a parameter."))
	}
	return b.String() + l.line("", "Use 'simctl run NAME' for one seed, and 'simctl hunt NAME' for many.")
}

// line puts text beside its label, and wraps it there.
func (l *layout) line(label, words string) string {
	if l.width > 0 {
		words = text.WrapSoft(words, max(24, l.width-len(label)))
	}
	lines := strings.Split(words, "\n")
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " ")
	}
	return label + strings.Join(lines, "\n"+strings.Repeat(" ", len(label))) + "\n"
}
