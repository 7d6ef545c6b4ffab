package lab

import (
	"fmt"
	"path/filepath"
	"strings"

	"distsim/internal/text/escape"
)

// A Verdict says how the check of a submission has ended.
type Verdict string

// The verdicts. They are values in JSON and CSV.
const (
	Solved      Verdict = "solved"
	NotSolved   Verdict = "not solved"
	NotCompiled Verdict = "does not compile"
	Hangs       Verdict = "hangs"
	OutOfMemory Verdict = "out of memory"
	NotChecked  Verdict = "not checked" // the folder has no code, its exercise is unknown, the check was interrupted, or the machine failed
)

// Result is the row of one submission.
type Result struct {
	Submission   string   `json:"submission"` // its folder
	Exercise     string   `json:"exercise"`
	Verdict      Verdict  `json:"verdict"`
	Seeds        int      `json:"seeds"` // how many ran: of the test that failed, or else of the test with the most
	Reason       string   `json:"reason,omitempty"`
	Plan         string   `json:"plan,omitempty"`          // the file that replays the failure
	ChangedTests []string `json:"changed_tests,omitempty"` // the submission's versions were not used
	Details      string   `json:"-"`                       // what the compiler or the failing test has printed
	Trouble      bool     `json:"-"`                       // the grading machine has failed, so the submission is not checked
}

// MachineTrouble is the result of a check that has failed through no known fault of the submission.
func MachineTrouble(problem string) Result {
	return Result{Verdict: NotChecked, Reason: problem + "; check this machine, and try again", Trouble: true}
}

// ReportVersion is the version of the results' JSON and CSV.
const ReportVersion = 1

// CSVHeader begins with a byte order mark, without which Excel does not read the file as UTF-8.
const CSVHeader = "\ufeffsubmission,exercise,verdict,seeds,reason,plan,changed_tests,version\n"

// CSV is the line of a result. A spreadsheet reads no field as a formula, and no folder as a number or date.
func (r Result) CSV() string {
	return fmt.Sprintf("%s,%s,%s,%d,%s,%s,%s,%d\n", cell(asPath(r.Submission)), cell(r.Exercise), cell(string(r.Verdict)), r.Seeds,
		cell(r.Reason), cell(asPath(r.Plan)), cell(strings.Join(r.ChangedTests, " ")), ReportVersion)
}

// asPath begins a relative path with a dot and a separator. It still names the same file, and can only be read as text.
func asPath(name string) string {
	const here = "." + string(filepath.Separator)
	if name == "" || filepath.IsAbs(name) || strings.HasPrefix(name, here) {
		return name
	}
	return here + name
}

// cell is always quoted, because some spreadsheets also split at semicolons.
func cell(text string) string {
	text = escape.Line(text)
	if strings.IndexAny(strings.TrimSpace(text), "=+-@") == 0 {
		text = "'" + text
	}
	return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
}
