//go:build linux && (amd64 || arm64)

package stress

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"distsim/internal/child"
)

// copyWorkspace returns the folder of the tested module in a copy of testdata/workspace.
func copyWorkspace(t *testing.T) string {
	t.Helper()
	t.Setenv("GOFLAGS", "-buildvcs=false")
	t.Setenv("GOWORK", "")
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/workspace")); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, "app")
}

func openStore(t *testing.T, dir string) *Package {
	t.Helper()
	p := must(Find(t.Context(), dir, []string{"./store"}, Options{Timeout: time.Minute, RealMachine: true}))(t)[0]
	return must(p.Package, p.build(t.Context()))(t)
}

func write(t *testing.T, name string, content []byte) {
	t.Helper()
	if err := os.WriteFile(name, content, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestFilesOfModules(t *testing.T) {
	dir := copyWorkspace(t)
	large := make([]byte, 1<<20)
	for i := range large {
		large[i] = byte(i % 251)
	}
	write(t, filepath.Join(dir, "large"), large)
	p := openStore(t, dir)
	run := func(name string) *Outcome { return must(p.Run(Attempt{Test: Test{Name: name}, Seed: 1}))(t) }
	for _, name := range []string{"TestWrites", "TestReads", "TestReadsLargeFile"} { // a real write would fail the second
		if o := run(name); o.Kind != "" || o.Skipped {
			t.Errorf("%s does not pass:\n%s", name, strings.Join(o.Output, "\n"))
		}
	}
	if got := p.causeOf(run("TestNeedsOuterFile")); !strings.Contains(got, "a file is missing, ../../outside.txt") {
		t.Errorf("for a file outside the modules the cause is %q", got)
	}

	first := run("TestReads").Hash
	dir = copyWorkspace(t)
	write(t, filepath.Join(dir, "store", "report.xml"), nil)
	p = openStore(t, dir)
	if got := run("TestReads").Hash; got != first {
		t.Errorf("in another place, and beside an unused file, the hash is %x, want %x", got, first)
	}
}

func TestFolderOfAVendoredModule(t *testing.T) {
	dir := copyWorkspace(t)
	must(child.Go(t.Context(), filepath.Dir(dir), nil, "work", "vendor"))(t)
	p := must(Find(t.Context(), dir, []string{"./store"}, Options{}))(t)[0]
	got := must(p.findModules(t.Context()))(t)["example.com/codec@v1.2.3"]
	if want := filepath.Join(dir, "..", "vendor", "example.com", "codec"); got != want {
		t.Errorf("got %q, want %s", got, want)
	}
}
