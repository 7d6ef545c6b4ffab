package run

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/noeffect"
	"distsim/internal/plan/schedule"
	"distsim/internal/text/english"
)

// class is the faults of some kinds under one name.
type class struct {
	one, many string
	has       func(faults.Kind) bool
}

func classes() []class {
	only := func(kind faults.Kind) func(faults.Kind) bool {
		return func(k faults.Kind) bool { return k == kind }
	}
	of := func(c faultkind.Class) func(faults.Kind) bool {
		return func(k faults.Kind) bool { return faultkind.Is(k, c) }
	}
	return []class{
		{"partition", "partitions", faults.Cuts}, {"crash", "crashes", only("crash")}, {"pause", "pauses", only("pause")},
		{"connection fault", "connection faults", of(faultkind.Connection)}, {"clock fault", "clock faults", of(faultkind.Clock)},
	}
}

// Lines describes the coverage for people: the faults, the operations, and the coverage points that
// were never reached. Each line has a label, or spaces, in its first 12 columns.
func (c *Coverage) Lines() []string {
	if c == nil || c.Runs == 0 {
		return nil
	}
	var lines []string
	add := func(label string, texts ...string) {
		for _, text := range texts {
			lines, label = append(lines, fmt.Sprintf("%-12s%s", label, text)), ""
		}
	}
	if c.Runs == 1 && len(c.Recipes) == 1 {
		add("recipe", c.Recipes[0].Text)
	} else if i := slices.IndexFunc(c.Recipes, func(r Counted) bool { return r.Text == string(schedule.ShortRun) }); i >= 0 {
		add("recipes", fmt.Sprintf("%d of %d runs were short, with only a few faults", c.Recipes[i].Times, c.Runs))
	}
	add("faults", cmp.Or(c.FaultSummary(), "none"))
	add("", c.wasted()...)
	add("", c.idleKinds()...)
	if c.Operations > 0 {
		add("operations", c.operations())
	}
	if c.ProbeRuns < c.Operations {
		add("latency", c.Service.Lines()...)
	}
	add("matrix", c.Matrix.Lines()...)
	for _, seed := range c.Partial {
		add("", fmt.Sprintf("seed %d was stopped early, after the checks of its faults so far", seed))
	}
	if c.Episodes > 0 && c.Matrix == nil {
		add("episodes", english.Thousands(c.Episodes)+", each with its own load, faults and checks of recovery")
	}
	add("errors", c.errorLines()...)
	add("start", c.Started.lines(c.Runs)...)
	if boots := c.Runs - c.SharedBoots + len(c.BootSeeds); boots < c.Runs {
		add("boots", fmt.Sprintf("the %d runs had %s, since booting is expensive here", c.Runs, english.Plural(boots, "distinct first boot")))
	}
	add("settling", c.Settled.lines(c.Audience)...)
	add("settling", c.Watched.restartLines()...)
	add("late", c.LateLines()...)
	add("commands", c.commandLines()...)
	if probes := c.unreached(); len(probes) > 0 {
		add("coverage", "never reached: "+strings.Join(probes, ", "))
	}
	add("outages", c.outages()...)
	for _, caveat := range c.Caveats {
		add("caveat", caveat.Text)
	}
	if c.Lacking != "" {
		add("not tested", c.Lacking)
	}
	return lines
}

// Cautions are what the reader of a single run must know even without its statistics, each after a label and a colon.
func (c *Coverage) Cautions() (lines []string) {
	for _, text := range c.LateLines() {
		lines = append(lines, "late: "+text)
	}
	for _, d := range c.Remarks() {
		lines = append(lines, "note: "+d.String())
	}
	for _, x := range c.Caveats {
		lines = append(lines, "caveat: "+x.Text)
	}
	if c.Lacking != "" {
		lines = append(lines, "not tested: "+c.Lacking)
	}
	return lines
}

// LateLines are those about work that has ended only in the extra time.
func (c *Coverage) LateLines() []string { return c.Late.lines(c.Runs, c.Audience) }

// unsupported lists the system calls that were refused to guests.
func (c *Coverage) unsupported() (calls []string) {
	for _, m := range c.Marks {
		if call, ok := strings.CutPrefix(m.Name, "unsupported: "); ok && m.Times > 0 {
			calls = append(calls, call)
		}
	}
	return calls
}

// operations counts them. It leaves out outcomes that are not known.
func (c *Coverage) operations() string {
	text := english.Thousands(c.Operations)
	if c.Outcomes != nil {
		text += " (" + c.Outcomes.Summary() + ")"
	}
	if c.ProbeRuns == c.Operations {
		return text + ", all runs of the probe" + c.excuseOfProbe()
	}
	share := fmt.Sprintf("%d%%", 100*int64(c.Overlapped)/int64(c.Operations))
	switch {
	case c.Overlapped == 0:
		share = "none"
	case share == "0%":
		share = "under 1%"
	}
	return text + ", " + share + " concurrent with another on the same data"
}

// excuseOfProbe explains why some runs of the probe need not succeed.
func (c *Coverage) excuseOfProbe() string {
	switch {
	case sum(c.Faults, anyKind).Struck > 0:
		return ", which may fail while faults last"
	case c.Outcomes != nil && c.Outcomes.Unknown > 0:
		return "; distsim has ended the unknown ones early, as it does to measure a connection pool"
	}
	return ""
}

// Summary lists the outcomes that occurred: "198 ok, 3 unknown", or "all ok".
func (o Outcomes) Summary() string {
	var parts []string
	names := [...]string{"ok", "failed", "unknown"}
	for i, n := range [...]int{o.OK, o.Failed, o.Unknown} {
		switch {
		case n > 1 && n == o.OK+o.Failed+o.Unknown:
			return "all " + names[i]
		case n > 0:
			parts = append(parts, english.Thousands(n)+" "+names[i])
		}
	}
	return strings.Join(parts, ", ")
}

// wasted lists the faults that had no effect, and those that were skipped.
func (c *Coverage) wasted() []string {
	var lines, kinds []string
	all := sum(c.Faults, anyKind)
	for _, t := range slices.SortedStableFunc(slices.Values(c.Faults), func(a, b faults.Tally) int { return b.NoEffect - a.NoEffect }) {
		if t.NoEffect > 0 {
			kinds = append(kinds, english.Thousands(t.NoEffect)+" "+string(t.Kind))
		}
	}
	if len(kinds) > kindsListed {
		kinds = append(kinds[:kindsListed], "...")
	}
	more := ""
	if all.Struck > 0 {
		more = " more"
	}
	if all.NoEffect > 0 {
		lines = append(lines, fmt.Sprintf("%s%s had no effect (%s)", english.Thousands(all.NoEffect), more, strings.Join(kinds, ", ")))
	}
	if skipped := all.Planned - all.Struck - all.NoEffect; skipped > 0 {
		lines = append(lines, english.Thousands(skipped)+more+" skipped: no target, or the run had ended")
	}
	return lines
}

// kindsListed is how many kinds of faults without an effect are named.
const kindsListed = 4

// FaultSummary counts the faults that had an effect: "8 partitions, 1 crash, 7 other". It is ""
// if there were none.
func (c *Coverage) FaultSummary() string {
	var parts []string
	others := sum(c.Faults, anyKind).Struck
	for _, class := range classes() {
		if n := sum(c.Faults, class.has).Struck; n > 0 {
			parts, others = append(parts, english.Thousands(n)+" "+english.Agree(n, class.one, class.many)), others-n
		}
	}
	switch {
	case others > 0 && len(parts) == 0:
		return english.Amount(others, "fault")
	case others > 0:
		parts = append(parts, english.Amount(others, "other fault"))
	}
	return strings.Join(parts, ", ")
}

func anyKind(faults.Kind) bool { return true }

// sum adds up the faults of some kinds.
func sum(all []faults.Tally, of func(faults.Kind) bool) (sum faults.Tally) {
	for _, t := range all {
		if of(t.Kind) {
			sum.Add(t)
		}
	}
	return sum
}

// idleKinds lists the kinds of faults that never had an effect, with the reasons. A single run is not blamed for
// kinds that it had no fault of.
func (c *Coverage) idleKinds() []string {
	var idle []noeffect.Kind
	for _, t := range c.Faults {
		if t.Struck == 0 && (t.Planned > 0 || c.Runs > 1) {
			idle = append(idle, noeffect.Kind{Kind: string(t.Kind), Planned: t.Planned, Injected: t.NoEffect})
		}
	}
	return noeffect.Lines("never took effect: ", idle, sum(c.Faults, faults.Cuts).Struck > 0)
}

// unreached lists the coverage points that no run reached.
func (c *Coverage) unreached() []string {
	var out []string
	for _, m := range c.Marks {
		if _, isCommand := m.command(); m.Times == 0 && !isCommand {
			out = append(out, fmt.Sprintf("%q", m.Name))
		}
	}
	return out
}
