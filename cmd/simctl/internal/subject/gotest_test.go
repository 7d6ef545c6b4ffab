package subject

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"distsim/internal/dev/testlevel"
)

func TestPackageAboveAPlan(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{"p[1]/a_test.go": {}, "untested/a.go": {}}); err != nil {
		t.Fatal(err)
	}
	for plan, want := range map[string]string{
		"p[1]/testdata/sim/TestA/seed-1.yaml":     filepath.Join(dir, "p[1]"),
		"p[1]/seed-1.yaml":                        "",
		"untested/testdata/sim/TestA/seed-1.yaml": "",
	} {
		if got := packageAbove(filepath.Join(dir, plan)); got != want {
			t.Errorf("%s: got %q, want %q", plan, got, want)
		}
	}
}

func TestHuntOfAGoTestRunsInItsFolder(t *testing.T) {
	const command = "SIM_TIME=5m go test -run '^TestKV$'"
	k := &goTest{test: "TestKV", goPackage: goPackage{dir: t.TempDir()}}
	if got := k.Hunt(""); !strings.HasPrefix(got, "(cd ") || !strings.Contains(got, k.dir) || !strings.HasSuffix(got, command+")") {
		t.Errorf("from elsewhere: got %s", got)
	}
	t.Chdir(k.dir)
	if got := k.Hunt(""); got != command {
		t.Errorf("got %s, want %s", got, command)
	}
}

func TestDigestOfAGoTestCoversItsSources(t *testing.T) {
	testlevel.Costly(t)
	digest := func(changed string) string {
		files := fstest.MapFS{
			"go.mod":     {Data: []byte("module m\ngo 1.27\n")},
			"a_test.go":  {Data: []byte("package m_test\nimport _ \"m/dep\"\n")},
			"dep/dep.go": {Data: []byte("package dep\n")},
			"notes.txt":  {},
		}
		if f := files[changed]; f != nil {
			f.Data = append(f.Data, "var x int\n"...)
		}
		k := &goTest{from: t.TempDir(), pkg: ".", goPackage: goPackage{path: "m"}}
		if err := os.CopyFS(k.from, files); err != nil {
			t.Fatal(err)
		}
		sum, err := k.digest(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return sum
	}
	original := digest("")
	for name, want := range map[string]bool{"notes.txt": false, "a_test.go": true, "dep/dep.go": true} {
		if got := digest(name) != original; got != want {
			t.Errorf("a copy with another %s differs: got %t, want %t", name, got, want)
		}
	}
}
