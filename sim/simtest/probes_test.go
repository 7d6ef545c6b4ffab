package simtest

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestMarksInSources(t *testing.T) {
	if got, want := MarksIn("../../nodes/raft", "../../nodes/twopc"), []string{"active", "replaced", "snapshot installed", "wounded"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if said := panicOf(func() { MarksIn("testdata") }); !strings.Contains(said, `there is no Go code in "testdata"`) {
		t.Errorf("a folder without code: %s", said)
	}
}

func TestMarksInAFolderNamedLikeAPattern(t *testing.T) {
	dir := t.TempDir()
	source := func(mark string) *fstest.MapFile {
		return &fstest.MapFile{Data: []byte("package p\nfunc f() { env.Reached(`" + mark + "`) }\n")}
	}
	if err := os.CopyFS(dir, fstest.MapFS{"p[1]/a.go": source("literal"), "p1/a.go": source("matched")}); err != nil {
		t.Fatal(err)
	}
	for folder, want := range map[string]string{"p[1]": "literal", "p[12]": "matched"} {
		if got := MarksIn(filepath.Join(dir, folder)); !slices.Equal(got, []string{want}) {
			t.Errorf("%s: got %q, want %q", folder, got, want)
		}
	}
}

// A test is red if what it demands never happened, unless it had too few runs to tell.
func TestDemands(t *testing.T) {
	m := newModule(t)
	m.fails(t, "demanding", "", "Reason: required coverage not reached: an injected crash fault during an operation (5 runs)")
	m.passes(t, "demanding", "SIM_SEEDS=1-4", "required coverage not reached yet: an injected crash fault during an operation (4 runs; it is judged after 5)")
}
