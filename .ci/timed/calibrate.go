package main

import (
	"maps"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"syscall"
	"time"
)

// The calibration loops stand for the two kinds of work in the tests. Machines differ in each by another factor, above
// all virtual ones. After a change of a loop, measure its line in .ci/budgets.txt again.

// compute allocates, hashes and sorts, as a simulation does.
func compute() error {
	for range 10 {
		table := map[string][]int{}
		for i := range 20_000 {
			key := strconv.Itoa(i * i % 10_007)
			table[key] = append(table[key], i)
		}
		_ = slices.Sorted(maps.Keys(table))
	}
	return nil
}

// idleFlag makes this command exit at once.
const idleFlag = "-idle"

// spawn starts processes, as the tests of commands and guests do.
func spawn() error {
	self, err := os.Executable()
	for i := 0; i < 15 && err == nil; i++ {
		err = exec.Command(self, idleFlag).Run()
	}
	return err
}

// costOf is the CPU time of a loop, with its child processes.
func costOf(loop func() error) (time.Duration, error) {
	before := ownCPU()
	err := loop()
	return ownCPU() - before, err
}

func ownCPU() (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var usage syscall.Rusage
		_ = syscall.Getrusage(who, &usage) // the arguments are valid
		total += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	return total
}
