package main

import (
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"time"
)

// A ledger divides the CPU time of a test binary among its top-level tests.
type ledger struct {
	running map[string]bool // the tests and subtests that have not ended; false while one is paused
	spent   map[string]time.Duration
	charged time.Duration
}

func newLedger() *ledger {
	return &ledger{running: map[string]bool{}, spent: map[string]time.Duration{}}
}

// parseMarker reads a line such as "=== RUN   TestA" or "--- PASS: TestA (0.01s)". Under -json those begin with Ctrl-V.
func parseMarker(line string) (action, test string, ok bool) {
	_, marker, found := strings.Cut(line, "\x16")
	if !found {
		return "", "", false
	}
	words := strings.Fields(marker)
	if len(words) < 3 {
		return "", "", false
	}
	return strings.TrimSuffix(words[1], ":"), words[2], true
}

// unknown is the CPU time of a process that cannot be asked.
const unknown time.Duration = -1

// enter takes a marker, and the CPU time so far. The last markers may be read after the process has ended: their
// tests stay at work then, and get the final charge.
func (l *ledger) enter(action, test string, total time.Duration) {
	if total == unknown {
		return
	}
	l.charge(total)
	switch action {
	case "RUN", "CONT":
		l.running[test] = true
	case "PAUSE":
		l.running[test] = false
	case "PASS", "FAIL", "SKIP":
		delete(l.running, test)
	}
}

// charge gives the time since the last call to the tests that are at work.
func (l *ledger) charge(total time.Duration) {
	if total <= l.charged {
		return
	}
	tests := l.atWork()
	share := (total - l.charged) / time.Duration(len(tests))
	for _, test := range tests {
		top, _, _ := strings.Cut(test, "/")
		l.spent[top] += share
	}
	l.charged = total
}

// atWork lists the running tests that wait for no subtest, or else "-".
func (l *ledger) atWork() []string {
	waiting := map[string]bool{}
	for test := range l.running {
		for parent := path.Dir(test); parent != "." && parent != "/"; parent = path.Dir(parent) {
			waiting[parent] = true
		}
	}
	var tests []string
	for test, running := range l.running {
		if running && !waiting[test] {
			tests = append(tests, test)
		}
	}
	if len(tests) == 0 {
		return []string{"-"}
	}
	return tests
}

// appendTo adds a line for each test to a file.
func (l *ledger) appendTo(file string) error {
	folder, err := os.Getwd()
	if err != nil {
		return err
	}
	var lines strings.Builder
	for _, test := range slices.Sorted(maps.Keys(l.spent)) {
		fmt.Fprintf(&lines, "%.2f\t%s\t%s\n", l.spent[test].Seconds(), folder, test)
	}
	return appendText(file, lines.String())
}

// appendText writes all of it at once, since other test binaries share the file.
func appendText(file, text string) error {
	f, err := os.OpenFile(file, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	if _, err := f.WriteString(text); err != nil {
		f.Close()
		return err
	}
	return f.Close()
}
