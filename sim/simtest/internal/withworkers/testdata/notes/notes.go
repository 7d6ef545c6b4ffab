// Package notes records what the processes of a test do, in the file that the environment names.
package notes

import (
	"fmt"
	"os"

	"distsim/internal/hunt/remote"
	"distsim/sim"
)

// Add writes a line, with the number of the process.
func Add(what string) {
	f, err := os.OpenFile(os.Getenv("NOTES"), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	if err != nil {
		panic(err)
	}
	defer f.Close()
	fmt.Fprintln(f, what, os.Getpid())
}

// Meet lets the test's own process wait until a worker calls it too, if the environment names a pipe for that.
func Meet() {
	pipe, err := os.OpenFile(os.Getenv("MEET"), os.O_RDWR, 0)
	if err != nil {
		return
	}
	defer pipe.Close()
	if remote.IsCopy() {
		pipe.Write([]byte{1})
	} else {
		pipe.Read(make([]byte, 1))
	}
}

// Seeds returns a callback that notes each seed that is new to its process. The test has started its workers before its eighth
// seed, and waits there until a worker has had so many.
func Seeds(ofWorker int) func(*sim.World) { return SeedsAfter(0, ofWorker) }

// SeedsAfter is Seeds for a test that starts its workers so many seeds later, as CheckWith does after its first input.
func SeedsAfter(later, ofWorker int) func(*sim.World) {
	process, meeting, seen := "test", 8+later, map[uint64]bool{}
	if remote.IsCopy() {
		process, meeting = "worker", ofWorker
	}
	return func(w *sim.World) {
		if seen[w.Seed()] {
			return
		}
		seen[w.Seed()] = true
		Add(process)
		if len(seen) == meeting {
			Meet()
		}
	}
}

// Candidates returns a callback that notes each world of a worker after its first, which only repeats the failure.
func Candidates() func() {
	worlds := 0
	return func() {
		worlds++
		if remote.IsCopy() && worlds > 1 {
			Add("shrinker")
		}
	}
}

// InterruptTest is Ctrl-C for the test's own process, from a worker. Only the first call of all workers has an effect.
func InterruptTest() {
	if os.Mkdir(os.Getenv("NOTES")+".interrupted", 0o700) != nil {
		return
	}
	test, err := os.FindProcess(os.Getppid())
	if err == nil {
		err = test.Signal(os.Interrupt)
	}
	if err != nil {
		panic(err)
	}
}
