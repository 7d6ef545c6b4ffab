package build

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"strings"

	"distsim/internal/guests"
)

// keepInlining compiles a target with counters again until its closures have their usual names, by which stalls select
// lines. Those depend on inlining, and the compiler charges for the counters of a generic function from another package.
func (j *job) keepInlining(plain Target) error {
	names, err := j.functionNames(j.output)
	candidates := j.withGenerics(names)
	if err != nil || len(candidates) == 0 {
		return err
	}
	exe, err := Build(plain)
	if err != nil {
		return err
	}
	usual, err := j.functionNames(exe.File.Name())
	if err != nil || len(closuresOnlyIn(usual, names)) == 0 {
		return err
	}
	if renamed := j.withGenerics(closuresOnlyIn(names, usual)); len(renamed) > 0 {
		candidates = renamed
	}
	fmt.Fprintf(os.Stderr, "guest: %s gets no coverage of %s: counters in generic functions there would change the runs\n", j.Package, strings.Join(candidates, ", "))
	j.uncovered = append(j.uncovered, candidates...)
	if err := j.compile(); err != nil {
		return err
	}
	return j.keepInlining(plain)
}

// functionNames returns the sorted names of the functions outside the standard library, inlined ones included. An
// executable has them between zero bytes.
func (j *job) functionNames(executable string) (names []string, err error) {
	data, err := os.ReadFile(executable)
	prefixes := map[string]bool{"main": true}
	for _, p := range j.packages {
		first, _, _ := strings.Cut(p.Path, ".")
		prefixes[first] = true
	}
	for text := range bytes.SplitSeq(data, []byte{0}) {
		if first, _, ok := bytes.Cut(text, []byte(".")); ok && prefixes[string(first)] {
			names = append(names, strings.ReplaceAll(string(text), "%2e", "."))
		}
	}
	slices.Sort(names)
	return names, err
}

func closuresOnlyIn(names, others []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		_, shared := slices.BinarySearch(others, name)
		return shared || !strings.Contains(name, ".func") && !strings.Contains(name, "-range")
	})
}

// withGenerics lists the covered packages that have a generic function among some names, except the target's own.
func (j *job) withGenerics(names []string) (paths []string) {
	for _, p := range j.packages {
		generic := func(name string) bool {
			return strings.Contains(name, "[go.shape.") && strings.HasPrefix(name, p.Path+".")
		}
		if j.covers(p) && p.Path != j.Package && !slices.Contains(paths, p.Path) && slices.ContainsFunc(names, generic) {
			paths = append(paths, p.Path)
		}
	}
	return paths
}

func (j *job) covers(p guests.Package) bool {
	return j.Report != nil && slices.Contains(j.Report.Packages, p.Path) && !slices.Contains(j.uncovered, p.Path)
}
