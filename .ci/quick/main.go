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
	"time"

	"distsim/internal/dev/testlevel"
)

// core are the packages whose costly tests need only Go, and no guests.
var core = []string{
	"./sim", "./sim/examples", "./sim/simtest/internal/availability", "./sim/simtest/internal/guarantees",
	"./nodes/...", "./faults/...", "./checker/...", "./scenarios", "./scenarios/examples", "./scenarios/protocoltest",
	"./internal/plan/...", "./internal/check/...", "./internal/describe/...", "./internal/run/...", "./internal/shrink/...",
	"./internal/explain/...", "./internal/report/...", "./internal/hunt/...",
}

// A step is a go command, with the level of its tests.
type step struct {
	what, level string
	args        []string
}

var steps = []step{
	{"vet", "quick", []string{"vet", "./..."}},
	{"the determinism linter", "quick", []string{"run", "./cmd/simlint"}},
	{"the quick tests of all packages", "quick", []string{"test", "-vet=off", "./..."}},
	{"the costly tests of the core", "costly", slices.Concat([]string{"test", "-vet=off"}, core)},
}

func main() {
	began := time.Now()
	for _, s := range steps {
		fmt.Printf("=== %s (at %v)\n", s.what, time.Since(began).Round(time.Second))
		cmd := exec.Command("go", s.args...)
		cmd.Env = append(os.Environ(), testlevel.Variable+"="+s.level)
		cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
		if err := cmd.Run(); err != nil {
			fmt.Fprintf(os.Stderr, "=== failed: %s: %v\n", s.what, err)
			os.Exit(1)
		}
	}
	fmt.Printf("=== passed in %v\n", time.Since(began).Round(time.Second))
}
