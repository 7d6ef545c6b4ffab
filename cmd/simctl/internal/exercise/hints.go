package exercise

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"distsim/internal/text/limited"
)

// maxFile bounds the files that are read from a student's module.
const maxFile = 1 << 20

// HintsGiven is the file in a student's module that has the hints so far.
const HintsGiven = "HINTS.md"

const (
	hintsFile = "hints.md"
	divider   = "\n---\n"
)

// Hints are the hints of an exercise, from a nudge to nearly the solution.
func (e Exercise) Hints() ([]string, error) {
	text, err := fs.ReadFile(e.folder(), hintsFile)
	if err != nil {
		return nil, err
	}
	hints := strings.Split(string(text), divider)
	for i := range hints {
		hints[i] = strings.TrimSpace(hints[i])
	}
	return hints, nil
}

// Module is the folder in which a student solves the exercise, seen from dir: this one or the one named
// after the exercise; "" if neither is.
func (e Exercise) Module(dir string) string {
	for _, folder := range []string{dir, filepath.Join(dir, e.Name)} {
		text, err := limited.ReadFile(filepath.Join(folder, "go.mod"), maxFile)
		if err == nil && strings.HasPrefix(string(text), "module "+e.module()+"\n") {
			return folder
		}
	}
	return ""
}

// Given counts the hints that a student's module has got.
func Given(module string) (int, error) {
	text, err := limited.ReadFile(filepath.Join(module, HintsGiven), maxFile)
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	return strings.Count(string(text), heading), err
}

const heading = "## Hint "

// Give adds hint n, from 1, to those in a student's module.
func Give(module string, n int, hint string) error {
	f, err := os.OpenFile(filepath.Join(module, HintsGiven), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o666)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(f, "%s%d\n\n%s\n\n", heading, n, hint)
	return errors.Join(err, f.Close())
}
