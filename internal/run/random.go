package run

import (
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"distsim/internal/check/mistakes/source"
	"distsim/internal/run/entropy"
	"distsim/internal/self"
	"distsim/internal/text/english"
)

// runners has the *pulse of each run that is under way, by the numbers of its goroutine and of its Procs that have started others.
var runners sync.Map

func init() { entropy.Supply(seededBytes) }

// seededBytes fills b only if a node calls it in a run. All other callers may need secure bytes, even goroutines that a node has started.
func seededBytes(b []byte) bool {
	var found any
	n := 0
	runners.Range(func(_, p any) bool {
		found, n = p, n+1
		return n < 2
	})
	ok := n == 1 && isRunner() // a goroutine's number costs as much as twenty events
	if n > 0 && !ok {
		found, ok = runners.Load(goroutine())
	}
	if n > 0 && !ok {
		found, ok = runners.Load(procStarter())
	}
	if !ok {
		return false
	}
	w := found.(*pulse).world.Load()
	return w != nil && w.Internals().Random(b)
}

// randomHint is a further line for the report of a run that did not repeat, with its line break. It says why the seed
// may not decide crypto/rand, and is "" if nothing speaks for that.
func randomHint() string {
	const lead = "\n  the seed does not decide crypto/rand"
	switch {
	case entropy.IsOff():
		return lead + " with GODEBUG=fips140=only; if the nodes use it, run the test with fips140=on"
	case entropy.IsReplaced():
		return lead + ", because the test has replaced rand.Reader; if the nodes use it, leave that variable alone"
	}
	if copies := source.EarlyReaders(); len(copies) > 0 {
		return lead + " in a package that copies rand.Reader before distsim is initialized; let it read that variable at each use: " + english.Some(copies, 3)
	}
	return ""
}

// isRunner reports whether the caller is within pulse.follow, and so is one of the runners. It may say no for a very deep stack.
func isRunner() bool {
	const outermost = 6
	var stack [128]uintptr
	n := runtime.Callers(0, stack[:])
	return slices.ContainsFunc(stack[max(n-outermost, 0):n], func(pc uintptr) bool {
		return runtime.FuncForPC(pc-1).Name() == self.Prefix+"internal/run.(*pulse).follow"
	})
}

// procStarter is the goroutine that has started the calling Proc; "" if the caller is no Proc.
func procStarter() string {
	stack := string(debug.Stack())
	frames, _, _ := strings.Cut(stack, "\ncreated by ")
	if !strings.Contains(frames, "\n"+self.Prefix+"sim.(*Proc).body(") {
		return ""
	}
	if by := createdLine.FindStringSubmatch(stack[len(frames):]); by != nil {
		return by[1]
	}
	return ""
}

// claim has the run answer crypto/rand on a goroutine, and in the Procs that it starts.
func (p *pulse) claim(goroutine string) {
	p.claimed = append(p.claimed, goroutine)
	runners.Store(goroutine, p)
}

func (p *pulse) releaseClaims() {
	for _, goroutine := range p.claimed {
		runners.Delete(goroutine)
	}
	p.claimed = nil
}
