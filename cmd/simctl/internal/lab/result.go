package lab

import (
	"fmt"
	"path/filepath"
	"strings"

	"distsim/sim/input/escape"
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
	NotChecked  Verdict = "not checked" // the folder has no code, its exercise is unknown, or the check was interrupted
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
}

// Report has the results of a class.
type Report struct {
	Version     int      `json:"version"`
	Submissions []Result `json:"submissions"`
}

// Solved counts the submissions that are solved.
func (r Report) Solved() (count int) {
	for _, s := range r.Submissions {
		if s.Verdict == Solved {
			count++
		}
	}
	return count
}

// ReportVersion is the version of a Report's JSON and CSV.
const ReportVersion = 1

// CSV has a header, and one line for each submission. A spreadsheet reads no field as a formula, and no folder as a number or date.
func (r Report) CSV() string {
	text := "submission,exercise,verdict,seeds,reason,plan,changed_tests,version\n"
	for _, s := range r.Submissions {
		text += fmt.Sprintf("%s,%s,%s,%d,%s,%s,%s,%d\n", cell(asPath(s.Submission)), cell(s.Exercise), cell(string(s.Verdict)), s.Seeds,
			cell(s.Reason), cell(asPath(s.Plan)), cell(strings.Join(s.ChangedTests, " ")), r.Version)
	}
	return text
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
