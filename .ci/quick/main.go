// Quick checks a change to handlers, faults, checkers or reports, and needs only Go. Run it in the root of the checkout:
//
//	go run ./.ci/quick
//
// It leaves guests, browsers and other people's software to the gate.
package main

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"distsim/internal/dev/testlevel"
)

// core are the packages whose costly tests need only Go, and no guests.
var core = []string{
	"./sim", "./sim/examples", "./sim/simtest/internal/availability", "./sim/simtest/internal/guarantees",
	"./nodes/...", "./faults/...", "./checker/...", "./scenarios", "./scenarios/examples",
	"./internal/plan/...", "./internal/check/...", "./internal/describe/...", "./internal/run/...", "./internal/shrink/...",
	"./internal/explain/...", "./internal/report/...", "./internal/hunt/...", "./internal/dev/arrows",
}

// forTheGate are the packages that build and run guests, and the parts of simctl, whose package cli tests them together.
var forTheGate = []string{
	"./internal/guests/...", "./sim/guest/...", "./sim/simtest/internal/withguests", "./scenarios/internal/guestkits",
	"./cmd/simctl/internal/...",
}

var began = time.Now()

func main() {
	skipped := packages(slices.Concat(core, forTheGate)...)
	others := slices.DeleteFunc(packages("./..."), func(p string) bool { return slices.Contains(skipped, p) })
	step("vet", "quick", "vet", "./...")
	step("the determinism linter", "quick", "run", "./cmd/simlint")
	step("the costly tests of the core", "costly", slices.Concat([]string{"test", "-vet=off"}, core)...)
	step("the quick tests of the other packages", "quick", slices.Concat([]string{"test", "-vet=off"}, others)...)
	fmt.Printf("=== passed in %v\n", time.Since(began).Round(time.Second))
}

// packages lists those that match some patterns.
func packages(patterns ...string) []string {
	cmd := exec.Command("go", append([]string{"list"}, patterns...)...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	check("go list", err)
	return strings.Fields(string(out))
}

// step runs a go command, with a level for its tests.
func step(what, level string, args ...string) {
	fmt.Printf("=== %s (at %v)\n", what, time.Since(began).Round(time.Second))
	cmd := exec.Command("go", args...)
	cmd.Env = append(os.Environ(), testlevel.Variable+"="+level)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	check(what, cmd.Run())
}

func check(what string, err error) {
	if err != nil {
		fmt.Fprintf(os.Stderr, "=== failed: %s: %v\n", what, err)
		os.Exit(1)
	}
}
