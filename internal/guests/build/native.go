package build

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"distsim/internal/child"
	"distsim/internal/guests/suite"
	"distsim/internal/lazyregexp"
)

// Native compiles a target with the ordinary runtime, and with cgo if that is enabled. It uses Dir, Package, Test, Tags
// and Race. The result is a file of the cache with the given name, which later builds do not change.
func Native(t Target, name string) (file string, err error) {
	tools, err := findToolchain(t.Dir, runtime.GOARCH)
	if err != nil {
		return "", err
	}
	folder, unlock, err := lockFolder("native", fmt.Sprint(t), tools.goroot)
	if err != nil {
		return "", err
	}
	defer unlock()
	temp, err := child.TempDir()
	if err != nil {
		return "", err
	}
	defer child.Remove(temp)
	stop := showProgress(os.Stderr, time.Tick(progressEvery), t.Package, temp)
	defer stop()
	args := []string{"build"}
	if t.Test {
		overlay, err := markErrors(tools.goroot, folder)
		if err != nil {
			return "", err
		}
		args = []string{"test", "-c", "-vet=off", "-overlay", overlay}
	}
	file = filepath.Join(folder, "program")
	args = append(args, "-buildvcs=false", "-ldflags=-w", fmt.Sprint("-race=", t.Race), "-tags="+cmp.Or(t.Tags, tools.tags))
	args = append(args, "-o", file, t.Package)
	env := []string{"CGO_ENABLED=" + os.Getenv("CGO_ENABLED"), "TMPDIR=" + temp, "GOTMPDIR=" + temp}
	if _, err := tools.run(t.Dir, env, args...); err != nil {
		return "", err
	}
	return keepCopy(file, name)
}

// keepCopy stores an executable under its digest.
func keepCopy(file, name string) (string, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	folder, unlock, err := lockFolder("executable", fmt.Sprintf("%x", sha256.Sum256(content)))
	if err != nil {
		return "", err
	}
	defer unlock()
	kept := filepath.Join(folder, name)
	if info, err := os.Stat(kept); err == nil && info.Size() == int64(len(content)) {
		return kept, nil
	}
	return kept, os.WriteFile(kept, content, 0o700)
}

// logsError matches the bodies of Error, Errorf, Fatal and Fatalf in package testing.
var logsError = lazyregexp.New(`c\.log\((fmt\.Sprint.*), true\)(\n\tc\.Fail)`)

// marker is added to package testing. A test binary that the test starts itself lacks -test.paniconexit0, so its output
// stays as it is.
const marker = `
func distsimMark(s string) string {
	const mark = %q
	if panicOnExit0 == nil || !*panicOnExit0 {
		return s
	}
	return mark + strings.ReplaceAll(strings.TrimSuffix(s, "\n"), "\n", "\n"+mark)
}
`

// markErrors writes an overlay that puts suite.ErrorMark into each line of an error, and returns its file.
func markErrors(goroot, folder string) (string, error) {
	original := filepath.Join(goroot, "src", "testing", "testing.go")
	source, err := os.ReadFile(original)
	if err != nil {
		return "", err
	}
	if !logsError.Match(source) {
		return "", fmt.Errorf("%s is not as distsim expects it; use an unmodified release of Go", original)
	}
	source = logsError.ReplaceAll(source, []byte("c.log(distsimMark($1), true)$2"))
	source = fmt.Appendf(source, marker, suite.ErrorMark)
	patched := filepath.Join(folder, "testing.go")
	overlay := filepath.Join(folder, "overlay.json")
	text, err := json.Marshal(map[string]any{"Replace": map[string]string{original: patched}})
	return overlay, errors.Join(err, os.WriteFile(patched, source, 0o666), os.WriteFile(overlay, text, 0o666))
}
