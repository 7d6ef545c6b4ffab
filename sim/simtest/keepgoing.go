package simtest

import (
	"cmp"
	"flag"
	"fmt"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"distsim/internal/hunt"
	"distsim/internal/lazyregexp"
	"distsim/internal/report/cause"
)

const causesListed = 20 // in the table of a test

// announceCauses prints the new causes of a sweep that goes on as soon as they appear, for a user who ends it early.
func (r *runner) announceCauses() {
	all := r.hunt.Groups.All
	for ; r.ledger.noted < min(len(all), causesListed); r.ledger.noted++ {
		if g := all[r.ledger.noted]; !g.Reported && len(g.Seeds) > 0 && !r.hunt.Stopped() {
			fmt.Print(printable("simtest: %s: seed %d fails (%s); going on\n", r.site.test, g.Seeds[0], g.Name))
		}
	}
}

// reportCause runs a plan again that was only counted, and reports it in full, if go test's timeout leaves time for that.
func (r *runner) reportCause(t *testing.T, job hunt.Job) {
	t.Helper()
	if timeoutShare(t) < time.Since(r.began)/time.Duration(max(r.started.Load(), 1)) {
		return
	}
	name := fmt.Sprintf("cause-%d", job.Number)
	if job.Cause == "" {
		name = "undecided"
	}
	t.Run(name, func(t *testing.T) {
		t.Helper()
		if r.try(t, attempt{job: job, plan: job.Plan}) != nil {
			errorf(t, "deterministic violated, seed %d\n  it failed (%s), but passes when it runs again; see docs/design.md#determinism", job.Plan.Seed, cmp.Or(job.Cause, name))
		}
	})
}

var causeSubtest = lazyregexp.New(`/\^?(cause-\d|undecided\$?$)`)

// selects reports whether -run names such a subtest, as tools do that rerun a failed test.
func selects(subtest interface{ MatchString(string) bool }) bool {
	run := flag.Lookup("test.run")
	return run != nil && subtest.MatchString(run.Value.String())
}

// advice ends the output of a test with new causes: their table, and what to do about them.
func (r *runner) advice() string {
	groups := r.hunt.Groups.BySeed()
	if len(groups) == 0 {
		return ""
	}
	var paragraphs []string
	switch accept := r.howToAccept(groups[:min(len(groups), causesListed)]); {
	case r.hunt.KeepGoing:
		paragraphs = append(paragraphs, r.ledger.table(groups), accept)
	case !r.hunt.Halted() && testing.Verbose():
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
	for _, line := range r.hunt.Known.HowToAccept(groups, r.site.fromRoot(r.site.knownFile()), plans) {
		text += line + "\n"
	}
	return text
}

// knownNote is the line about the known causes of a run that is reported all the same.
func (r *runner) knownNote(o *Outcome) (text string) {
	for _, name := range o.causes() {
		if k := r.hunt.Known.Find(name); k != nil && name.Narrow != "" {
			text += labelled("known", k.Name+" ("+k.Reason+")")
		}
	}
	return text
}
