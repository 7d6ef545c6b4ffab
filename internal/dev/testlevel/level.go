// Package testlevel sizes distsim's own tests. The variable DISTSIM_LEVEL chooses the size. DISTSIM_SAMPLE picks only seeds.
//
// The release checks repeat the tests that have Sweep in their names, so a test with a size for that level needs such a name.
package testlevel

import (
	"fmt"
	"os"
	"slices"
	"strings"
)

// Variable names the level.
const Variable = "DISTSIM_LEVEL"

// A Level is a size of the tests. Each includes the tests of those before it.
type Level int

// The levels.
const (
	Plain      Level = iota // the quick tests, which need only Go
	Every                   // the costly tests too, and the first seeds of each sweep
	Gate                    // one sample of the seeds of each sweep
	Extended                // also further runs of code that the gate already runs
	Release                 // all seeds, and the searches whose results the gate only replays
	Exhaustive              // also the seeds that take CPU-hours
)

var names = []string{"quick", "costly", "gate", "further", "release", "exhaustive"}

// Current is the level that the environment asks for. A name that is mistyped must not run fewer tests in silence, so it panics.
func Current() Level {
	name := os.Getenv(Variable)
	if name == "" {
		return Plain
	}
	if !slices.Contains(names, name) {
		panic(fmt.Sprintf("%s=%s: want one of %s", Variable, name, strings.Join(names, ", ")))
	}
	return Level(slices.Index(names, name))
}
