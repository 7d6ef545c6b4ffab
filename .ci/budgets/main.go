// Command budgets compares the CPU time of each package's tests with its budget:
//
//	go run ./.ci/budgets [-over | -measured] BUDGETS FILE...
//
// Each FILE has the lines that .ci/timed writes for packages. Of several runs of a package the cheapest counts.
// It exits with 1 if a package exceeds its limit, and with 2 for bad input.
package main

import (
	"flag"
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"slices"
)

// A package may take so many times its budget, and so many seconds more. That is room for noise, and for other seeds.
const (
	tolerance = 1.5
	slack     = 8.0
)

// leastFactor bounds how much faster a machine counts. Some tests, such as those of hangs, take a fixed CPU time.
const leastFactor = 0.6

func main() {
	over := flag.Bool("over", false, "only list the folders that exceed their limits, and exit with 0")
	measured := flag.Bool("measured", false, "print the measured times as lines of BUDGETS")
	flag.Parse()
	if flag.NArg() < 2 {
		fmt.Fprintln(os.Stderr, "usage: go run ./.ci/budgets [-over | -measured] BUDGETS FILE...")
		os.Exit(2)
	}
	c, err := read(flag.Arg(0), flag.Args()[1:])
	switch {
	case err != nil:
		fmt.Fprintln(os.Stderr, "budgets:", err)
		os.Exit(2)
	case *over:
		for _, folder := range c.over() {
			fmt.Println(folder)
		}
	case *measured:
		for _, folder := range slices.Sorted(maps.Keys(c.spent)) {
			fmt.Println(folder, math.Ceil(c.scaled(folder)))
		}
	case !c.report(os.Stdout, flag.Arg(0)):
		os.Exit(1)
	}
}

// loops are the CPU-seconds of the calibration loops.
type loops struct{ compute, spawn float64 }

// A comparison has the budgets, which are in seconds of a reference machine, and the times on this one.
type comparison struct {
	budgets   map[string]float64 // by folder
	reference loops

	spent        map[string]float64 // by folder
	calibrations []loops
}

// factor is how many times as long as the reference machine this one takes, by the loop in which it is slower.
func (c comparison) factor() float64 {
	var compute, spawn float64
	for _, l := range c.calibrations {
		compute += l.compute / c.reference.compute
		spawn += l.spawn / c.reference.spawn
	}
	return max(max(compute, spawn)/float64(len(c.calibrations)), leastFactor)
}

// scaled is the time of a package in seconds of the reference machine.
func (c comparison) scaled(folder string) float64 { return c.spent[folder] / c.factor() }

func (c comparison) limit(folder string) float64 { return c.budgets[folder]*tolerance + slack }

// over lists the folders that exceed their limits.
func (c comparison) over() []string {
	within := func(folder string) bool { return c.scaled(folder) <= c.limit(folder) }
	return slices.DeleteFunc(slices.Sorted(maps.Keys(c.spent)), within)
}

// report prints the verdict, and reports whether all packages are within their limits.
func (c comparison) report(out io.Writer, file string) bool {
	fmt.Fprintf(out, "a CPU-second of a budget counts as %.2f on this machine\n", c.factor())
	over := c.over()
	for _, folder := range over {
		fmt.Fprintf(out, "%s takes %.0f scaled CPU-s; its budget is %.0f, which allows up to %.0f\n", folder, c.scaled(folder), c.budgets[folder], c.limit(folder))
	}
	if len(over) > 0 {
		fmt.Fprintf(out, "make those tests cheaper, or raise the budget in %s, in a commit of its own that gives the reason\n", file)
	}
	return len(over) == 0
}
