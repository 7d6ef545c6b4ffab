package instrument

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

const checkout = "../../../.."

// selected lists the files that get probes, as their sites name them.
func selected(t *testing.T, target Target) (files []string) {
	t.Helper()
	s, err := target.Select(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range s.Packages {
		for _, name := range p.Files {
			files = append(files, filepath.ToSlash(must(filepath.Rel(p.Root, filepath.Join(p.Dir, name)))))
		}
	}
	slices.Sort(files)
	return files
}

func TestSimctlGetsProbesInItsSystemsOnly(t *testing.T) {
	files := selected(t, Target{Dir: checkout, Package: "./cmd/simctl", Skip: []string{"nodes/wal"}})
	for _, file := range files {
		if dir := filepath.ToSlash(filepath.Dir(file)); !strings.HasPrefix(dir, "nodes/") || strings.HasSuffix(dir, "/invariant") || dir == "nodes/wal" || dir == "nodes/internal/slab" {
			t.Errorf("%s gets probes", file)
		}
	}
	if !slices.ContainsFunc(files, func(file string) bool { return strings.HasPrefix(file, "nodes/wal/record/") }) {
		t.Errorf("nodes/wal/record gets no probes: %v", files)
	}
}

func TestTestGetsProbesInItsOwnModule(t *testing.T) {
	t.Setenv("GOWORK", "off")
	dir := userModule(t, map[string]string{
		"root.go":                "package app",
		"unused/unused.go":       "package unused",
		"log/log.go":             "package log; import _ `app/log/codec`",
		"log/log_test.go":        "package log",
		"log/codec/codec.go":     "package codec",
		"store/store.go":         "package store; import (_ `app`; _ `distsim/nodes/wal/record`)",
		"store/inside_test.go":   "package store; import _ `app/log`",
		"store/external_test.go": "package store_test",
	})
	const store = "store/external_test.go store/inside_test.go store/store.go"
	for skip, want := range map[string]string{
		"":                      "log/codec/codec.go log/log.go root.go " + store,
		"./log .":               "log/codec/codec.go " + store,
		"app/log/...":           "root.go " + store,
		"store/ log/codec/... ": "log/log.go root.go",
	} {
		got := selected(t, Target{Dir: dir, Package: "./store", Test: true, Skip: strings.Fields(skip)})
		if strings.Join(got, " ") != want {
			t.Errorf("skipping %q: got %v, want %s", skip, got, want)
		}
	}
	for skip, want := range map[string]string{"unused": `cannot skip "unused"`, "./...": "no package is left"} {
		_, err := Target{Dir: dir, Package: "./store", Test: true, Skip: []string{skip}}.Select(t.Context())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("skipping %s: got %v, want %s", skip, err, want)
		}
	}
}

func TestModuleCacheGetsNoProbes(t *testing.T) {
	_, err := Target{Dir: checkout, Package: "github.com/spf13/pflag", Test: true}.Select(t.Context())
	if err == nil || !strings.Contains(err.Error(), "pflag is in the module cache") {
		t.Errorf("got %v, want an error about the module cache", err)
	}
}

// userModule writes a module named app that depends on this checkout.
func userModule(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := must(filepath.EvalSymlinks(t.TempDir()))
	files["go.mod"] = "module app\ngo 1.26.0\nrequire distsim v0.0.0\nreplace distsim => " + strconv.Quote(must(filepath.Abs(checkout)))
	for name, text := range files {
		file := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, []byte(text), 0o666)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// The golden hashes are those of a build without probes.
func TestSweepProbesKeepTheTraceHashes(t *testing.T) {
	sweep.Only(t)
	testlevel.Reads(t, checkout+"/scenarios/*_test.go")
	s := must(Target{Dir: checkout, Package: "./cmd/simctl"}.Select(t.Context()))
	overlay := must(Overlay(t.TempDir(), s.Packages))
	if !strings.Contains(string(must(os.ReadFile(overlay))), "raft") {
		t.Fatal("the overlay leaves out nodes/raft")
	}
	firstSeed := testlevel.Pick(t, "-short", "-short", "-short=false")
	out := goCommand(t, checkout, "test", "-count=1", "-vet=off", "-v", "-overlay", overlay, firstSeed, "-run", "^TestGoldenHashes$", "./scenarios")
	if !strings.Contains(out, "--- PASS: TestGoldenHashes/raft ") {
		t.Errorf("the golden hashes were not compared:\n%s", out)
	}
}
