package cli

import (
	"encoding/json"
	"fmt"
	"unicode/utf8"

	"distsim/cmd/simctl/internal/lab"
)

// gradeRows is a format in which each row can be printed as soon as it is known.
type gradeRows struct {
	header, separator string
	row               func(lab.Result) string
	footer            func(solved int) string
}

// rows is the format that the flags ask for. The names of the folders and exercises give the widths of a table.
func (o gradeOptions) rows(dirs []string, exercises []*lab.Exercise) gradeRows {
	switch {
	case o.asCSV:
		return gradeRows{header: lab.CSVHeader, row: lab.Result.CSV, footer: func(int) string { return "" }}
	case o.asJSON:
		return gradeRows{
			header:    fmt.Sprintf(`{"version": %d, "submissions": [`, lab.ReportVersion),
			separator: ",",
			row: func(r lab.Result) string {
				text, _ := json.Marshal(r) // it has only texts and numbers
				return "\n  " + string(text)
			},
			footer: func(int) string { return "\n]}\n" },
		}
	}
	return gradeTable(dirs, exercises)
}

// gradeTable has the reason and the plan of a submission below its row.
func gradeTable(dirs []string, exercises []*lab.Exercise) gradeRows {
	dirWidth, exerciseWidth := len("submission"), len("exercise")
	for i, dir := range dirs {
		dirWidth = max(dirWidth, utf8.RuneCountInString(printable(dir)))
		if e := exercises[i]; e != nil {
			exerciseWidth = max(exerciseWidth, utf8.RuneCountInString(printable(e.Name)))
		}
	}
	line := func(dir, exercise string, verdict lab.Verdict, seeds any) string {
		return fmt.Sprintf("%-*s  %-*s  %-*s  %v\n", dirWidth, printable(dir), exerciseWidth, printable(exercise), len(lab.NotCompiled), verdict, seeds)
	}
	return gradeRows{
		header: line("submission", "exercise", "verdict", "seeds"),
		row: func(r lab.Result) string {
			text := line(r.Submission, r.Exercise, r.Verdict, r.Seeds)
			if r.Reason != "" {
				text += "  " + printable(r.Reason) + "\n"
			}
			if r.Plan != "" {
				text += "  plan: " + printable(r.Plan) + "\n"
			}
			return text
		},
		footer: func(solved int) string { return fmt.Sprintf("\n%d of %d solved\n", solved, len(dirs)) },
	}
}
