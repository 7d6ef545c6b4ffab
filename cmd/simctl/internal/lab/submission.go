package lab

import (
	"bytes"
	"errors"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/internal/text/limited"
)

var moduleLine = lazyregexp.New(`(?m)^module[ \t]+"?([\w.~/-]+)"?`)

// ModuleOf is the path of the module in a folder, or "".
func ModuleOf(dir string) string {
	text, _ := limited.ReadFile(filepath.Join(dir, "go.mod"), maxFile) // a submission needs no go.mod
	if found := moduleLine.FindSubmatch(text); found != nil {
		return string(found[1])
	}
	return ""
}

// readCode reads the Go files of a submission, and of its packages that they import, by their paths with slashes.
// It leaves out tests.
func readCode(dir, module string) (map[string][]byte, error) {
	code := map[string][]byte{}
	folders := []string{"."}
	for i := 0; i < len(folders); i++ {
		files, err := readPackage(dir, folders[i])
		if err != nil {
			return nil, err
		}
		maps.Copy(code, files)
		for _, imported := range importsOf(files) {
			folder, isOwn := strings.CutPrefix(imported, module+"/")
			if isOwn && fs.ValidPath(folder) && isFolder(filepath.Join(dir, folder)) && !slices.Contains(folders, folder) {
				folders = append(folders, folder)
			}
		}
	}
	if len(code) == 0 {
		return nil, errors.New("the folder has no Go files, except for tests")
	}
	return code, nil
}

// readPackage reads the files that go build would compile in a folder of a submission.
func readPackage(dir, folder string) (map[string][]byte, error) {
	dir = filepath.Join(dir, folder)
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, entry := range entries {
		name := entry.Name()
		if !isCode(name) || !isFile(filepath.Join(dir, name)) {
			continue
		}
		if built, err := build.Default.MatchFile(dir, name); !built && err == nil { // the compiler explains an error
			continue
		}
		if files[path.Join(folder, name)], err = limited.ReadFile(filepath.Join(dir, name), maxFile); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// importsOf lists the packages that Go files import. It leaves syntax errors to the compiler.
func importsOf(files map[string][]byte) (imports []string) {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		file, err := parser.ParseFile(token.NewFileSet(), name, files[name], parser.ImportsOnly)
		if err != nil {
			continue
		}
		for _, spec := range file.Imports {
			imports = append(imports, pathOf(spec))
		}
	}
	return imports
}

func pathOf(spec *ast.ImportSpec) string {
	imported, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
	return imported
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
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
