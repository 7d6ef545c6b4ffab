package simtest

import (
	"flag"
	"fmt"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"distsim/faults"
	"distsim/internal/cause"
	"distsim/internal/hunt"
	"distsim/internal/lazyregexp"
)

const (
	causesReported = 5  // in full, by one run of a test
	causesListed   = 20 // in its table
)

// announceCauses prints the new causes of a sweep that goes on as soon as they appear, for a user who ends it early.
func (r *runner) announceCauses(t testing.TB) {
	if !r.ledger.goesOn() {
		return
	}
	for i, g := range r.ledger.groups.BySeed() {
		if !r.ledger.noted[g.Name] && !r.ledger.told(g) && len(g.Seeds) > 0 && i < causesListed {
			r.ledger.noted[g.Name] = true
			fmt.Print(printable("simtest: %s: seed %d fails (%s); going on\n", t.Name(), g.Seeds[0], g.Name))
		}
	}
}

// reportCauses follows a sweep that has gone on. It runs the smallest failing seed of each new cause again, and
// reports that in full. slowest is how long a seed may take.
func (r *runner) reportCauses(t *testing.T, slowest time.Duration) {
	t.Helper()
	reported := 0
	for i, g := range r.ledger.groups.BySeed() {
		t.Fail()
		if r.ledger.told(g) || len(g.Seeds) == 0 || reported == causesReported || timeoutShare(t) < slowest {
			continue
		}
		reported++
		t.Run(fmt.Sprintf("cause-%d", i+1), func(t *testing.T) {
			t.Helper()
			r.try(t, attempt{plan: faults.Plan{Version: faults.Version, Seed: g.Smallest.Seed}, again: true, cause: g.Name, tell: r.tellSeed(t)})
			if !t.Failed() {
				errorf(t, "deterministic violated, seed %d\n  it failed (%s), but passes when it runs again; see docs/design.md#determinism", g.Smallest.Seed, g.Name)
			}
		})
	}
}

var causeSubtest = lazyregexp.New(`/\^?cause-\d`)

// selectsCause reports whether -run names a subtest of reportCauses, as tools do that rerun a failed test.
func selectsCause() bool {
	run := flag.Lookup("test.run")
	return run != nil && causeSubtest.MatchString(run.Value.String())
}

// knownLines are those of a summary about the known causes, after so many seeds.
func (l *ledger) knownLines(ran uint64) string {
	var text strings.Builder
	for _, line := range cause.Summary(l.known, ran) {
		text.WriteString("  " + line + "\n")
	}
	return text.String()
}

// goesOn reports whether seeds run although something has failed.
func (l *ledger) goesOn() bool { return l.keepGoing && !l.halted && len(l.groups.All) > 0 }

// found is what a sweep has found so far, for its progress.
func (l *ledger) found() string {
	switch {
	case len(l.groups.All) > 0:
		return count(len(l.groups.All), "new cause")
	case l.known.Seen():
		return "only known failures"
	}
	return "no violations"
}

// advice ends the output of a test with new causes: their table, and what to do about them.
func (r *runner) advice() string {
	l := &r.ledger
	groups := l.groups.BySeed()
	if len(groups) == 0 {
		return ""
	}
	var paragraphs []string
	switch accept := r.howToAccept(groups[:min(len(groups), causesListed)]); {
	case l.keepGoing:
		paragraphs = append(paragraphs, l.table(groups), accept)
	case !l.halted:
		paragraphs = append(paragraphs, "To look for other failures too, set SIM_KEEP_GOING=1.\n"+accept)
	}
	return strings.Join(paragraphs, "\n")
}

// table has a row for each new cause.
func (l *ledger) table(groups []*hunt.Group) string {
	var text strings.Builder
	fmt.Fprintf(&text, "%s:\n", count(len(groups), "new cause"))
	w := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "count\tseeds\tsmallest plan\tcause")
	for _, g := range groups[:min(len(groups), causesListed)] {
		seeds := cause.FirstSeeds(g.Seeds, uint64(len(g.Seeds)))
		if seeds == "" {
			seeds = "only saved plans"
		}
		fmt.Fprintf(w, "%d\t%s\t%s\t%s\n", len(g.Seeds), seeds, l.smallestPlan(g), g.Name)
		for _, name := range g.Also {
			fmt.Fprintf(w, "\t\t\talso: %s\n", name)
		}
	}
	w.Flush()
	if more := len(groups) - causesListed; more > 0 {
		fmt.Fprintf(&text, "and %s; fix or accept the first to see them\n", count(more, "more cause"))
	}
	return text.String()
}

func (l *ledger) smallestPlan(g *hunt.Group) string {
	run := l.shown[g.Name]
	if run.file == "" {
		return fmt.Sprintf("not saved; SIM_SEED=%d (%s)", g.Smallest.Seed, amounts(g.Smallest.Faults, g.Smallest.Operations))
	}
	return fmt.Sprintf("%s (%s)", path.Base(filepath.ToSlash(run.file)), amounts(run.Faults, run.Operations))
}

// howToAccept is the lines to paste into the file of known causes; "" if none of the causes can be known.
func (r *runner) howToAccept(groups []*hunt.Group) (text string) {
	plans := map[string]string{}
	for name, file := range r.ledger.plans {
		if plan, err := filepath.Rel(r.site.folder(), file); err == nil {
			plans[name] = filepath.ToSlash(plan)
		}
	}
	for _, line := range r.ledger.known.HowToAccept(groups, r.site.fromRoot(r.ledger.file), plans) {
		text += line + "\n"
	}
	return text
}

// knownNote is the line about the known causes of a run that is reported all the same.
func (l *ledger) knownNote(o *Outcome) (text string) {
	for _, name := range o.causes() {
		if k := l.known.Find(name); k != nil && name.Narrow != "" {
			text += labelled("known", k.Name+" ("+k.Reason+")")
		}
	}
	return text
}
