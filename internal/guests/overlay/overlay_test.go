package overlay

import (
	"go/build"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"
)

// stdlib is the standard library of the Go that runs the test.
func stdlib(t *testing.T) fs.FS {
	if err := Supported(runtime.Version()); err != nil {
		t.Fatal(err)
	}
	return os.DirFS(filepath.Join(build.Default.GOROOT, "src"))
}

func TestPatchesApplyAndAddNoLine(t *testing.T) {
	src := stdlib(t)
	files, err := patchAll(src, patches())
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		original, _ := fs.ReadFile(src, name)
		if got, want := strings.Count(text, "\n"), strings.Count(string(original), "\n"); got != want {
			t.Errorf("%s has %d lines, and %d before", name, got, want)
		}
	}
	for _, name := range removed {
		if _, err := fs.Stat(src, name); err != nil {
			t.Error(err)
		}
	}
}

func TestEveryMissingPatchPointIsNamed(t *testing.T) {
	src := fstest.MapFS{"a.go": {Data: []byte("package a\nfunc (m *M[K]) f() { x() }\nfunc g() { y() }\n")}}
	files, err := patchAll(src, []patch{
		prepend("a.go", "M.f", "first()"), replace("a.go", "g", "y()", "z()"),
		prepend("a.go", "f", "first()"), replace("a.go", "g", "x()", "z()"), prepend("b.go", "h", "first()"),
	})
	if want := "package a\nfunc (m *M[K]) f() { first(); x() }\nfunc g() { z() }\n"; files["a.go"] != want {
		t.Errorf("patched to %q, want %q", files["a.go"], want)
	}
	for _, want := range []string{"a.go: no function f", `a.go: no "x()" in function g`, "b.go"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want %q in it", err, want)
		}
	}
}

func TestWriteLeavesNoOverlayForAnotherLibrary(t *testing.T) {
	file := filepath.Join(t.TempDir(), "overlay.json")
	if err := Write(t.TempDir(), file); err == nil || !strings.Contains(err.Error(), "runtime/proc.go") {
		t.Errorf("error %v, want the missing files", err)
	}
	if _, err := os.Stat(file); err == nil {
		t.Error("the overlay was written")
	}
}

func TestSupportedVersions(t *testing.T) {
	for version, ok := range map[string]bool{
		"go1.27.0": true, "go1.27.5": true, "go1.27rc1": true, "go1.27.1-X:nodwarf5": true,
		"go1.26.8": false, "go1.24.0": false, "go1.99.0": false, "devel": false,
	} {
		if err := Supported(version); (err == nil) != ok || err != nil && !strings.Contains(err.Error(), "GOTOOLCHAIN") {
			t.Errorf("Supported(%s) = %v", version, err)
		}
	}
}
