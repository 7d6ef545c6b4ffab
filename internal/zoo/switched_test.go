package zoo_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"distsim/.ci/explaineval/variants"
	"distsim/internal/dev/testlevel"
	"distsim/internal/files"
	"distsim/internal/zoo"
)

// switchByName replaces package bugswitch. It has no state that changes, so worlds can run in parallel.
const switchByName = `package bugswitch

import ("fmt"; "os"; "path/filepath")

var selected = func() (n int) {
	if _, err := fmt.Sscanf(filepath.Base(os.Args[0]), "bug-%d.exe", &n); err != nil {
		panic(err)
	}
	return n
}()

func On(bug int) bool { return bug == selected }
func Enter() int      { return 0 }
func Exit(int)        {}
`

var executables struct {
	sync.Once
	healthy string
	byPatch map[string]string
}

// switched returns a simctl with one bug, or for nil an ordinary one. To build one for each bug would take most of
// the tests' time, so all are links to one executable, whose name selects the bug.
func switched(t *testing.T, p *zoo.Patch) string {
	t.Helper()
	executables.Do(func() {
		executables.healthy = buildSimctl(t, "healthy.exe", map[string][]byte{})
		executables.byPatch = buildSwitched(t, slices.Concat(patches(t), shrinkingPatches(t)))
	})
	if executables.byPatch == nil {
		t.Fatal("the build has failed in an earlier test")
	}
	if p == nil {
		return executables.healthy
	}
	return executables.byPatch[p.Name]
}

// namedBuild keeps hundreds of short processes from hashing their executable.
const namedBuild = `package main

import "distsim/internal/run"

func init() { run.BuildID = func() string { return %q } }
`

// buildSimctl builds with some files replaced, which are named by their paths below the root.
func buildSimctl(t *testing.T, name string, sources map[string][]byte) string {
	sources["cmd/simctl/namedbuild.go"] = fmt.Appendf(nil, namedBuild, name)
	file, overlay := filepath.Join(zoo.Scratch(), name), must(files.WriteOverlay(root(t), t.TempDir(), sources))
	args := []string{"build", "-C", root(t), "-buildvcs=false", "-ldflags=-w", "-overlay", overlay, "-o", file, "./cmd/simctl"}
	if out, err := exec.CommandContext(t.Context(), "go", args...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return file
}

func buildSwitched(t *testing.T, all []*zoo.Patch) map[string]string {
	dir, originals := root(t), map[string][]byte{}
	for _, p := range all {
		for name := range must(p.Sources(dir)) {
			readPackage(dir, path.Dir(name), originals)
		}
	}
	m, links := must(variants.NewMerger(originals)), map[string]string{}
	for _, p := range all {
		bug, err := m.AddPatch(must(p.Sources(dir)))
		if err != nil {
			t.Fatalf("%s cannot be switched: %v", p.Name, err)
		}
		links[p.Name] = filepath.Join(zoo.Scratch(), fmt.Sprintf("bug-%d.exe", bug.Number))
	}
	sources := must(m.Files())
	sources["testdata/bugswitch/bugswitch.go"] = []byte(switchByName)
	merged := buildSimctl(t, "merged.exe", sources)
	for _, link := range links {
		if err := os.Link(merged, link); err != nil {
			t.Fatal(err)
		}
	}
	return links
}

// readPackage adds the sources of a package, by their paths below the root.
func readPackage(root, pkg string, sources map[string][]byte) {
	for _, f := range must(os.ReadDir(filepath.Join(root, pkg))) {
		if name := path.Join(pkg, f.Name()); path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") {
			sources[name] = must(os.ReadFile(filepath.Join(root, name)))
		}
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// A failure of the shared executable has the same trace hash in a simctl that is built with only that patch.
// The further runs compare one bug.
func TestSweepSwitchedBuildRunsLikeThePatchedOne(t *testing.T) {
	testlevel.FurtherOnly(t)
	all := patches(t)
	for _, p := range testlevel.Pick(t, nil, all[:1], all) {
		t.Run(p.Name, func(t *testing.T) {
			patched, plan := filepath.Join(t.TempDir(), "patched.exe"), firstFailure(t, p, 1)
			if err := p.Build(t.Context(), root(t), "./cmd/simctl", patched); err != nil {
				t.Fatal(err)
			}
			hash := func(executable string) string {
				var doc map[string]json.RawMessage
				simctl(t, &doc, executable, "run", plan, "--json")
				return string(doc["trace_hash"])
			}
			if got, want, healthy := hash(switched(t, p)), hash(patched), hash(switched(t, nil)); got != want || got == healthy {
				t.Errorf("the hash is %s with the switch, %s with the patch, and %s without the bug", got, want, healthy)
			}
			var explained struct{ Debug string }
			if simctl(t, &explained, patched, "explain", "split-brain", "-o", "small.yaml", "--json"); explained.Debug != "" {
				t.Errorf("the patched simctl offers to debug the sources without the patch: %s", explained.Debug)
			}
		})
	}
}
