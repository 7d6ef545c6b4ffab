package cli

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"distsim/internal/files"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/report/cause"
)

// readKnown reads the file of --known, or else the one beside the saved plans.
func (f *huntFlags) readKnown() (err error) {
	beside := filepath.Join(f.planDir, cause.FileName)
	if _, err := os.Stat(beside); f.knownFile == "" && f.planDir != "" && !errors.Is(err, fs.ErrNotExist) {
		f.knownFile = beside
	}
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

// howToAccept are the lines that add the causes of a hunt that goes on, or has a file of known causes, to that file.
func howToAccept(rep *engine.HuntReport, f *huntFlags) []string {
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
