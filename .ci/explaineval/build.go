package main

import (
	"context"
	_ "embed"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"distsim/.ci/explaineval/variants"
	"distsim/internal/child"
	"distsim/internal/files"
)

// merge reads the protocols without their invariants, and adds all bugs to them.
func merge(root string) (*variants.Merger, []*bug, error) {
	sources, module := map[string][]byte{}, os.DirFS(root)
	for _, dir := range []string{"nodes", fixturesDir} {
		err := fs.WalkDir(module, dir, func(name string, d fs.DirEntry, err error) error {
			switch {
			case err != nil:
			case d.Name() == "testdata":
				return fs.SkipDir
			case path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") && path.Base(path.Dir(name)) != "invariant":
				sources[name], err = fs.ReadFile(module, name)
			}
			return err
		})
		if err != nil {
			return nil, nil, err
		}
	}
	m, err := variants.NewMerger(sources)
	if err != nil {
		return nil, nil, err
	}
	bugs, err := addBugs(root, m)
	return m, bugs, err
}

// inSimtest gives the worker the runner of a go test, which package simtest does not export.
//
//go:embed simtest.go.txt
var inSimtest []byte

// buildWorker builds the worker over the merged sources, in dir, and returns its path.
func buildWorker(ctx context.Context, root, dir string, m *variants.Merger) (string, error) {
	sources, err := m.Files()
	if err != nil {
		return "", err
	}
	sources["sim/simtest/explaineval.go"] = inSimtest
	overlay, err := files.WriteOverlay(root, dir, sources)
	if err != nil {
		return "", err
	}
	worker := filepath.Join(dir, "worker")
	cmd := child.GoCommand(ctx, root, nil, "build", "-buildvcs=false", "-ldflags=-w", "-tags", "explaineval",
		"-overlay", overlay, "-o", worker, "./.ci/explaineval/worker")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("the merged sources do not compile: %w\n%s", err, out)
	}
	return worker, nil
}
