package testlevel

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Pick returns the value for the current level.
func Pick[T any](t testing.TB, quick, gate, release T) T {
	t.Helper()
	if test, _, _ := strings.Cut(t.Name(), "/"); !strings.Contains(test, "Sweep") {
		t.Fatalf("%s needs Sweep in its name, or the release checks leave out its full form", test)
	}
	switch level := Current(); {
	case level < Gate:
		return quick
	case level < Release:
		return gate
	}
	return release
}

// Cases returns all cases, but in plain go test only the first few.
func Cases[T any](t testing.TB, quick int, all []T) []T {
	t.Helper()
	return Pick(t, all[:min(quick, len(all))], all, all)
}

// ReleaseOnly skips a release check at the lower levels. The test must be listed in .ci/skips.txt.
func ReleaseOnly(t testing.TB, why string) {
	t.Helper()
	if Pick(t, true, true, false) {
		t.Skip("a release check: " + why)
	}
}

// Further reports whether to make further runs of code that the gate already runs, such as another bug or service.
// The release checks make them, and so does the level "further" at the gate's size. The test must be listed in .ci/further.txt.
func Further(t testing.TB) bool {
	t.Helper()
	return Pick(t, false, Current() == Extended, true)
}

// FurtherOnly skips a test that is nothing but a further run, unless those are wanted.
func FurtherOnly(t testing.TB) {
	t.Helper()
	if !Further(t) {
		t.Skip("a further run of code that the gate runs; see .ci/further.txt")
	}
}

// Missing ends a test that lacks a tool. A sweep fails, and plain go test skips it, which the gate does not accept.
func Missing(t testing.TB, err error) {
	t.Helper()
	if Current() >= Gate {
		t.Fatal(err)
	}
	t.Skip(err)
}

// Reads names pages of the manual, or test files of other packages, that a child process of the test reads. After an edit
// of such a file, .ci/allseeds repeats only the sweeps that have opened it.
func Reads(t testing.TB, pattern string) {
	t.Helper()
	names, err := filepath.Glob(pattern)
	if err != nil || len(names) == 0 {
		t.Fatalf("no file matches %s: %v", pattern, err)
	}
	for _, name := range names {
		if _, err := os.ReadFile(name); err != nil {
			t.Fatal(err)
		}
	}
}
