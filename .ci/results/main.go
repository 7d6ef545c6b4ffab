// Command results reads the output of go test -json.
//
//	go test -json ./... | tee EVENTS | go run ./.ci/results    prints a line for each package, and what failed
//	go run ./.ci/results -skips .ci/skips.txt <EVENTS          fails if a test never ran and is not listed
//	go run ./.ci/results -passed <EVENTS                       lists the tests and subtests that passed
//	go run ./.ci/results -failed <EVENTS                       prints the folder and a -run pattern for each package with failed tests
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"distsim/internal/self"
)

func main() {
	skips := flag.String("skips", "", "compare the skipped tests with this `file`")
	passed := flag.Bool("passed", false, "list the tests that passed")
	failed := flag.Bool("failed", false, "list the tests that failed, by folder")
	flag.Parse()
	if err := run(*skips, *passed, *failed); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(skips string, passed, failed bool) error {
	progress := io.Writer(os.Stdout)
	if skips != "" || passed || failed {
		progress = io.Discard
	}
	r, err := read(os.Stdin, progress)
	if passed {
		fmt.Println(strings.Join(slices.Sorted(maps.Keys(r.passed)), "\n"))
	}
	if failed {
		fmt.Print(r.failedByFolder())
		return nil // the events of a killed run end within a line
	}
	if err != nil || skips == "" {
		return err
	}
	list, err := os.ReadFile(skips)
	if err != nil {
		return err
	}
	return r.compare(string(list), os.Stdout)
}

// An event is a line of go test -json.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64
}

// results has tests by their package and name, with a space between them.
type results struct {
	passed  map[string]bool
	skipped map[string]string // what the test printed

	failed map[string][]string // the top-level tests of each package
}

// failedByFolder has a line "FOLDER PATTERN" for each package. The path of every module here is distsim and its folder.
func (r results) failedByFolder() (lines string) {
	for _, pkg := range slices.Sorted(maps.Keys(r.failed)) {
		lines += fmt.Sprintf(".%s ^(%s)$\n", strings.TrimPrefix(pkg, self.Module), strings.Join(r.failed[pkg], "|"))
	}
	return lines
}

// read prints the output of the tests that fail or never end. The events may be those of several runs.
func read(in io.Reader, out io.Writer) (results, error) {
	r := results{map[string]bool{}, map[string]string{}, map[string][]string{}}
	printed := map[string]map[string][]string{} // by package and test
	for events := json.NewDecoder(in); ; {
		var e event
		if err := events.Decode(&e); err == io.EOF {
			return r, nil
		} else if err != nil {
			return r, fmt.Errorf("want the output of go test -json: %w", err)
		}
		if printed[e.Package] == nil || e.Action == "start" {
			printed[e.Package] = map[string][]string{}
		}
		switch tests, name := printed[e.Package], e.Package+" "+e.Test; {
		case e.Action == "build-output":
			fmt.Fprint(out, e.Output)
		case e.Action == "output" && !strings.HasPrefix(e.Output, "=== "):
			tests[e.Test] = append(tests[e.Test], e.Output)
		case e.Action == "pass" && e.Test == "":
			fmt.Fprintf(out, "ok  %6.1fs  %s\n", e.Elapsed, e.Package)
		case e.Action == "fail" && e.Test == "":
			for _, test := range slices.Backward(slices.Sorted(maps.Keys(tests))) { // the package's own lines come last
				fmt.Fprint(out, strings.Join(tests[test], ""))
			}
		case e.Action == "fail" && !strings.Contains(e.Test, "/"):
			r.failed[e.Package] = append(r.failed[e.Package], e.Test)
		case e.Action == "pass":
			r.passed[name] = true
			delete(tests, e.Test)
		case e.Action == "skip" && e.Test != "":
			delete(r.passed, name) // the quick form of a sweep does not excuse it
			r.skipped[name] = strings.Join(tests[e.Test], "")
			delete(tests, e.Test)
		}
	}
}
