package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"

	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// The catalog is `simctl list` for people: the scenarios to start with, a section for each main protocol, and one
// for each problem. A section has families of scenarios that name each other as twins, the broken ones first.

// starters open the catalog.
var starters = []string{"raft", "twopc", "lock", "split-brain", "livelock"}

// A protocol is a section of the catalog. It takes the families of the named scenarios, in that order.
type protocol struct {
	title string
	names []string
}

var protocols = []protocol{
	{"Raft: a replicated store", []string{"raft", "raft-snapshot", "raft-single-change", "raft-membership", "figure-8", "stale-read"}},
	{"two-phase commit: all participants commit, or none", []string{"twopc", "twopc-blocking", "shard-txn", "3pc"}},
	{"locks: one holder at a time", []string{"lock", "lock-pause", "redlock"}},
}

// meanings says what each of engine.Problems is.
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

// catalog lists scenarios under the problem that was asked for, or each family under its protocol or
// the problem that its first member is mainly about. A width of 0 wraps nothing.
func catalog(chosen []*scenarios.Scenario, asked string, width int) string {
	page := layout{width: width}
	for _, s := range chosen {
		page.names = max(page.names, len(s.Name))
	}
	var b strings.Builder
	rest := families(chosen)
	if asked == "" {
		b.WriteString(page.starters(chosen))
		for _, p := range protocols {
			b.WriteString(page.section(p.title+"\n", p.take(&rest)))
		}
	}
	sections := map[string]section{}
	for _, family := range rest {
		problem := asked
		if problem == "" && len(family[0].Problems) > 0 {
			problem = family[0].Problems[0]
		}
		s := sections[problem]
		s.add(family)
		sections[problem] = s
	}
	for _, problem := range append(engine.Problems(), "") {
		b.WriteString(page.section(sectionTitle(problem, b.Len() > 0), sections[problem]))
	}
	return b.String() + page.legend()
}

// take removes the protocol's families from a list.
func (p protocol) take(all *[][]entry) (s section) {
	for _, name := range p.names {
		has := func(family []entry) bool {
			return slices.ContainsFunc(family, func(e entry) bool { return e.Name == name })
		}
		if i := slices.IndexFunc(*all, has); i >= 0 {
			s.add((*all)[i])
			*all = slices.Delete(*all, i, i+1)
		}
	}
	return s
}

// section is what is listed under one title.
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
func sectionTitle(problem string, besideOthers bool) string {
	switch {
	case problem != "":
		return problem + ": " + meanings[problem] + "\n"
	case besideOthers:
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

// starters lists the scenarios to start with; "" unless the build has them all.
func (l *layout) starters(all []*scenarios.Scenario) string {
	text := "Start here\n"
	for _, name := range starters {
		s, ok := scenarios.Find(all, name)
		if !ok {
			return ""
		}
		text += l.line(fmt.Sprintf("  %-*s  ", l.names+2, name), oneLine(s.Shows))
	}
	return text + "\n"
}

// section is "" for one without scenarios.
func (l *layout) section(title string, s section) string {
	if len(s.paragraphs) == 0 {
		return ""
	}
	var b strings.Builder
	for _, p := range s.paragraphs {
		slices.SortStableFunc(p, byKind)
		b.WriteString(l.paragraph(p) + "\n")
	}
	return title + b.String()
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
