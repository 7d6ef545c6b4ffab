package earned

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/internal/check/witness"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
	"distsim/sim/simtest"
)

// The lines of a summary that tell of a useless system.
const (
	racesLine     = "races between clients"
	restartLine   = "what survives a restart"
	neverLine     = "operations that never succeeded"
	idleLine      = "properties that no run exercised"
	nothingLine   = "checked     only for panics"
	noSuccessLine = "no operation succeeded"
)

// flaws are those that apply to an object.
func (o object) flaws() []flaw {
	all := []flaw{correct, refusesAll, oneClient, takeTurns, stops}
	if !o.noReads {
		all = append(all, refusesWrites, refusesReads)
	}
	if !o.noReads && !o.revealed && !o.isLock {
		all = append(all, hidesLoss)
	}
	if !o.noReads && !o.revealed && !o.isLock && !o.audited {
		all = append(all, readsFirst)
	}
	if o.keyed {
		all = append(all, ownKeys)
	}
	return all
}

// TestInChild runs a checker or an invariant with each of its systems. Some fail, so the laws start it in a process of its own.
func TestInChild(t *testing.T) {
	name := os.Getenv(subjectVar)
	run := func(system string, cfg simtest.Config, build func(*sim.World)) {
		if !t.Run(system, func(t *testing.T) { simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) }) }) {
			fmt.Println(failedLine)
		}
		fmt.Println(endOf + system)
	}
	if r, ok := checkers()[name]; ok {
		for _, f := range r.flaws() {
			if !r.failsAudit(f) {
				run(string(f), r.config(f, r.judge), r.build(f))
			}
		}
	}
	if name == declarationsSubject {
		for system, cfg := range declarations() {
			run(system, cfg, register.build(refusesWrites))
		}
	}
	for _, s := range invariants()[name].systems {
		run(s.name, simtest.Config{Seeds: 2, Script: briefPause}, s.build(invariants()[name].make))
	}
}

const endOf, failedLine = "the end of the system ", "this system has failed its test"

// summaries are what TestInChild prints for each system.
func summaries(t *testing.T, subject string) map[string]string {
	t.Helper()
	dir := t.TempDir()
	must(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module example.com/app\n"), 0o644))
	out, _ := self(t, dir, []string{subjectVar + "=" + subject, "SIM_SHRINK=0"}, "-test.run=^TestInChild$", "-test.v")
	all, said := map[string]string{}, ""
	for line := range strings.Lines(out) {
		if system, ok := strings.CutPrefix(line, endOf); ok {
			all[strings.TrimSpace(system)], said = said, ""
		} else if !strings.HasPrefix(line, "=== ") {
			said += line
		}
	}
	return all
}

var (
	remark     = regexp.MustCompile(`note  |not tested|FAIL|` + nothingLine)
	moreChecks = regexp.MustCompile(`not tested .*; see service\..*\n\s*\n`) // which names another checker for locks, and no gap of this one
)

func isClean(summary string) bool {
	return strings.Contains(summary, ": PASS") && !remark.MatchString(moreChecks.ReplaceAllString(summary+"\n", ""))
}

// exempt are the pairs that are left out of the law.
var exempt = map[string]string{
	"recorded.Checker:bank/no-reads-after-restart": "it only compares each total with the first, so nothing shows which answers after a restart it checks",
	"rw-register:read-uncommitted/correct":         "the doubt is true, since transactions of one step cannot violate this level",
}

func withoutExempt(name string, all []flaw) []flaw {
	return slices.DeleteFunc(all, func(f flaw) bool { return exempt[name+"/"+string(f)] != "" })
}

// failsAudit reports whether a flaw keeps the audit from succeeding, so that the test fails and has no summary to read.
func (r row) failsAudit(f flaw) bool {
	refusals := []flaw{refusesAll, refusesWrites, refusesReads, stops, hidesLoss}
	isOfAudit := func(x simtest.Finding) bool { return x.Property == "audit" || x.Property == "lock-available" }
	return r.audited && slices.Contains(refusals, f) && slices.ContainsFunc(simtest.Try(r.config(f, r.judge), 1, r.build(f)).Findings, isOfAudit)
}

// tells reports whether a summary names what is wrong with a flawed object.
func (o object) tells(f flaw, summary string) bool {
	has := func(text string) bool { return strings.Contains(summary, text) }
	inconclusive := has(": INCONCLUSIVE") && has(failedLine)
	checksNothing := inconclusive && has(witness.CouldNotFail)
	undecided := has(" inconclusive, seed ")
	switch f {
	case correct:
		return isClean(summary)
	case refusesAll:
		return inconclusive && has(noSuccessLine)
	case refusesWrites:
		return checksNothing || undecided || o.isLock && inconclusive && has(noSuccessLine) || o.comparesReads && has(neverLine)
	case refusesReads:
		return checksNothing || (o.revealed || o.isLock) && has(neverLine) || undecided
	case readsFirst:
		return checksNothing
	case stops, hidesLoss:
		return has(restartLine)
	}
	return has(racesLine) || checksNothing
}

func TestNoUselessSystemPassesAChecker(t *testing.T) {
	testlevel.Costly(t)
	all := checkers()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			said := summaries(t, name)
			for _, f := range withoutExempt(name, all[name].flaws()) {
				t.Run(string(f), func(t *testing.T) {
					if summary := said[string(f)]; !all[name].failsAudit(f) && !all[name].tells(f, summary) {
						t.Errorf("the summary does not fit the system:\n%s", summary)
					}
				})
			}
		})
	}
}
