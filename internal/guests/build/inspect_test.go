//go:build linux

package build

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// The test starts itself with the flag by which go test learns what a test has opened.
func TestGoTestLearnsOfSourcesInOtherModules(t *testing.T) {
	const rootVar = "INSPECTED_ROOT"
	if root := os.Getenv(rootVar); root != "" {
		j := job{Target: Target{Dir: filepath.Join(root, "e2e"), Package: "svc"}, output: filepath.Join(root, "cache", "guest")}
		var err error
		if j.tools, err = findToolchain(j.Dir, runtime.GOARCH); err == nil {
			err = j.inspect()
		}
		if err != nil {
			t.Fatal(err)
		}
		return
	}
	root := t.TempDir()
	err := os.CopyFS(root, fstest.MapFS{
		"e2e/go.mod":        {Data: []byte("module e2e\ngo 1.27\nrequire svc v0.0.0\nreplace svc => ../svc\n")},
		"svc/go.mod":        {Data: []byte("module svc\ngo 1.27\n")},
		"svc/main.go":       {Data: []byte("package main\nfunc main() {}\n")},
		"svc/guest.go":      {Data: []byte("//go:build " + guestTag + "\n\npackage main\nimport _ \"svc/tagged\"\n")},
		"svc/tagged/lib.go": {Data: []byte("package tagged\n")},
	})
	self, _ := os.Executable()
	log := filepath.Join(root, "log")
	cmd := exec.Command(self, "-test.run=^"+t.Name()+"$", "-test.testlogfile="+log)
	cmd.Dir = filepath.Join(root, "e2e")
	cmd.Env = append(cmd.Environ(), rootVar+"="+root, "GOFLAGS=", "GOWORK=off")
	if out, failed := cmd.CombinedOutput(); err != nil || failed != nil {
		t.Fatalf("%v, %v\n%s", err, failed, out)
	}
	text, _ := os.ReadFile(log)
	for _, name := range []string{"e2e/go.mod", "svc/go.mod", "svc", "svc/tagged"} {
		tracked := func(line string) bool {
			return strings.HasPrefix(line, "open "+cmd.Dir+"/") && strings.HasSuffix(line, filepath.Join(root, name))
		}
		if !slices.ContainsFunc(strings.Split(string(text), "\n"), tracked) {
			t.Errorf("%s is not opened by a path in the test's module:\n%s", name, text)
		}
	}
}
