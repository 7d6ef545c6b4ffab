package hunt

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/lazyregexp"
	"distsim/internal/plan/planfile"
	"distsim/internal/text/escape"
)

// PlanRoot has a folder of saved plans for each Go test of a package, and for each Compose project.
const PlanRoot = "testdata/sim"

// StartDir is the folder in which the process has started, before any test could leave it. For go test that is the package's.
var StartDir, _ = os.Getwd()

var oddInPath = lazyregexp.New(`[^A-Za-z0-9_./-]|\.\.+|^/`)

// FolderOf is where a Go test keeps its plans, from the package's directory; with forward slashes.
func FolderOf(test string) string { return PlanRoot + "/" + oddInPath.ReplaceAllString(test, "_") }

// PlansIn lists the saved plans of a folder by name, so a shrunk plan comes before its original.
func PlansIn(folder string) (files []string, err error) {
	entries, err := os.ReadDir(folder)
	for _, e := range entries {
		if !e.IsDir() && !strings.HasPrefix(e.Name(), ".") && filepath.Ext(e.Name()) == ".yaml" {
			files = append(files, filepath.ToSlash(filepath.Join(folder, e.Name())))
		}
	}
	return files, err
}

// Misnamed returns an error if a folder has a plan besides those that run. A backup of one of them, such as a.yaml~, is none.
func Misnamed(folder string, running []string) error {
	entries, _ := os.ReadDir(folder) // PlansIn reports that
	for _, e := range entries {
		file := filepath.Join(folder, e.Name())
		runs := slices.ContainsFunc(running, func(plan string) bool { return strings.HasPrefix(e.Name(), filepath.Base(plan)) })
		if !runs && isPlan(file) {
			return fmt.Errorf("%s never runs because of its name; give it one that ends in .yaml and does not begin with a dot, or move it out of this folder",
				escape.Line(filepath.ToSlash(file)))
		}
	}
	return nil
}

// isPlan judges by the extension if that is one of YAML, and otherwise by the content.
func isPlan(file string) bool {
	ext := strings.ToLower(filepath.Ext(file))
	isYAML, hidden := ext == ".yaml" || ext == ".yml", strings.HasPrefix(filepath.Base(file), ".")
	if hidden && !isYAML || ext == ".html" { // a file that is being written, or a report
		return false
	}
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return false
	}
	if isYAML && !hidden {
		return true
	}
	_, err := planfile.Read(file)
	return err == nil
}

// Orphan returns the first plan below the PlanRoot of a directory that has lost its test, or "". It reads only
// the entries of PlanRoot that are suspect, and gives isLost as much of a plan as can be read without its test.
func Orphan(dir string, isSuspect func(entry string) bool, isLost func(entry string, plan faults.Plan) bool) (file string) {
	root := filepath.Join(dir, PlanRoot)
	entries, _ := os.ReadDir(root)
	for _, e := range entries {
		if file != "" || strings.HasPrefix(e.Name(), ".") || !isSuspect(e.Name()) {
			continue
		}
		_ = filepath.WalkDir(filepath.Join(root, e.Name()), func(found string, _ fs.DirEntry, _ error) error {
			if !isPlan(found) {
				return nil
			}
			if plan, _ := planfile.Read(found); !isLost(e.Name(), plan) {
				return nil
			}
			file = filepath.ToSlash(found)
			return fs.SkipAll
		})
	}
	return file
}

// TestIsGone returns an error if the package in a directory has a saved plan whose test function it no longer has.
// The sources decide, so build tags and -run do not matter. If they lack the running test, they are not the package's.
func TestIsGone(dir, running string) error {
	running, _, _ = strings.Cut(running, "/")
	var tests []string
	file := Orphan(dir, func(entry string) bool {
		owns := func(test string) bool { return path.Base(FolderOf(test)) == entry }
		if owns(running) {
			return false
		}
		if tests == nil {
			tests = TestsIn(dir)
		}
		return slices.Contains(tests, running) && !slices.ContainsFunc(tests, owns)
	}, func(_ string, plan faults.Plan) bool { return strings.HasPrefix(plan.Scenario, "go-test/") })
	if file == "" {
		return nil
	}
	return fmt.Errorf("%s never runs, because no test of this package has its folder; move it to %s/TEST and correct its scenario, or delete it",
		escape.Line(file), PlanRoot)
}

var testFunction = lazyregexp.New(`(?m)^func ((?:Test|Fuzz)[\pL\pN_]*)\(`)

// TestsIn lists the tests of the package in a folder.
func TestsIn(dir string) (names []string) {
	files, _ := os.ReadDir(dir)
	for _, f := range files {
		if !strings.HasSuffix(f.Name(), "_test.go") {
			continue
		}
		text, _ := os.ReadFile(filepath.Join(dir, f.Name()))
		for _, m := range testFunction.Compiled().FindAllSubmatch(text, -1) {
			names = append(names, string(m[1]))
		}
	}
	return names
}
