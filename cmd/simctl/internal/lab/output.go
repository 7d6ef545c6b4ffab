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

// Bounds on what is kept of a test's output. A submission can make it endless.
const (
	maxLine  = 4096
	maxLines = 400
)

var (
	passedLine  = lazyregexp.New(`simtest: \S+: PASS, .* in (?:seed |seeds 1-)(\d+)$`)
	failedLine  = lazyregexp.New(`simtest: \S+: \w+ \(see above\) after (?:seed |seeds 1-)(\d+)`)
	summaryLine = lazyregexp.New(`simtest: \S+: (PASS|FAIL|INCONCLUSIVE|ERROR)`)
	messageLine = lazyregexp.New(`^\s+[^\s/:][^/:]*\.go:\d+: (?:simtest: )?(.+)`)
	planLine    = lazyregexp.New(`^\s*replay: .*SIM_PLAN='?([^' ]+)`)

	// authorsAdvice is a clause about the settings of a test, which a student must not change.
	authorsAdvice = lazyregexp.New(`(^\s*|; )[^;]*\b(Config|cfg)\.[A-Z][^;]*$`)
)

const noVerdict = "the test ended without a verdict"

// A lineSplitter holds the unfinished line of a stream.
type lineSplitter []byte

// split reads the lines that the data completes. It cuts off the end of a long line.
func (s *lineSplitter) split(data []byte, read func(line string)) {
	for piece := range bytes.Lines(data) {
		text, isComplete := bytes.CutSuffix(piece, []byte("\n"))
		*s = append(*s, text[:min(len(text), maxLine-len(*s))]...)
		if isComplete {
			read(string(*s))
			*s = (*s)[:0]
		}
	}
}

// Output reads the standard output of the tests, line by line. A submission cannot print there, but a failure may quote its values.
type Output struct {
	splitter  lineSplitter
	lines     []string // the latest ones, without summaries
	inSummary bool

	passedSeeds, failedSeeds         int
	failedIndent                     int // of the summary that failedSeeds is from
	hasFailed                        bool
	message, plan                    string // of the first failure
	changed                          string // a package variable
	outOfMemory, outOfTime, finished bool
}

// Write takes the next bytes of the output.
func (o *Output) Write(data []byte) (int, error) {
	o.splitter.split(data, o.read)
	return len(data), nil
}

func (o *Output) read(line string) {
	o.inSummary = summaryLine.MatchString(line) || o.inSummary && strings.HasPrefix(line, "  ")
	switch {
	case o.inSummary:
		o.readSummary(line)
	case line == watch.OutOfMemory:
		o.outOfMemory = true
	case line == watch.OutOfTime:
		o.outOfTime = true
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
	indent := len(line) - len(strings.TrimLeft(line, " "))
	if failed > 0 && (o.failedSeeds == 0 || indent < o.failedIndent) { // a quoted value is indented more than the real summary
		o.failedSeeds, o.failedIndent = failed, indent
	}
}

func (o *Output) readFailure(line string) {
	if !o.hasFailed && strings.Contains(line, "--- FAIL: ") {
		o.hasFailed = true
		o.lines = nil
	}
	if !messageLine.MatchString(line) || strings.Contains(line, "; ") {
		line = authorsAdvice.ReplaceAllString(line, "")
	}
	if o.hasFailed {
		o.message = cmp.Or(o.message, submatch(messageLine, line))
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
		return outOfMemory(r.Seeds)
	case o.outOfTime:
		r.Verdict = Hangs
		r.Reason = "the tests did not end within their time limit; look for a loop that never ends, or a timer that fires all the time"
	case o.changed != "":
		r.Reason = sharedMemory(o.changed)
	case !passed:
		r.Plan = o.plan
		r.Details = strings.TrimSpace(strings.Join(o.lines, "\n"))
		r.Reason = cmp.Or(completed(o.message, r.Details), noVerdict)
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

func outOfMemory(seeds int) Result {
	reason := fmt.Sprintf("the test needs more than %d GiB; look for messages or data that multiply without end", watch.MaxMemory>>30)
	return Result{Verdict: OutOfMemory, Seeds: seeds, Reason: reason}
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
