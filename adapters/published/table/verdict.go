package main

import (
	"fmt"
	"regexp"
	"strings"

	"distsim/faults"
)

// What the output of go test -v says.
var (
	seedBegins   = regexp.MustCompile(`(?m)^=== RUN +TestHunt/[^/]+/seed-\d+$`)
	replayPasses = regexp.MustCompile(`--- PASS: TestHunt/[^/]+/replay `)
	violation    = regexp.MustCompile(`violated at [\d.]+s, seed \d+`)

	// A run that does not repeat, an error of the checker and one of the test say nothing about the library.
	testTrouble = regexp.MustCompile(`(?m)^ *(deterministic|history|test) violated at `)
)

// failureCounts says whether a hunt that has left so many plans has a failure for the table. A bug must be found within
// the limit, but a late failure of a fixed version is no pass.
func (o options) failureCounts(run testRun, plans int) (bool, error) {
	switch {
	case plans > 1 || plans == 0 && !run.stopped:
		return false, fmt.Errorf("the test has ended with %d failing plans, want one; see %s", plans, run.log)
	case !o.fixed:
		return plans == 1 && run.cpu <= o.cpu, nil
	case plans == 0 && seedsEnded(run) == 0:
		return false, fmt.Errorf("no seed has ended within %v of CPU time; raise -cpu", o.cpu)
	}
	return plans == 1, nil
}

// resultOnFixed judges the replay of a failing plan on the fixed version.
func resultOnFixed(run testRun) (result, error) {
	switch {
	case !run.failed && replayPasses.MatchString(run.output): // a skip does not fail either
		return found, nil
	case violation.MatchString(run.output) && !testTrouble.MatchString(run.output):
		return failsBoth, nil
	}
	return broken, fmt.Errorf("the replay on the fixed version has no verdict; see %s", run.log)
}

func seedsEnded(run testRun) int {
	begun := len(seedBegins.FindAllString(run.output, -1))
	if run.stopped {
		return max(begun-1, 0)
	}
	return begun
}

// violated names the properties that a recorded run has violated.
func violated(e *faults.Expect) string {
	if e == nil {
		return ""
	}
	var names []string
	for _, p := range e.Properties {
		if p.Verdict == "violated" || p.Verdict == "stalled" {
			names = append(names, p.Name)
		}
	}
	return strings.Join(names, ",")
}
