//go:build unix

package testcache

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"distsim/internal/dev/testlevel"
)

// The go command decides what is cached, so only it can show that the detour still works.
func TestGoTestReusesOnlyAPassThatIsUpToDate(t *testing.T) {
	testlevel.Costly(t)
	source, err := os.ReadFile("testcache.go")
	must(t, err)
	dir := t.TempDir()
	outside := filepath.Join(dir, "outside")
	must(t, os.CopyFS(dir, fstest.MapFS{
		"outside/main.go":     {Data: []byte("before")},
		"deep/m/go.mod":       {Data: []byte("module m\n\ngo 1.27\n")},
		"deep/m/testcache.go": {Data: source},
		"deep/m/m_test.go": {Data: []byte(`package testcache
			import "testing"
			func TestDepend(*testing.T) { Depend("` + outside + `") }
			func TestNever(*testing.T) { Never() }`)},
	}))
	must(t, os.Symlink(filepath.Join(dir, "deep", "m"), filepath.Join(dir, "link")))
	want := func(test string, cached bool) {
		t.Helper()
		cmd := exec.Command("go", "test", "-vet=off", "-run", test, ".")
		cmd.Dir = filepath.Join(dir, "link")
		cmd.Env = append(cmd.Environ(), "GOFLAGS=", "GOWORK=off")
		if out, err := cmd.CombinedOutput(); err != nil || strings.Contains(string(out), "(cached)") != cached {
			t.Fatalf("%s: got %q and %v, want a pass from the cache: %t", test, out, err, cached)
		}
	}
	want("Depend", false)
	want("Depend", true)
	must(t, os.Chtimes(filepath.Join(outside, "main.go"), time.Time{}, time.Unix(1e9, 0)))
	want("Depend", false)
	want("Never", false)
	want("Never", false)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
