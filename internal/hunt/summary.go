package hunt

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/check/witness"
	"distsim/internal/doubt"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/text/english"
)

// A Summary is the table below the verdict of a hunt. go test, simctl hunt, simctl test, simctl maelstrom, simctl merge and
// JUnit reports all print its Lines, so a row that is added to [Summary.Statistics] appears in each of them. If the row
// needs a new count, add that to [Tally].
//
// [Sweep.Summary] fills in the fields, and a front end may then change them.
type Summary struct {
	Exercised []string // the lines on faults and operations, with their labels
	Doubts    doubt.Verdict
	NotTested []string
	Notes     []string // about the settings of this hunt
	Own       Rows     // what only the front end knows, such as the effects of its flags

	Brief   bool // leave out the statistics, so that the report of a failure fits one screen
	Verbose bool // add the attempts that the runs took

	sweep *Sweep
}

// TestFacts are what the summary of a test takes from its configuration, because the runs do not show it.
type TestFacts struct {
	Baseline       []string // what the checks of recovery compare with, and what they cannot see
	HasCheck       bool     // Config.Check is set
	TriesAllFaults bool     // the test has not chosen its kinds of faults, so one without an effect is no surprise
	Audience       advice.Audience
}

// Rows are lines of a summary. Each has a label, or spaces, in its first 12 columns.
type Rows []string

// Add adds a line for each text. Only the first line shows the label.
func (r *Rows) Add(label string, texts ...string) {
	for _, text := range texts {
		*r = append(*r, fmt.Sprintf("%-12s%s", label, text))
		label = ""
	}
}

// Summary describes the sweep.
func (s *Sweep) Summary() *Summary {
	coverage := s.Coverage
	if facts := s.facts(); facts != nil && facts.TriesAllFaults {
		coverage.Faults = effective(coverage.Faults)
	}
	summary := &Summary{Exercised: coverage.Lines(), Doubts: s.Doubts(), sweep: s}
	if s.Test != nil {
		summary.NotTested = s.Test.NotTested
	} else if s.Verdict() >= OnlyKnown { // only a pass can be mistaken for a proof
		summary.NotTested = s.Coverage.Witnesses.NotTested()
	}
	return summary
}

// Lines are the whole summary.
func (s *Summary) Lines() []string {
	sweep := s.sweep
	var rows Rows
	if !s.Brief {
		rows = s.Statistics()
	}
	rows = append(rows, s.Doubts.Lines(sweep.Coverage.Runs)...)
	rows.Add("undecided", sweep.undecidedRuns()...)
	rows.Add("not tested", s.NotTested...)
	rows.Add("note", s.Notes...)
	rows = append(rows, s.Own...)
	rows = append(rows, cause.Summary(sweep.Tallies, sweep.Ran)...)
	if s.Verbose {
		rows = append(rows, sweep.Coverage.Attempts.Lines()...)
	}
	return rows
}

// Statistics are the first lines of the summary, which say what the runs have done.
func (s *Summary) Statistics() []string {
	t, facts := &s.sweep.Tally, s.sweep.facts()
	rows := Rows(slices.Clone(s.Exercised))
	if facts != nil {
		rows.Add("baseline", facts.Baseline...)
	}
	if t.Ran == 0 {
		return rows
	}
	if facts != nil && t.Coverage.Operations == 0 && t.Test.Work > 0 {
		rows.Add("operations", "none recorded; "+advice.RecordInGuests.For(facts.Audience))
	}
	rows.Add("simulated", fmt.Sprintf("%v, %s", time.Duration(t.VirtualNS).Round(time.Millisecond), english.Amount(t.Events, "event")))
	if facts != nil {
		rows.Add("checked", t.checked())
		rows.Add("liveness", t.Test.stoppedServers()...)
	}
	for _, d := range t.Coverage.Open() {
		rows.Add("coverage", d.String())
	}
	return rows
}

// facts are those of the test; nil for a scenario, and for a test that is not at hand.
func (t *Tally) facts() *TestFacts {
	if t.Test == nil {
		return nil
	}
	return t.Test.Facts
}

// propertiesListed is how many properties a summary names.
const propertiesListed = 6

// checked names the checks of a test that could have failed.
func (t *Tally) checked() string {
	names := slices.DeleteFunc(t.Witnessed(), func(name string) bool {
		return slices.Contains([]string{"check", "panic", "exit", "deadlock", "race", run.HangProperty}, name) // named below
	})
	if len(names) > propertiesListed {
		names = append(names[:propertiesListed-1], fmt.Sprintf("%d more properties", len(names)-propertiesListed+1))
	}
	if t.Coverage.Witnesses.Is(witness.Anonymous, witness.Found) && !slices.Contains(names, witness.Anonymous) {
		names = append(names, "Config.Judge")
	}
	if t.Test.Facts.HasCheck {
		names = append(names, "Config.Check")
	}
	always := "panics and hangs"
	if t.Test.Work > 0 {
		always = "unrecovered panics, exits, deadlocks, hangs and assertions"
	}
	if len(names) == 0 {
		return "only for " + always
	}
	return strings.Join(names, ", ") + "; and for " + always
}

// stoppedServers has a line if the liveness check has stopped any server.
func (t *Totals) stoppedServers() []string {
	var counts []string
	for _, id := range slices.Sorted(maps.Keys(t.Stopped)) {
		counts = append(counts, fmt.Sprintf("%v in %s", id, english.Plural(t.Stopped[id], "run")))
	}
	if len(counts) == 0 {
		return nil
	}
	return []string{"stopped by the liveness check: " + strings.Join(counts, ", ")}
}

// undecidedRuns describes the runs without a verdict. The headline of an inconclusive hunt already counts them.
func (s *Sweep) undecidedRuns() (lines []string) {
	u := s.Undecided
	if u.Count > u.OutOfBudget && s.Verdict().Exit() != Undecided.Exit() {
		lines = append(lines, english.Amount(u.Count, "seed"))
	}
	if u.OutOfBudget > 0 {
		lines = append(lines, u.Describe(s.Ran))
	}
	return lines
}

// effective keeps only the faults that had an effect. Standard tries every kind on every protocol, so
// the rest says nothing about the test.
func effective(all []faults.Tally) (out []faults.Tally) {
	for _, t := range all {
		if t.Struck > 0 {
			out = append(out, faults.Tally{Kind: t.Kind, Planned: t.Struck, Struck: t.Struck, During: t.During})
		}
	}
	return out
}
