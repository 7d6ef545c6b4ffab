package lab

import (
	"bytes"
	"cmp"
	_ "embed"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
	"distsim/internal/text/limited"
)

// maxFile bounds each file that is read from an exercise or a submission.
const maxFile = 1 << 20

const taskFile = "README.md"

//go:embed work.md
var instructions string

// Exercise is what a student gets.
type Exercise struct {
	Name     string
	Module   string            // the path of a student's module
	Files    map[string][]byte // the task, the skeleton and the tests, by name
	HasHints bool              // simctl exercise hint knows it
}

// IsHandedOut reports whether students get an entry of an exercise's folder.
func IsHandedOut(entry fs.DirEntry) bool {
	withheld := []string{"hints.md", "HINTS.md", "go.mod", "go.sum"}
	return !entry.IsDir() && !strings.HasPrefix(entry.Name(), ".") && !slices.Contains(withheld, entry.Name())
}

var notInModulePath = lazyregexp.New(`[^A-Za-z0-9_]+`)

// Load reads a teacher's exercise, which must have a task, a skeleton and a test.
func Load(dir string) (*Exercise, error) {
	e, err := readExercise(dir)
	if err != nil {
		return nil, err
	}
	lacks := ""
	switch {
	case e.Files[taskFile] == nil:
		lacks = taskFile
	case !e.has(isCode):
		lacks = "skeleton"
	case !e.has(isTest):
		lacks = "test"
	default:
		return e, e.checkSkeleton(dir)
	}
	return nil, fmt.Errorf("%s has no %s; an exercise is a folder with a task (README.md), a skeleton (*.go) and a test (*_test.go)", dir, lacks)
}

// checkSkeleton refuses an exercise whose students would be refused for code that they were given.
func (e *Exercise) checkSkeleton(dir string) error {
	skeleton := maps.Clone(e.Files)
	maps.DeleteFunc(skeleton, func(name string, _ []byte) bool { return !isCode(name) })
	for _, imported := range importsOf(skeleton) {
		if !e.allows(imported) && !strings.HasPrefix(imported, e.Module+"/") {
			return fmt.Errorf("the skeleton in %s imports %q, which submissions may not; remove it, or add it to %s", dir, imported, filepath.Join(dir, importsFile))
		}
	}
	return nil
}

// OwnTests treats a student's folder as its own exercise. It is for a student who lacks the teacher's folder.
func OwnTests(dir string) (*Exercise, error) {
	e, _ := readExercise(dir) // the folder may hold large files that no test needs
	if !e.has(isTest) {
		return nil, fmt.Errorf("%s has no tests; name a directory created by 'simctl exercise new'", dir)
	}
	e.Module = cmp.Or(ModuleOf(dir), e.Module)
	code, _ := readCode(dir, e.Module) // Grade reports an error
	maps.Copy(e.Files, code)
	return e, nil
}

// readExercise returns the files that it could read, also with an error.
func readExercise(dir string) (*Exercise, error) {
	absolute, err := filepath.Abs(dir)
	e := &Exercise{Name: filepath.Base(absolute), Files: map[string][]byte{}}
	entries, readErr := os.ReadDir(dir)
	err = cmp.Or(err, readErr)
	for _, entry := range entries {
		file := filepath.Join(dir, entry.Name())
		if !IsHandedOut(entry) || !isFile(file) {
			continue
		}
		text, readErr := limited.ReadFile(file, maxFile)
		if readErr == nil {
			e.Files[entry.Name()] = text
		}
		err = cmp.Or(err, readErr)
	}
	e.Module = "example.com/lab/" + notInModulePath.ReplaceAllString(e.Name, "_")
	if own := ModuleOf(dir); slices.Contains(importsOf(e.Files), own) { // by an external test
		e.Module = own
	}
	return e, err
}

func isTest(name string) bool { return strings.HasSuffix(name, "_test.go") }

func isCode(name string) bool { return strings.HasSuffix(name, ".go") && !isTest(name) }

func (e *Exercise) has(kind func(name string) bool) bool {
	for name := range e.Files {
		if kind(name) {
			return true
		}
	}
	return false
}

// task is the exercise's README with the instructions that all exercises share.
func (e *Exercise) task() []byte {
	heading, _, _ := strings.Cut(instructions, "\n\n")
	text, _, _ := bytes.Cut(slices.Clone(e.Files[taskFile]), []byte(heading+"\n\n- `go test`")) // a teacher may begin with a student's module
	for line := range strings.Lines(instructions) {
		if e.HasHints || !strings.Contains(line, "exercise hint") {
			text = append(text, strings.ReplaceAll(line, "NAME", e.Name)...)
		}
	}
	return text
}
