package cli

import (
	"cmp"
	"errors"
	"io/fs"
	"slices"

	"distsim/cmd/simctl/internal/files"
	"distsim/internal/hunt"
	"distsim/scenarios"
)

// readKnown reads the file of --known.
func (f *huntFlags) readKnown() (err error) {
	if f.knownFile == "" {
		return nil
	}
	f.known, err = hunt.ReadKnown(f.knownFile)
	if errors.As(err, new(*fs.PathError)) {
		err = files.Cannot("read", f.knownFile, err)
	}
	if err != nil {
		return in("--known", err)
	}
	return nil
}

// tallyKnown joins the counts of a report with the entries of the file.
func (f *huntFlags) tallyKnown(rep *scenarios.HuntReport) {
	for i := range rep.Known {
		counted, k := &rep.Known[i], &f.known[i]
		k.Count, k.Seeds = counted.Count, counted.Seeds
		k.Narrower = slices.Compact(slices.Sorted(slices.Values(slices.Concat(k.Narrower, counted.NarrowNames))))
		counted.NarrowNames = k.Narrower
		counted.Reason, counted.Gone = k.Reason, k.Gone(rep.Ran)
	}
}

// howToAccept are the lines that add the causes of a hunt that goes on, or has a file of known causes, to that file.
func howToAccept(rep *scenarios.HuntReport, f *huntFlags) []string {
	groups := rep.Groups()
	for _, p := range failedPlans(rep) {
		groups.Of(cmp.Or(p.Narrow, p.Cause))
	}
	lines := f.known.HowToAccept(groups.All, cmp.Or(f.knownFile, "a file for --known"), nil)
	if lines == nil || !f.keep && f.knownFile == "" {
		return nil
	}
	return append([]string{""}, mapped(lines, printable)...)
}
