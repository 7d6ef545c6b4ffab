package program

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"syscall"

	"distsim/internal/lazyregexp"
)

// What the real machine does to a process is an error of the run, and no verdict on the program. Each text here
// completes a sentence about the program.

func cannotStart(err error) string {
	remedy := "check that it can be executed, in its working directory"
	switch {
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE):
		remedy = "raise the limit on file descriptors (ulimit -n), or run fewer seeds at once"
	case errors.Is(err, syscall.EAGAIN):
		remedy = "raise the limit on processes (ulimit -u), or run fewer seeds at once"
	case errors.Is(err, syscall.ENOMEM):
		remedy = "free some memory, or run fewer seeds at once"
	case errors.Is(err, syscall.ENOSPC):
		remedy = "free some space in " + os.TempDir() + ", or set TMPDIR"
	}
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		err = joined.Unwrap()[0]
	}
	return fmt.Sprintf("cannot start (%v); %s", err, remedy)
}

// shortages are how interpreters and libraries report the lack of a resource before they exit.
var shortages = []struct {
	report lazyregexp.Regexp
	text   string
}{
	{lazyregexp.New(`(?m)^MemoryError$|Cannot allocate memory|memory allocation of \d{1,9} bytes failed|std::bad_alloc|Fatal process (OOM|out of memory)|failed to map segment`),
		"ran out of real memory; free some, raise the limit (ulimit -v, or the container's), or run fewer seeds at once"},
	{lazyregexp.New(`can't start new thread|failed to spawn thread`), "could not start a thread; raise the limits on processes and memory (ulimit -u and -v)"},
	{lazyregexp.New(`(?i)too many open files`), "ran out of file descriptors; raise the limit (ulimit -n)"},
	{lazyregexp.New(`(?i)no space left on device`), "ran out of space on a real disk; free some"},
}

// trouble says what the real machine has done to a process that has ended by itself, or returns "".
func (p *lockstep) trouble(log []byte) string {
	status := p.cmd.ProcessState.String()
	if slices.Contains([]string{"signal: killed", "signal: terminated", "signal: interrupt", "signal: hangup"}, status) {
		return fmt.Sprintf("was ended from outside the simulation (%s); unless you killed it, the machine is probably short of memory: free some, or run fewer seeds at once", status)
	}
	if _, err := p.stderr.file.Write(make([]byte, 8<<10)); err != nil {
		return "could not write its output (" + err.Error() + "); free some space, or set TMPDIR"
	}
	for _, s := range shortages {
		if s.report.Match(log[max(0, len(log)-1000):]) {
			return s.text
		}
	}
	return ""
}
