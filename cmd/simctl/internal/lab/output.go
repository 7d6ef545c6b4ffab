package lab

import (
	"bytes"
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"distsim/cmd/simctl/internal/lab/watch"
	"distsim/internal/lazyregexp"
)

// Bounds on what is kept of a test's output. A student's own prints can be endless.
const (
	maxLine  = 4096
	maxLines = 400
)

var (
	passedLine  = lazyregexp.New(`simtest: \S+: PASS, .* in (?:seed |seeds 1-)(\d+)$`)
	failedLine  = lazyregexp.New(`simtest: \S+: \w+ \(see above\) after (?:seed |seeds 1-)(\d+)`)
	summaryLine = lazyregexp.New(`simtest: \S+: (PASS|FAIL|INCONCLUSIVE|ERROR)`)
	messageLine = lazyregexp.New(`^\s+\w+\.go:\d+: (?:simtest: )?(.+)`)
	crashLine   = lazyregexp.New(`^(panic|fatal error): .+`)
	planLine    = lazyregexp.New(`^\s*replay: .*SIM_PLAN='?([^' ]+)`)

	refusedMemory = lazyregexp.New(`^fatal error: .*(out of memory|cannot allocate memory)`)

	// authorsAdvice is a clause about the settings of a test, which a student must not change.
	authorsAdvice = lazyregexp.New(`(^\s*|; )[^;]*\b(Config|cfg)\.[A-Z][^;]*$`)
)

// Output reads what the tests of a submission print, line by line.
type Output struct {
	unfinished []byte   // the line so far
	lines      []string // the latest ones, without summaries
	inSummary  bool

	passedSeeds, failedSeeds int
	hasFailed                bool
	message, plan            string // of the first failure
	changed                  string // a package variable
	outOfMemory, finished    bool
}

// Write takes the next bytes of the output.
func (o *Output) Write(data []byte) (int, error) {
	for piece := range bytes.Lines(data) {
		text, isComplete := bytes.CutSuffix(piece, []byte("\n"))
		o.unfinished = append(o.unfinished, text...)
		o.unfinished = o.unfinished[max(0, len(o.unfinished)-maxLine):]
		if isComplete {
			o.read(string(o.unfinished))
			o.unfinished = nil
		}
	}
	return len(data), nil
}

func (o *Output) read(line string) {
	o.inSummary = summaryLine.MatchString(line) || o.inSummary && strings.HasPrefix(line, "  ")
	switch {
	case o.inSummary:
		o.readSummary(line)
	case line == watch.OutOfMemory || refusedMemory.MatchString(line):
		o.outOfMemory = true
	case line == watch.Finished:
		o.finished = true
	case strings.HasPrefix(line, watch.Changed):
		o.changed = cmp.Or(o.changed, strings.TrimPrefix(line, watch.Changed))
	case line != "FAIL" && line != "PASS":
		o.readFailure(line)
	}
}

func (o *Output) readSummary(line string) {
	passed, _ := strconv.Atoi(submatch(passedLine, line))
	failed, _ := strconv.Atoi(submatch(failedLine, line))
	o.passedSeeds = max(o.passedSeeds, passed)
	o.failedSeeds = cmp.Or(o.failedSeeds, failed)
}

func (o *Output) readFailure(line string) {
	if !o.hasFailed && (strings.Contains(line, "--- FAIL: ") || crashLine.MatchString(line)) {
		o.hasFailed = true
		o.lines = nil
	}
	if !messageLine.MatchString(line) || strings.Contains(line, "; ") {
		line = authorsAdvice.ReplaceAllString(line, "")
	}
	if o.hasFailed {
		o.message = cmp.Or(o.message, submatch(messageLine, line), crashLine.FindString(line))
		o.plan = cmp.Or(o.plan, submatch(planLine, line))
	}
	o.lines = append(o.lines, line)
	if len(o.lines) > maxLines { // the beginning has the cause, and the end has the commands
		o.lines = append(o.lines[:maxLines/2], o.lines[maxLines/2+1:]...)
		o.lines[maxLines/2] = "…"
	}
}

func submatch(pattern lazyregexp.Regexp, line string) string {
	if found := pattern.FindStringSubmatch(line); found != nil {
		return found[1]
	}
	return ""
}

// Result is the verdict on tests that were asked for some seeds. passed says that their process has ended with exit code 0.
func (o *Output) Result(passed bool, seeds int) Result {
	r := Result{Verdict: NotSolved, Seeds: cmp.Or(o.failedSeeds, o.passedSeeds)}
	switch {
	case o.outOfMemory:
		r.Verdict = OutOfMemory
		r.Reason = fmt.Sprintf("the test needs more than %d GiB; look for messages or data that multiply without end", watch.MaxMemory>>30)
	case o.changed != "":
		r.Reason = sharedMemory(o.changed)
	case !passed:
		r.Plan = o.plan
		r.Details = strings.TrimSpace(strings.Join(o.lines, "\n"))
		r.Reason = cmp.Or(completed(o.message, r.Details), "the test ended without a verdict")
		if strings.HasPrefix(r.Reason, "hang violated") || strings.HasSuffix(r.Reason, "(hang)") {
			r.Verdict = Hangs
		}
	case o.finished && o.passedSeeds == 0:
		r.Reason = "no seed ran: the tests were skipped, or none of them calls simtest.Run"
	case !o.finished || o.passedSeeds < seeds:
		r.Reason = fmt.Sprintf("the tests ended after %d of %d seeds", o.passedSeeds, seeds)
	default:
		r.Verdict = Solved
	}
	return r
}

var (
	headline    = lazyregexp.New(`^(.+?)…? (\([\w-]+\))$`)
	fatalStep   = lazyregexp.New(`✗ +\d+ +[\d.]+s +(.*(?:\n {20,}\S.*)*)`) // of an outline, with the lines that it wraps to
	lastMessage = lazyregexp.New(` \(\w+ receives from .*`)
	bareHead    = lazyregexp.New(` violated( at \S+)?, seed \d+$`)
)

// completed is the first message of a failure with the cause, which a headline may have cut off or left to the next line.
func completed(message, details string) string {
	if bareHead.MatchString(message) {
		_, rest, _ := strings.Cut(details, message+"\n")
		next, _, _ := strings.Cut(rest, "\n")
		return strings.TrimSuffix(message+": "+strings.TrimSpace(next), ": ")
	}
	parts := headline.FindStringSubmatch(message)
	if parts == nil {
		return message
	}
	step := strings.Join(strings.Fields(submatch(fatalStep, details)), " ")
	step = lastMessage.ReplaceAllString(step, "")
	if !strings.Contains(strings.ToLower(step), strings.ToLower(parts[1])) {
		return message
	}
	return step + " " + parts[2]
}
