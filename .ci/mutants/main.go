// Command mutants measures how many mechanical bugs a Go test notices:
//
//	go run ./.ci/mutants [FLAG...] FOLDER TEST FILE...
//
// FOLDER is the package of the test, in any module, and TEST is its name or a regexp of several. The files to mutate
// are relative to FOLDER, and may belong to other packages that the test links.
//
// A mutant forces a condition, drops an operand of && or ||, moves the boundary of a
// comparison, or deletes a statement. All mutants are built into one test binary, so a program that the test builds
// by itself, such as a guest, is not mutated. The test must be deterministic. It inherits settings such as SIM_SEEDS.
// One binary spares each mutant a build of its own, which takes longer than it takes to kill most of them.
//
// Each mutant has one of these outcomes:
//
//	killed    the test fails, hangs or exhausts its memory
//	named     the summary has a note or a "not tested" line that the unmutated test lacks; with -strict it survives
//	survived  the test passes
//	inactive  the mutant changes no step of the test, so it survives without a run
//
// The exit code is 1 unless the file of -survivors lists exactly the mutants of the last two kinds, none as harmful. It is
// 2 after an error. A command that was stopped resumes, as long as the test binary and the settings are the same.
package main

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

type options struct {
	folder, test string
	files        []string
	added        string
	switches     string
	survivors    string
	only         string
	state        string
	cpuSeconds   int
	strict       bool
}

func main() {
	var o options
	cache, _ := os.UserCacheDir() // without one, the state is in the current folder
	flag.StringVar(&o.added, "add", "", "a test `file` to build as if it were in FOLDER")
	flag.StringVar(&o.switches, "switch", "", "leave out the planted bugs that a variable or field of this `name` selects, as in bug == \"two votes\"")
	flag.StringVar(&o.survivors, "survivors", "", "the `file` that explains each survivor")
	flag.StringVar(&o.only, "only", "", "run only the mutants whose names match this `regexp`")
	flag.StringVar(&o.state, "state", filepath.Join(cache, "distsim-mutants"), "the `folder` that keeps the outcomes so far")
	flag.IntVar(&o.cpuSeconds, "cpu", 0, "the CPU `seconds` after which a mutant hangs (default: 10, plus five times those of the unmutated test)")
	flag.BoolVar(&o.strict, "strict", false, "a mutant survives unless the test fails, as in the grading of an exercise")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: go run ./.ci/mutants [FLAG...] FOLDER TEST FILE...")
		flag.PrintDefaults()
	}
	flag.Parse()
	if flag.NArg() < 3 {
		flag.Usage()
		os.Exit(2)
	}
	o.folder, o.test, o.files = flag.Arg(0), flag.Arg(1), flag.Args()[2:]
	explained, err := measure(o, os.Stdout)
	if err != nil {
		fmt.Fprintln(os.Stderr, "mutants:", err)
		os.Exit(2)
	}
	if !explained {
		os.Exit(1)
	}
}

// measure runs the mutants, and reports whether the list of survivors is right.
func measure(o options, out io.Writer) (explained bool, err error) {
	only, err := regexp.Compile(o.only)
	if err != nil {
		return false, fmt.Errorf("-only: %w", err)
	}
	listed, err := readSurvivors(o.survivors)
	if err != nil {
		return false, err
	}
	if o.folder, err = filepath.Abs(o.folder); err != nil {
		return false, err
	}
	mutants, sources, err := mutateFiles(o)
	if err != nil {
		return false, err
	}
	scratch, err := os.MkdirTemp("", "mutants")
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(scratch)
	r := &runner{options: o, scratch: scratch}
	fmt.Fprintf(out, "building %d mutants, and running %s without any\n", len(mutants), o.test)
	if err := r.prepare(sources); err != nil {
		return false, err
	}
	mutants = slices.DeleteFunc(mutants, func(m *mutant) bool { return !only.MatchString(m.name) })
	for i, m := range mutants {
		if m.outcome, err = r.outcomeOf(m.id); err != nil {
			return false, fmt.Errorf("%s: %w", m.name, err)
		}
		if o.strict && m.outcome.Kind == named {
			m.outcome.Kind = survived
		}
		fmt.Fprintf(out, "%d/%d %s %s => %s\n", i+1, len(mutants), m.place, m.name, m.outcome)
	}
	return listed.report(out, o.test, mutants, o.only == ""), nil
}
