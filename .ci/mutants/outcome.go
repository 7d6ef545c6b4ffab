package main

import (
	"regexp"
	"slices"
	"strings"
)

// The command's doc comment defines these outcomes.
const (
	killed   = "killed"
	named    = "named"
	survived = "survived"
	inactive = "inactive"
)

type outcome struct{ Kind, Why string }

func (o outcome) String() string { return strings.TrimSuffix(o.Kind+": "+o.Why, ": ") }

var (
	// A label of a summary is followed by its lines, and those after the first are indented by 12 more columns.
	labelled = regexp.MustCompile(`^( +)(note {8}|not tested {2})(\S.*)`)
	number   = regexp.MustCompile(`\d[\d,.]*([mµn]?s|[hm][\d.hms]*)?`)
	failure  = regexp.MustCompile(`(?m)(\S+( \(liveness\))? violated at |^panic: |^fatal error: |simtest: .*(FAIL|INCONCLUSIVE|ERROR)).*`)
)

// remarks lists the notes and the "not tested" lines of a test's output.
func remarks(output string) (all []string) {
	indent := ""
	for _, line := range strings.Split(output, "\n") {
		if indent != "" && strings.HasPrefix(line, indent) {
			all = append(all, strings.TrimSpace(line))
			continue
		}
		indent = ""
		if match := labelled.FindStringSubmatch(line); match != nil {
			indent = match[1] + strings.Repeat(" ", len(match[2]))
			all = append(all, match[3])
		}
	}
	return all
}

// passed is the outcome of a passing test. A remark is not new if only its numbers are.
func passed(output string, usual []string) outcome {
	for _, remark := range remarks(output) {
		same := func(other string) bool {
			return number.ReplaceAllString(other, "0") == number.ReplaceAllString(remark, "0")
		}
		if !slices.ContainsFunc(usual, same) {
			return outcome{named, remark}
		}
	}
	return outcome{Kind: survived}
}

func failed(output string) outcome { return outcome{killed, failure.FindString(output)} }
