package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/scenarios"
)

// maxCauses bounds the work of --shrink and --html when every failure reads differently.
const maxCauses = 20

// firstOf is the failure with the lowest seed of a cause.
func firstOf(rep *scenarios.HuntReport, c scenarios.Cause) *scenarios.Failure {
	i, _ := slices.BinarySearchFunc(rep.Failures, c.Seeds[0], func(x scenarios.Failure, seed uint64) int { return cmp.Compare(x.Seed, seed) })
	return &rep.Failures[i]
}

// representatives are the runs that --shrink and --html work on: the first failure of each cause,
// and the listed runs with declared violations. A long hunt finds one bug thousands of times, and
// shrinking a run costs as much as hundreds of seeds.
func representatives(rep *scenarios.HuntReport) []*scenarios.Failure {
	var runs []*scenarios.Failure
	for _, c := range rep.Causes[:min(len(rep.Causes), maxCauses)] {
		runs = append(runs, firstOf(rep, c))
	}
	for i := range rep.Seen {
		runs = append(runs, &rep.Seen[i])
	}
	return runs
}

// selection says which failures are among the representatives; "" if all are.
func selection(rep *scenarios.HuntReport) string {
	switch {
	case len(rep.Causes) > maxCauses:
		return fmt.Sprintf("the first run of each of the first %d causes (%d of %d failures)", maxCauses, maxCauses, len(rep.Failures))
	case len(rep.Causes) < len(rep.Failures):
		return fmt.Sprintf("the first run of each cause (%d of %d failures)", len(rep.Causes), len(rep.Failures))
	}
	return ""
}

// selectionFacts tells the user of --shrink or --html that some failures were left out.
func selectionFacts(rep *scenarios.HuntReport, f *huntFlags) []fact {
	var flags []string
	if f.shrink {
		flags = append(flags, "--shrink")
	}
	if f.html != "" {
		flags = append(flags, "--html")
	}
	if len(flags) == 0 || selection(rep) == "" {
		return nil
	}
	return []fact{{"selected", strings.Join(flags, " and ") + ": only " + selection(rep)}}
}
