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
	"data-inconsistency": "clients see lost, old or contradictory data",
	"single-writer":      "only one may write: two do, or one is too slow",
	"blocking":           "nodes wait for a failed one and keep their locks",
}

// kind is what a scenario is to a user who looks for one to run; a family is listed
// in this order.
type kind int

const (
	faulty    kind = iota
	sometimes      // broken with some seeds
	fixed          // holds, beside a broken one
	sound          // holds, beside none
	comparison
)

var kinds = [...]struct{ name, means string }{
	faulty:     {"broken", "every run violates a property, as declared"},
	sometimes:  {"broken*", "runs with some seeds do; 'simctl hunt NAME' finds them"},
	fixed:      {"fixed", "no run does, where the broken ones above it fail"},
	sound:      {"holds", "no run violates a property"},
	comparison: {"compare", "many runs for each value of a parameter, in one table"},
}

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
		brokenFirst(family)
	}
	return out
}

func brokenFirst(family []entry) {
	byKind := func(a, b entry) int { return int(a.kind - b.kind) }
	slices.SortStableFunc(family, byKind)
	if family[0].kind > sometimes {
		return
	}
	for i := range family {
		if family[i].kind == sound {
			family[i].kind = fixed
		}
	}
}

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
		sections[problem].add(page.family(family), len(family) == 1)
	}
	var b strings.Builder
	for _, problem := range append(scenarios.Problems(), "") {
		if s := sections[problem]; s != nil {
			b.WriteString(sectionTitle(problem, len(sections)) + strings.Join(s.paragraphs, "\n") + "\n")
		}
	}
	return b.String() + page.legend() + "\nRun one with 'simctl run NAME'.\n"
}

// section is what is listed under one problem.
type section struct {
	paragraphs []string
	single     bool // the last one has scenarios without a twin
}

// add begins a paragraph, except that scenarios without a twin share one.
func (s *section) add(lines string, single bool) {
	if single && s.single {
		s.paragraphs[len(s.paragraphs)-1] += lines
	} else {
		s.paragraphs = append(s.paragraphs, lines)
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
	shown        [len(kinds)]bool
}

func (l *layout) family(family []entry) string {
	var b strings.Builder
	for _, e := range family {
		l.shown[e.kind] = true
		b.WriteString(l.line(fmt.Sprintf("  %-7s  %-*s  ", kinds[e.kind].name, l.names, e.Name), oneLine(e.Shows)))
	}
	return b.String()
}

func (l *layout) legend() string {
	var b strings.Builder
	for k, shown := range l.shown {
		if shown {
			b.WriteString(l.line(fmt.Sprintf("%-7s  ", kinds[k].name), kinds[k].means))
		}
	}
	return b.String()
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
