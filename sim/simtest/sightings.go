package simtest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/testrunner"
	"distsim/sim"
	"distsim/sim/run"
	"distsim/sim/transcript/phrase"
)

// sightings remembers what the runs of a test have exercised, and which properties, declared as
// violated in some runs, have been seen violated. Seeds may run in parallel.
type sightings struct {
	mu       sync.Mutex
	declared []string
	seen     []string
	violated bool         // some run had a declared violation
	skipped  int          // runs that the test has skipped in the middle
	coverage run.Coverage // of all runs together

	testrunner.Totals
	events    uint64
	simulated time.Duration

	stopped map[sim.NodeID]int // in how many runs the liveness check stopped each server

	restless restless
}

func (s *sightings) skip() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.skipped++
}

// enter takes note of a run; of one that was never complete there is nothing to note.
func (s *sightings) enter(o *Outcome) {
	if o == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.coverage.Add(o.Result.Coverage)
	s.restless.enter(o.Result)
	s.Add(testrunner.Of(o.Result))
	s.events, s.simulated = s.events+o.Result.Events, s.simulated+time.Duration(o.Result.End)
	s.violated = s.violated || o.Result.Verdict().Broken()
	if l := o.Result.Liveness; l != nil {
		s.countStopped(l.Stopped)
	}
	for i := range o.Result.Properties {
		p := &o.Result.Properties[i]
		if p.Promise != run.Occasionally {
			continue
		}
		if !slices.Contains(s.declared, p.Name) {
			s.declared = append(s.declared, p.Name)
		}
		if p.Verdict.Broken() {
			s.seen = append(s.seen, p.Name)
		}
	}
}

func (s *sightings) countStopped(servers []sim.NodeID) {
	if s.stopped == nil {
		s.stopped = map[sim.NodeID]int{}
	}
	for _, id := range servers {
		s.stopped[id]++
	}
}

// missing are the declared ones, if none of them was ever violated: as in a hunt, one is
// enough.
func (s *sightings) missing() []string {
	if len(s.seen) > 0 {
		return nil
	}
	return s.declared
}

// demand fails the test if no run has exercised what it must.
func (s *sightings) demand(t *testing.T) {
	t.Helper()
	for _, d := range s.coverage.Missing() {
		errorf(t, "simtest: %v", d)
	}
}

// requireSuccess fails a test if no operation succeeded in any run, unless the runs showed a declared
// violation. A single run is a replay, and only warns, unless the test has only one seed.
func (s *sightings) requireSuccess(t *testing.T, judge Judge, oneSeed bool) {
	t.Helper()
	if why := s.vacuous(judge, oneSeed); why != "" {
		errorf(t, "simtest: %s", why)
	}
}

// vacuous is the error of requireSuccess, or "".
func (s *sightings) vacuous(judge Judge, oneSeed bool) string {
	switch c := &s.coverage; {
	case s.violated || c.Runs == 0 || c.Runs == 1 && !oneSeed:
	case judge != nil && c.Operations == 0:
		return fmt.Sprintf("no operation was recorded in %s, so the checker had nothing to check; clients record operations with Invoke, or guest.Do in a guest", count(c.Runs, "run"))
	case c.Vacuous() != "":
		slow := ""
		if s.Work > 0 {
			slow = "If the service takes minutes to start, set Config.Setup to a client that waits for it.\n"
		}
		return c.Vacuous() + "\n" + slow + "If that is expected, set Config.AllowNoSuccess."
	}
	return ""
}

// covered is what the runs have exercised, in lines.
func (s *sightings) covered(cfg Config) string {
	var out strings.Builder
	coverage := s.coverage
	if cfg.Faults.Scenes {
		coverage.Faults = effective(coverage.Faults)
	}
	for _, line := range coverage.Lines() {
		fmt.Fprintf(&out, "  %s\n", line)
	}
	s.ran(&out, cfg)
	s.restless.warn(&out, cfg)
	var stopped []string
	for _, id := range slices.Sorted(maps.Keys(s.stopped)) {
		stopped = append(stopped, fmt.Sprintf("%v in %s", id, count(s.stopped[id], "run")))
	}
	if len(stopped) > 0 {
		fmt.Fprintf(&out, "  stopped by the liveness check: %s\n", strings.Join(stopped, ", "))
	}
	for _, d := range s.coverage.Open() {
		fmt.Fprintf(&out, "  %v\n", d)
	}
	return out.String()
}

// ran says how much was simulated, and what was checked.
func (s *sightings) ran(out *strings.Builder, cfg Config) {
	if s.coverage.Runs == 0 {
		return
	}
	line := func(label, text string) { fmt.Fprintf(out, "  %-12s%s\n", label, text) }
	if s.coverage.Operations == 0 && s.Work > 0 {
		line("operations", "none recorded; clients record them with guest.Do")
	}
	line("simulated", fmt.Sprintf("%v, %s events", s.simulated.Round(time.Millisecond), phrase.Thousands(int(s.events))))
	checked := slices.DeleteFunc(slices.Clone(s.Checked), func(name string) bool {
		return slices.Contains([]string{"check", "panic", "exit", "deadlock", "race", run.HangProperty}, name) // named below
	})
	if len(checked) > propertiesListed {
		checked = append(checked[:propertiesListed-1], fmt.Sprintf("%d more properties", len(checked)-propertiesListed+1))
	}
	if cfg.Check != nil {
		checked = append(checked, "Config.Check")
	}
	always := "panics and hangs"
	if s.Work > 0 {
		always = "unrecovered panics, exits, deadlocks, hangs and assertions"
	}
	if len(checked) == 0 {
		line("checked", "only for "+always)
	} else {
		line("checked", strings.Join(checked, ", ")+"; and for "+always)
	}
}

// propertiesListed is how many properties a summary names.
const propertiesListed = 6

// warnings are those of the lines that describe a coverage.
func warnings(c *run.Coverage) []string { return linesOf(c, "warning") }

// linesOf are the lines with a label among those that describe a coverage.
func linesOf(c *run.Coverage, label string) (all []string) {
	for _, line := range c.Lines() {
		if text, ok := strings.CutPrefix(line, label); ok {
			all = append(all, strings.TrimSpace(text))
		}
	}
	return all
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
