package simtest

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"unsafe"

	"distsim/internal/run"
)

// A silencer hides what the code under test prints and logs in reruns. It cannot tell that from the output of other tests, so
// it does nothing if one may be running.
//
// A rerun may also end the process, as with log.Fatal, and its last words must not be lost. So the output is diverted only
// if the failed run has printed something, and then into a file that the test names.
type silencer struct {
	t    testing.TB
	logs []testLog // of t; nil: it is not alone

	prints bool     // the repetition of a failed run has
	sink   *os.File // has the output of the latest rerun; nil: that is dropped
	stdout *os.File // the real one, while the output is diverted
}

// silence begins some reruns.
func (r *runner) silence(t testing.TB) (end func()) {
	if !r.isAlone(t) {
		return func() {}
	}
	s := &r.silencer
	release, restore := holdLogs(s.logs), func() {}
	if s.prints {
		restore = s.divert()
	}
	return func() {
		restore()
		release()
	}
}

// isAlone reports whether nothing else of the user's can run beside a rerun.
func (r *runner) isAlone(t testing.TB) bool {
	if r.cfg.Parallel || r.workers == nil {
		return false
	}
	s := &r.silencer
	if t != s.t {
		s.t, s.logs = t, nil
		if _, ok := r.callsOfTest(); ok {
			s.logs = logsOf(t)
		}
	}
	return s.logs != nil
}

// A repetition runs the plan of a result again.
type repetition = func(first *run.Result, _ run.Options) (*run.Result, error)

// listening silences the repetition of a failed run, and finds out whether it prints.
func (r *runner) listening(t testing.TB, again repetition) repetition {
	return func(first *run.Result, opt run.Options) (*run.Result, error) {
		if !r.isAlone(t) {
			return again(first, opt)
		}
		sink, err := os.CreateTemp("", "sim-output")
		if err != nil {
			return again(first, opt)
		}
		s := &r.silencer
		s.prints, s.sink = true, sink
		defer func() {
			info, err := sink.Stat()
			s.prints = err == nil && info.Size() > 0
			s.removeSink()
		}()
		defer r.silence(t)()
		return again(first, opt)
	}
}

// keepLastOutput lets the following reruns print to a file beside a plan, if they print at all.
func (r *runner) keepLastOutput(plan string) (remove func()) {
	s := &r.silencer
	if !s.prints {
		return func() {}
	}
	name := strings.TrimSuffix(plan, ".yaml") + "-rerun.log"
	sink, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		s.prints = false
		return func() {}
	}
	fmt.Print(printable("simtest: if the test exits during its reruns, the output of the last one is in %s\n", r.site.fromRoot(name)))
	s.sink = sink
	return s.removeSink
}

func (s *silencer) removeSink() {
	s.sink.Close()
	os.Remove(s.sink.Name())
	s.sink = nil
}

// say prints a line of simtest's own, also in the middle of a rerun.
func (s *silencer) say(line string) { fmt.Fprint(cmp.Or(s.stdout, os.Stdout), line) }

// The files with which the process has started. Loggers keep these pointers, so assigning to os.Stderr would not reach them.
var startOut, startErr = os.Stdout, os.Stderr

var nullDevice = sync.OnceValues(func() (*os.File, error) { return os.OpenFile(os.DevNull, os.O_WRONLY, 0) })

// divert sends what Go code prints to the emptied sink. The file descriptors stay as they are, so a panic and the race
// detector still print.
func (s *silencer) divert() (restore func()) {
	to, err := nullDevice()
	if s.sink != nil {
		to = s.sink
		_, err = to.Seek(0, io.SeekStart)
		err = cmp.Or(err, to.Truncate(0))
	}
	if err != nil || s.stdout != nil {
		return func() {}
	}
	stdout, stderr := swap(startOut, *to), swap(startErr, *to)
	s.stdout = &stdout
	return func() {
		swap(startOut, stdout)
		swap(startErr, stderr)
		s.stdout = nil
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

// A heldLog is a log with its state before a rerun.
type heldLog struct {
	testLog
	length                 int
	printer                unsafe.Pointer
	hadFailed, hadFinished bool
}

// holdLogs drops the messages until release is called, unless one of the tests fails or ends meanwhile.
func holdLogs(logs []testLog) (release func()) {
	held := make([]heldLog, len(logs))
	for i, l := range logs {
		held[i] = heldLog{l, len(*l.output), *l.chatty, *l.failed, *l.finished}
		*l.chatty = nil
	}
	return func() {
		keep := slices.ContainsFunc(held, func(l heldLog) bool { return *l.failed && !l.hadFailed || *l.finished && !l.hadFinished })
		for _, l := range held {
			*l.chatty = l.printer
			before := min(l.length, len(*l.output))
			if keep && l.printer == nil {
				continue
			}
			if keep { // with -v, the later messages are printed at once
				fmt.Print(string((*l.output)[before:]))
			}
			*l.output = (*l.output)[:before]
		}
	}
}
