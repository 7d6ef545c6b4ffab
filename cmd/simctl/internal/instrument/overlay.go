package instrument

import (
	"bytes"
	"os"
	"path/filepath"

	"distsim/internal/files"
)

// Package names the files of one package that get probes.
type Package struct {
	Root  string   // the absolute path of its module; sites name their files relative to it
	Dir   string   // the absolute path of the package
	Files []string // in Dir
}

// Overlay writes instrumented copies of the packages' files into dir, which must exist and be absolute.
// It returns the file to pass to go build -overlay.
func Overlay(dir string, packages []Package) (string, error) {
	sources := map[string][]byte{}
	for _, p := range packages {
		for _, name := range p.Files {
			original := filepath.Join(p.Dir, name)
			probed, err := changed(p.Root, original)
			if err != nil {
				return "", err
			}
			if probed != nil {
				sources[original] = probed
			}
		}
	}
	return files.WriteOverlay("", dir, sources)
}

// changed returns a file with probes, or nil if it gets none.
func changed(root, file string) ([]byte, error) {
	src, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	path, err := filepath.Rel(root, file)
	if err != nil {
		return nil, err
	}
	probed, err := File(filepath.ToSlash(path), src)
	if err != nil || bytes.Equal(probed, src) {
		return nil, err
	}
	return probed, nil
}
