package mounts

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// maxEntries limits the mounts that one folder is divided into.
const maxEntries = 400

// addOwn mounts a file or folder of the test. Plans and reports are saved in the test's folder and in its testdata,
// which must not change the next run of a program that lists them, as Python does to import. So the entries of those
// two are mounted one by one.
func (t *Tree) addOwn(name, real string) error {
	if real != t.dir && real != path.Join(t.dir, "testdata") {
		return t.add(name, real)
	}
	entries, err := os.ReadDir(real)
	if err != nil || len(entries) > maxEntries {
		return t.add(name, real)
	}
	for _, e := range entries {
		entry, err := filepath.EvalSymlinks(path.Join(real, e.Name()))
		if err != nil || within(entry, real) || generated(path.Join(real, e.Name())) {
			continue
		}
		if err := t.addOwn(path.Join(name, e.Name()), entry); err != nil {
			return err
		}
	}
	return nil
}

// addNodePackage mounts what Node.js looks for in the folders above a script, up to that of the test.
func (t *Tree) addNodePackage(script string) error {
	if !slices.Contains([]string{".js", ".cjs", ".mjs", ".ts"}, path.Ext(script)) {
		return nil
	}
	for dir := path.Dir(script); dir != t.dir; {
		dir = path.Dir(dir)
		for _, file := range []string{dir + "/node_modules", dir + "/package.json"} {
			real, err := filepath.EvalSymlinks(file)
			if err != nil {
				continue
			}
			if err := t.add(OwnPath(file[len(t.dir):]), real); err != nil {
				return err
			}
		}
	}
	return nil
}

// generated reports whether a file is hidden, or is what a test or simctl leaves behind.
func generated(file string) bool {
	base := path.Base(file)
	switch path.Ext(base) {
	case ".yaml":
		return strings.Contains(head(file), "\nscenario: ")
	case ".html":
		return strings.Contains(head(file), `"Content-Security-Policy" content="default-src 'none'; `)
	case ".test":
		return true
	}
	return base[0] == '.' || base == "__pycache__" || base == "failures" || strings.HasSuffix(file, "/testdata/sim")
}

// head returns the beginning of a regular file, or "".
func head(file string) string {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	f, err := os.Open(file)
	if err != nil {
		return ""
	}
	defer f.Close()
	b := make([]byte, 2048)
	n, _ := f.Read(b)
	return string(b[:n])
}
