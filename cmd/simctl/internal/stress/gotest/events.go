package gotest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"
)

// The results that go test knows.
const Pass, Fail, Skip = "pass", "fail", "skip"

// A Result is that of a test, or of a package with its tests. A package that fails without tests could not run.
type Result struct {
	Name, Action    string
	Message, Output string // one line, and all
	IsError         bool   // with Fail: its verdict is ERROR
	Elapsed         time.Duration
	Tests           []Result
}

// An event is described by go doc test2json.
type event struct {
	Time            time.Time
	Action, Package string
	Test, Output    string   `json:",omitempty"`
	Elapsed         *float64 `json:",omitempty"`
}

// WriteEvents writes what go test -json would.
func WriteEvents(w io.Writer, packages []Result) (err error) {
	enc := json.NewEncoder(w)
	for _, p := range packages {
		emit := func(e event) {
			e.Time, e.Package = time.Now(), p.Name
			err = cmp.Or(err, enc.Encode(e))
		}
		end := func(test string, r Result, output string) {
			for line := range strings.Lines(output) {
				emit(event{Action: "output", Test: test, Output: line})
			}
			seconds := r.Elapsed.Round(time.Millisecond).Seconds()
			emit(event{Action: r.Action, Test: test, Elapsed: &seconds})
		}
		emit(event{Action: "start"})
		for _, t := range p.Tests {
			emit(event{Action: "run", Test: t.Name})
			end(t.Name, t, fmt.Sprintf("=== RUN   %s\n%s--- %s: %[1]s (%.2[4]fs)\n", t.Name, t.Output, strings.ToUpper(t.Action), t.Elapsed.Seconds()))
		}
		label := map[string]string{Pass: "ok  ", Fail: "FAIL", Skip: "?   "}[p.Action]
		end("", p, fmt.Sprintf("%s%s\t%s\t%.3fs\n", p.Output, label, p.Name, p.Elapsed.Seconds()))
	}
	return err
}
