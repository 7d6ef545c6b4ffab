package lesson

import (
	"bufio"
	"io"
	"strings"
	"testing"

	"distsim/scenarios"
)

// A lesson that is wrong is an error with its file and line.
func TestBadLessons(t *testing.T) {
	const head = "# T\n> scenario: split-brain · about: one-primary\n"
	question := func(rest string) string { return head + "Why?\n- [ ] one\n- [ ] two\n\n" + rest }
	for name, tt := range map[string]struct{ text, want string }{
		"empty":                  {"", "x.md:1: there is no title"},
		"no scenario":            {"# T\n", "x.md:2: no scenario"},
		"an unknown scenario":    {"# T\n> scenario: split-brian\n", `x.md:2: there is no scenario "split-brian" (did you mean "split-brain"?)`},
		"an unknown fact":        {"# T\n> scenery: x\n", `x.md:2: "scenery" is not a known key`},
		"an unknown mode":        {"# T\n> mode: exam\n", `x.md:2: mode: want pretest or posttest`},
		"too many seeds":         {head + "\n`try over 99999999 seeds`\n", "want 1 to 10000 seeds"},
		"a story of many runs":   {head + "\n`story with over 2 seeds`\n", "x.md:4: this needs a single run"},
		"no number":              {"# T\n> seed: x\n", `x.md:2: seed: "x" is not a number`},
		"an unknown parameter":   {"# T\n> scenario: split-brain · set: x=1\n", "x.md:2: "},
		"an unknown property":    {"# T\n> scenario: split-brain · about: one-primry\n", `x.md:2: about: split-brain has no property "one-primry" (did you mean "one-primary"?)`},
		"answers to nothing":     {"# T\n> scenario: split-brain\n- [ ] one\n", "x.md:3: there is no question"},
		"a broken answer":        {head + "Why?\n- [] one\n", "x.md:4: "},
		"one answer":             {head + "Why?\n- [ ] one\n\n`leaders at 1s`\n", "x.md:4: 1 answers"},
		"no judge":               {question(""), `x.md:4: cannot grade "one"`},
		"two judges":             {head + "Why?\n- [ ] one `without faults`\n- [ ] two `without faults`\n- [ ] three\n", `x.md:4: cannot grade "three"`},
		"open code":              {head + "```go\nx\n", "x.md:5: the code block is not closed"},
		"open comment":           {head + "<!-- a\n\nb\n", "x.md:3: the comment is not closed"},
		"an answer without text": {head + "Why?\n- [ ]\n", `x.md:4: "- [ ]" has no text`},
		"an endless answer":      {head + "Why?\n- [ ] a\n" + strings.Repeat("b\n", 60), "x.md:55: an answer goes on for more than 50 lines"},
		"mixed dashes":           {head + "Why?\n- [ ] one — a\n- [ ] two - b\n`leaders at 800ms`", "the result of the run is 2; if a dash begins an explanation"},
		"control characters":     {head + "\x1b[2J\n", "x.md:3: "},
		"an unknown truth":       {question("`ledaers`"), `x.md:4: "ledaers" is not a query`},
		"no right answer":        {question("`answered`"), "x.md:4: no answer is right; the result of the run is 200"},
		"two right experiments":  {head + "Why?\n- [ ] x `without faults`\n- [ ] y `fault 1 for 1ms`\n", `x.md:4: "x" and "y" are both right`},
		"no right experiment":    {head + "Why?\n- [ ] x `fault 1 at 1s`\n- [ ] y `fault 1 for 1s`\n", "x.md:4: no answer is right: the property is violated"},
		"an unknown experiment":  {head + "Why?\n- [ ] x `pray`\n- [ ] y `without faults`\n", `x.md:4: "x": "pray": unknown change`},
		"a fault that is not":    {head + "Why?\n- [ ] x `without fault 2`\n- [ ] y `without faults`\n", `there is no fault "2"; the run has 1`},
		"an unknown directive":   {head + "\n`stroy`\n", `x.md:4: "stroy" is not a directive`},
		"a step without caption": {head + "`story`\n`step n1 crash`\n", `x.md:4: "step n1 crash": want step NODE KIND`},
		"a step without a run":   {head + "`step n1 crash as \"x\"`\n", "x.md:3: a step must follow"},
		"beside without a run":   {head + "`beside set ops=9`\n", "x.md:3: `beside` must follow"},
		"beside nothing":         {head + "`story`\n`beside`\n", "x.md:4: want beside CHANGE"},
		"beside twice":           {head + "`story`\n`beside set ops=9`\n`beside set ops=8`\n", "x.md:5: only two runs"},
		"beside many runs":       {head + "`story`\n`beside over 2 seeds`\n", "this needs a single run"},
		"too many steps":         {head + "`story`\n" + strings.Repeat("`step send as \"x\"`\n", 7), "x.md:10: a run can show 6 steps"},
		"a step of no record":    {head + "`story`\n`step n1 crash as \"x\"`\n", "x.md:3: `step n1 crash as \"x\"` matches no record"},
		"a step after the end":   {head + "`story`\n`step heal as \"x\"`\n", "matches no record"},
		"a measure without runs": {head + "\n`measure partition=1s`\n", "x.md:4: want NAME=A,B over 20 seeds"},
		"an unknown figure":      {head + "\n`measure partition=1s over 1 seeds: speed`\n", `split-brain does not measure "speed"`},
		"a figure of nothing":    {question("`about figure speed`"), `x.md:4: the run does not measure "speed"; it measures nothing`},
	} {
		t.Run(name, func(t *testing.T) {
			l, err := Parse("x.md", tt.text)
			if err == nil {
				_, err = l.Play(scenarios.All(), &Student{In: bufio.NewReader(strings.NewReader("")), Out: io.Discard})
			}
			if err == nil || !strings.Contains(err.Error(), tt.want) {
				t.Errorf("got %v, want %s", err, tt.want)
			}
		})
	}
}

// A file of progress is read whole or refused.
func TestState(t *testing.T) {
	for text, want := range map[string]string{
		`{"version":3,"lessons":[]}`: "written by a newer simctl",
		`{"lessons":{}}`:             "there is no version",
		`{"version":1,"lessons":{`:   "damaged",
		`hello`:                      "damaged",
		`{"version":1,"extra":{}}`:   "damaged",
		`{"version":1,"lessons":{"x":{"questions":1,"right":2,"done":true}}}`: "2 of 1 answers",
	} {
		if _, err := ReadState([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", text, err, want)
		}
	}
	s, _ := ReadState(nil)
	s.Enter("x", Result{Questions: 2, Right: 1, Done: true})
	s.Enter("x", Result{Questions: 1})
	s.Enter("x", Result{Questions: 2, Right: 2, Done: true})
	data, err := s.Encode()
	if err != nil {
		t.Fatal(err)
	}
	if again, err := ReadState(data); err != nil || again.Lessons["x"] != s.Lessons["x"] || again.Lessons["x"] != (Result{Questions: 2, Right: 1, Done: true}) {
		t.Errorf("%v of %s, want a lesson that stays done, with its first result", err, data)
	}
}
