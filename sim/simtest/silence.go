package simtest

import (
	"os"
	"slices"
	"sync"
	"testing"
)

// The files with which the process has started. Loggers keep these pointers, so assigning to os.Stderr would not reach them.
var standardFiles = []*os.File{os.Stdout, os.Stderr}

var nullDevice = sync.OnceValues(func() (*os.File, error) { return os.OpenFile(os.DevNull, os.O_WRONLY, 0) })

// A silencer hides what the code under test prints in reruns. It cannot tell that from the output of other tests, so it
// does nothing in a parallel one.
type silencer struct {
	t    testing.TB
	logs []testLog // of t; nil: it is parallel
}

// silence begins some reruns. The messages for t are dropped too, unless the reruns fail the test.
func (r *runner) silence(t testing.TB) (end func()) {
	if r.cfg.Parallel {
		return func() {}
	}
	s := &r.silencer
	if t != s.t {
		s.t, s.logs = t, logsOf(t)
	}
	if s.logs == nil {
		return func() {}
	}
	logs := slices.Clone(s.logs)
	for i := range logs {
		logs[i].hold()
	}
	restore := discardOutput()
	return func() {
		restore()
		hasFailed := slices.ContainsFunc(logs, testLog.hasFailedSince)
		for _, l := range logs {
			l.release(hasFailed)
		}
	}
}

// discardOutput drops what Go code writes to the standard output and error, until restore is called. The file descriptors
// stay as they are, so a crash of the process and the race detector still print. No other test may be running.
func discardOutput() (restore func()) {
	null, err := nullDevice()
	if err != nil {
		return func() {}
	}
	out, errs := swap(standardFiles[0], *null), swap(standardFiles[1], *null)
	return func() {
		swap(standardFiles[0], out)
		swap(standardFiles[1], errs)
	}
}

// swap replaces a single pointer, so a goroutine in the background writes to either file, and need not be reported as a race.
//
//go:norace
//go:noinline
func swap(f *os.File, with os.File) (old os.File) {
	old, *f = *f, with
	return old
}
