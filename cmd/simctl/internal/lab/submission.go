package lab

import (
	"bytes"
	"errors"
	"go/build"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distsim/sim/input/limited"
)

var moduleLine = regexp.MustCompile(`(?m)^module[ \t]+"?([\w.~/-]+)"?`)

// ModuleOf is the path of the module in a folder, or "".
func ModuleOf(dir string) string {
	text, _ := limited.ReadFile(filepath.Join(dir, "go.mod"), maxFile) // a submission needs no go.mod
	if found := moduleLine.FindSubmatch(text); found != nil {
		return string(found[1])
	}
	return ""
}

// readCode reads the Go files of a submission and its packages, by their paths with slashes. It leaves out tests.
func readCode(dir string) (map[string][]byte, error) {
	code := map[string][]byte{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		file := filepath.Join(dir, name)
		switch {
		case err != nil || name == ".":
			return err
		case entry.IsDir() && (isIgnoredFolder(entry.Name()) || ModuleOf(file) != ""):
			return fs.SkipDir
		case entry.IsDir() || !isCode(name):
			return nil
		}
		text, err := limited.ReadFile(file, maxFile)
		if err != nil {
			return err
		}
		if built, err := build.Default.MatchFile(filepath.Dir(file), entry.Name()); built || err != nil { // the compiler explains an error
			code[name] = text
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	isAtTop := func(name string) bool { return path.Dir(name) == "." }
	if !slices.ContainsFunc(slices.Collect(maps.Keys(code)), isAtTop) {
		return nil, errors.New("the folder has no Go files, except for tests")
	}
	return code, nil
}

func isIgnoredFolder(name string) bool {
	return name == "testdata" || name == "vendor" || strings.HasPrefix(name, ".") || strings.HasPrefix(name, "_")
}

// changedTests lists the exercise's tests that a submission has in another version.
func (e *Exercise) changedTests(dir string) (changed []string) {
	unix := func(text []byte) []byte { return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) }
	for _, name := range slices.Sorted(maps.Keys(e.Files)) {
		if !isTest(name) {
			continue
		}
		text, err := limited.ReadFile(filepath.Join(dir, name), maxFile)
		if err == nil && !bytes.Equal(unix(text), unix(e.Files[name])) {
			changed = append(changed, name)
		}
	}
	return changed
}
