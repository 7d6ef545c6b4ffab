package stress

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/guests/guesttrace"
	"distsim/internal/guests/suite"
	"distsim/sim"
	"distsim/sim/run"
)

// An Outcome is what one run showed.
type Outcome struct {
	Attempt // repeats the run

	Kind    string // of the failure: assertion, panic, deadlock, timeout, hang or exit; "": none
	Summary string // the failure in one line
	Skipped bool
	Output  []string
	Stack   string
	Hash    uint64

	key         string   // equal for the same failure
	unsupported []string // the system calls that were refused
	lines       int      // at which a goroutine has stalled
	work        uint64   // see run.Facts.GuestWork
}

// hangWork is the CPU time of a run that hangs, as work.
const hangWork = 5_000_000

func (p *Package) outcome(a Attempt, r *run.Result) *Outcome {
	o := &Outcome{Attempt: a, Hash: r.Hash, work: r.Trace.Len + r.GuestWork}
	o.Output, o.lines = readLog(r.Trace.Records())
	for _, mark := range r.Coverage.Marks {
		if what, ok := strings.CutPrefix(mark.Name, suite.Unsupported); ok {
			o.unsupported = append(o.unsupported, what)
		}
	}
	if len(r.Findings) == 0 {
		o.Skipped = o.printed("--- SKIP: "+a.Test.Name+" ") || o.printed("testing: warning: no tests to run")
		return o
	}
	p.describe(o, &r.Findings[0])
	return o
}

// readLog returns what a test has printed, and at how many lines it has stalled.
func readLog(records []sim.Record) (output []string, lines int) {
	stalled := map[string]bool{}
	for i := range records {
		if delay, ok := guesttrace.DelayOf(&records[i]); ok {
			stalled[delay.Line] = true
		} else if records[i].Kind == sim.KindLog {
			output = append(output, records[i].Text)
		}
	}
	return output, len(stalled)
}

func (o *Outcome) printed(text string) bool {
	return slices.ContainsFunc(o.Output, func(line string) bool { return strings.Contains(line, text) })
}

var (
	place   = regexp.MustCompile(`[^\s:]+\.go:\d+`)
	number  = regexp.MustCompile(`0x[0-9a-f]+|\d+`)
	message = regexp.MustCompile(`^\s+([^\s:/]+\.go):(\d+):( |$)`) // of t.Error, t.Log and the like
	logCall = regexp.MustCompile(`\.Logf?\(`)
)

func (p *Package) describe(o *Outcome, f *run.Finding) {
	o.Kind, o.Summary, o.Stack = f.Property, f.Detail, f.Stack
	switch {
	case o.Kind == "exit" && o.printed("--- FAIL: "):
		o.Kind, o.Stack = "assertion", ""
		o.Summary = cmp.Or(p.firstError(o.Output), "the test failed")
		o.key = place.FindString(o.Summary)
	case o.Kind == "deadlock": // a cycle of locks can be told from any of its members
		o.key = strings.Join(slices.Sorted(slices.Values(place.FindAllString(f.Detail, -1))), " ")
	case o.Kind == "panic":
		o.key = number.ReplaceAllString(f.Detail, "")
	case o.Kind == run.HangProperty:
		o.work += hangWork
	}
	o.key = o.Kind + " " + o.key
}

// firstError picks the message that failed a test. Package testing prints errors like logs, so the source decides.
func (p *Package) firstError(output []string) (last string) {
	for _, line := range output {
		m := message.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		last = strings.TrimSpace(line)
		code := p.sourceLines(m[1])
		if n, _ := strconv.Atoi(m[2]); 1 <= n && n <= len(code) && !logCall.MatchString(code[n-1]) {
			break
		}
	}
	return last
}

// sourceLines returns the lines of a file in the package's folder; none if it is another package's.
func (p *Package) sourceLines(file string) []string {
	lines, known := p.lines.Load(file)
	if !known {
		var all []string
		if text, err := os.ReadFile(filepath.Join(p.source.Dir, file)); err == nil {
			all = strings.Split(string(text), "\n")
		}
		lines, _ = p.lines.LoadOrStore(file, all)
	}
	return lines.([]string)
}
