package build

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests"
)

// module writes a module, and skips the test where guests cannot be built.
func module(t testing.TB, files map[string]string) string {
	if err := checkPlatform(runtime.GOOS, runtime.GOARCH); err != nil {
		t.Skip(err)
	}
	dir := t.TempDir()
	files["go.mod"] = "module example.com/m\n\ngo 1.27\n"
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestWhatCannotBeBuilt(t *testing.T) {
	const cgo = "package main\n// int one() { return 1; }\nimport \"C\"\nfunc one() int { return int(C.one()) }\n"
	for _, c := range []struct {
		name, pkg string
		files     map[string]string
		want      string
		skips     bool
	}{
		{"mistake", ".", map[string]string{"a.go": "package main\nfunc main() { f() }\n"}, "a.go:2:15: undefined: f", false},
		{"library", ".", map[string]string{"a.go": "package kv\n"}, "is package kv, not a program", false},
		{"no folder", "./cmd/none", map[string]string{}, "cmd/none", false},
		{"cgo", ".", map[string]string{"a.go": "package main\nfunc main() { one() }\n", "c.go": cgo}, "needs cgo (in example.com/m)", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := Build(Target{Dir: module(t, c.files), Package: c.pkg})
			if err == nil || !strings.Contains(err.Error(), c.want) || guests.SkipsTest(err) != c.skips {
				t.Errorf("error %v; want %q, unsupported %t", err, c.want, c.skips)
			}
		})
	}
}

func TestAntithesisSDKThatNeedsCgoIsDisabled(t *testing.T) {
	for _, enabled := range []string{"enable_antithesis_sdk", "!no_antithesis_sdk"} {
		sdk := module(t, map[string]string{
			"on.go":  "//go:build " + enabled + "\n\npackage assert\nvar _ = inCgoFile\n",
			"doc.go": "package assert\n",
		})
		dir := module(t, map[string]string{"a.go": "package main\nimport _ \"" + antithesisSDK + "/assert\"\nfunc main() {}\n"})
		mod := fmt.Sprintf("module example.com/m\ngo 1.27\nrequire %s/assert v0.4.3\nreplace %[1]s/assert => %q\n", antithesisSDK, sdk)
		if err := os.WriteFile(filepath.Join(dir, "go.mod"), []byte(mod), 0o666); err != nil {
			t.Fatal(err)
		}
		if exe, err := Build(Target{Dir: dir, Package: "."}); err != nil || !exe.OldSDK {
			t.Errorf("enabled by %s: %+v, %v", enabled, exe, err)
		}
	}
}

func TestOtherPlatformsAreToldToUseAContainer(t *testing.T) {
	for _, platform := range []string{"darwin/arm64", "windows/amd64", "linux/386"} {
		system, arch, _ := strings.Cut(platform, "/")
		if err := checkPlatform(system, arch); !errors.Is(err, errors.ErrUnsupported) || !strings.Contains(err.Error(), "docker run") {
			t.Errorf("%s: %v", platform, err)
		}
	}
}

func TestGuestRefusesToRunAlone(t *testing.T) {
	exe, err := Build(Target{Dir: module(t, map[string]string{"a.go": "package main\nimport \"os\"\nfunc main() { os.Exit(0) }\n"}), Package: "."})
	if err != nil {
		t.Fatal(err)
	}
	if exe.Emulator != nil {
		t.Skip("it is for another architecture")
	}
	if out, err := exec.Command(exe.File.Name()).CombinedOutput(); err == nil || !strings.Contains(string(out), "runs only in a simulation") {
		t.Errorf("output %q, error %v", out, err)
	}
}

func TestTrimKeepsWhatIsInUse(t *testing.T) {
	root, now := t.TempDir(), time.Unix(1e9, 0)
	for name, used := range map[string]time.Time{"old": now.Add(-time.Hour), "new": now.Add(time.Hour)} {
		folder := filepath.Join(root, name)
		if err := errors.Join(os.Mkdir(folder, 0o700), os.Chtimes(folder, used, used)); err != nil {
			t.Fatal(err)
		}
	}
	trim(root, now)
	if left, _ := os.ReadDir(root); len(left) != 1 || left[0].Name() != "new" {
		t.Errorf("left: %v", left)
	}
}

func TestCacheAvoidsAFolderThatOthersControl(t *testing.T) {
	if err := checkPlatform(runtime.GOOS, runtime.GOARCH); err != nil {
		t.Skip(err)
	}
	dir := t.TempDir()
	own, shared, link := filepath.Join(dir, "own"), filepath.Join(dir, "shared"), filepath.Join(dir, "link")
	if err := errors.Join(os.Mkdir(shared, 0o777), os.Chmod(shared, 0o777), os.Symlink(own, link)); err != nil {
		t.Fatal(err)
	}
	if _, err := cacheIn(privateFolder(own)); err != nil {
		t.Error(err)
	}
	for _, folder := range []string{shared, link} {
		if root, err := cacheIn(privateFolder(folder)); err == nil {
			t.Errorf("the cache is in %s", root)
		}
	}
}
