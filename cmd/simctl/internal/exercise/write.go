package exercise

import (
	"bytes"
	"context"
	"io/fs"

	"distsim/cmd/simctl/internal/lab"
	find "distsim/internal/sources"
)

// harnessFile is added to the tests of every exercise.
const harnessFile = "harness_test.go"

// Checkout is where the sources of distsim are.
type Checkout struct{ Dir, Go string } // and the version of Go that they need

func (e Exercise) module() string { return "example.com/" + e.Name }

// Write makes a module in a folder that is new or empty: the task, the skeleton and its test.
func (e Exercise) Write(ctx context.Context, from Checkout, dir string) error {
	handout, err := e.Handout()
	if err != nil {
		return err
	}
	return handout.Write(ctx, find.Module{Dir: from.Dir, Go: from.Go}, dir)
}

// Handout is what a student gets. It is not part of the API.
func (e Exercise) Handout() (*lab.Exercise, error) {
	entries, err := fs.ReadDir(e.folder(), ".")
	if err != nil {
		return nil, err
	}
	handout := &lab.Exercise{Name: e.Name, Module: e.module(), Files: map[string][]byte{}, HasHints: true}
	for _, entry := range entries {
		if !lab.IsHandedOut(entry) {
			continue
		}
		if handout.Files[entry.Name()], err = fs.ReadFile(e.folder(), entry.Name()); err != nil {
			return nil, err
		}
	}
	harness, err := fs.ReadFile(files, "testdata/"+harnessFile)
	handout.Files[harnessFile] = bytes.Replace(harness, []byte("NAME"), []byte(e.Name), 1)
	return handout, err
}
