package lesson

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	xunicode "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Lesson is a file, read.
type Lesson struct {
	Name     string // of the file, without folder and .md
	File     string // as it was named
	Title    string
	Teaches  string // in a few words
	Minutes  int
	Scenario string
	Seed     uint64
	Set      []string // NAME=VALUE
	About    string   // the property that it is about; "": the first that is violated
	Mode     Mode
	Parts    []Part
	Source   string // the file's text, in UTF-8

	line int // that names the scenario
}

// Mode says how questions are asked.
type Mode string

// The modes of a lesson.
const (
	Practice Mode = ""         // the student tries until the answer is right
	Pretest  Mode = "pretest"  // one try; only the score is told, so the test can be taken again
	Posttest Mode = "posttest" // one try, then the right answer
)

// Part is a heading and what comes below it.
type Part struct {
	Title string
	Items []Item
}

// Item is a Text, a Code, a *Question or a Show.
type Item interface{ item() }

// Text is a paragraph.
type Text string

// Code is shown line by line.
type Code string

// Show is a directive: something of the run to look at.
type Show struct {
	What string
	Line int
}

// Question has one right answer, which a run gives.
type Question struct {
	Text    string // "": the heading asks
	Line    int
	Choices []Choice
	Truth   string // how a run is asked; "": the choices are experiments
}

// Choice is one answer.
type Choice struct {
	Text string
	Try  string // an experiment; "": the text is compared with what the run says
	Why  string // what to say about it; may be empty
}

func (Text) item()      {}
func (Code) item()      {}
func (Show) item()      {}
func (*Question) item() {}

// parser reads a file line by line.
type parser struct {
	lesson    *Lesson
	paragraph []string
	question  *Question // the list that is being read
	code      []string  // between fences; nil: outside
}

// Parse reads a lesson. Errors name file and line.
func Parse(file, text string) (*Lesson, error) {
	p := &parser{lesson: &Lesson{Name: strings.TrimSuffix(filepath.Base(file), ".md"), File: file, Seed: 1, line: 1}}
	text, _, err := transform.String(xunicode.BOMOverride(transform.Nop), text)
	if err != nil {
		return nil, p.lesson.at(1, fmt.Errorf("%w; save the file as UTF-8", err))
	}
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u00a0", " ").Replace(text)
	p.lesson.Source = text
	for i, line := range strings.Split(text, "\n") {
		if err := p.line(line, i+1); err != nil {
			return nil, p.lesson.at(i+1, err)
		}
	}
	p.end()
	if p.code != nil {
		return nil, p.lesson.at(strings.Count(text, "\n")+1, errors.New("the code has no end; close it with ```"))
	}
	switch l := p.lesson; {
	case l.Title == "":
		return nil, l.at(1, errors.New("there is no title; begin with # TITLE"))
	case l.Scenario == "":
		return nil, l.at(2, errors.New("no scenario; below the title write > minutes: 8 · scenario: split-brain · seed: 1"))
	}
	return p.lesson, p.lesson.check()
}

// at says where in the file an error is.
func (l *Lesson) at(line int, err error) error { return fmt.Errorf("%s:%d: %w", l.File, line, err) }

// check makes sure that each question can be answered.
func (l *Lesson) check() error {
	for _, part := range l.Parts {
		for _, item := range part.Items {
			if q, ok := item.(*Question); ok {
				if err := q.check(); err != nil {
					return l.at(q.Line, err)
				}
			}
		}
	}
	return nil
}

func (q *Question) check() error {
	if n := len(q.Choices); n < 2 || n > 9 {
		return fmt.Errorf("%d answers; want 2 to 9", n)
	}
	for _, c := range q.Choices {
		switch {
		case q.Truth == "" && c.Try == "":
			return fmt.Errorf("no run can judge %q; write an experiment behind each answer, or below the list a line such as `holds`", c.Text)
		case q.Truth != "" && c.Try != "":
			return fmt.Errorf("%q has an experiment, and the others are judged by `%s`; leave one out", c.Text, q.Truth)
		}
	}
	return nil
}

const fence = "```"

var (
	directive = regexp.MustCompile("^`([^`]+)`$")
	choice    = regexp.MustCompile("^- \\[[ x]\\] (.+?)(?: `([^`]+)`)?(?: — (.+))?$")
)

func (p *parser) line(raw string, at int) error {
	line := strings.TrimSpace(raw)
	code := directive.FindStringSubmatch(line)
	switch {
	case !utf8.ValidString(raw) || strings.ContainsFunc(line, steers):
		return fmt.Errorf("%q is no plain text; save the file as UTF-8, without control characters", line)
	case strings.HasPrefix(line, fence):
		p.fence()
	case p.code != nil:
		p.code = append(p.code, strings.ReplaceAll(strings.TrimRight(raw, " "), "\t", "    "))
	case strings.HasPrefix(line, "# "):
		p.lesson.Title = line[2:]
	case strings.HasPrefix(line, "> "):
		return p.facts(line[2:], at)
	case strings.HasPrefix(line, "## "):
		p.end()
		p.lesson.Parts = append(p.lesson.Parts, Part{Title: line[3:]})
	case strings.HasPrefix(line, "- ["):
		return p.choice(line, at)
	case code != nil && p.question != nil && p.question.Choices[0].Try == "":
		p.question.Truth = code[1]
		p.question = nil
	case code != nil:
		p.end()
		p.add(Show{code[1], at})
	case line == "":
		if p.question == nil {
			p.end()
		}
	default:
		p.question = nil
		p.paragraph = append(p.paragraph, line)
	}
	return nil
}

// steers reports what could steer a terminal.
func steers(r rune) bool {
	return r != '\t' && unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r)
}

// fence begins or ends code.
func (p *parser) fence() {
	if p.code == nil {
		p.end()
		p.code = []string{}
		return
	}
	p.add(Code(strings.Join(p.code, "\n")))
	p.code = nil
}

// end finishes a paragraph.
func (p *parser) end() {
	if len(p.paragraph) > 0 {
		p.add(Text(strings.Join(p.paragraph, " ")))
	}
	p.paragraph, p.question = nil, nil
}

func (p *parser) add(i Item) {
	if len(p.lesson.Parts) == 0 {
		p.lesson.Parts = append(p.lesson.Parts, Part{})
	}
	last := &p.lesson.Parts[len(p.lesson.Parts)-1]
	last.Items = append(last.Items, i)
}

// choice is an answer; the first one makes a question of the paragraph before it.
func (p *parser) choice(line string, at int) error {
	m := choice.FindStringSubmatch(line)
	if m == nil {
		return fmt.Errorf("%q is no answer; want - [ ] TEXT, and behind it an experiment in backquotes, and — WHY", line)
	}
	if p.question == nil && !p.begin(at) {
		return errors.New("there is no question above these answers")
	}
	p.question.Choices = append(p.question.Choices, Choice{Text: m[1], Try: m[2], Why: m[3]})
	return nil
}

// begin makes a question of the paragraph above a list; without one the heading asks.
func (p *parser) begin(at int) bool {
	p.end()
	if len(p.lesson.Parts) == 0 {
		return false
	}
	last := &p.lesson.Parts[len(p.lesson.Parts)-1]
	q := &Question{Line: at}
	if n := len(last.Items); n > 0 {
		if text, ok := last.Items[n-1].(Text); ok {
			q.Text = string(text)
			last.Items = last.Items[:n-1]
		}
	}
	last.Items = append(last.Items, q)
	p.question = q
	return q.Text != "" || last.Title != ""
}

// facts reads minutes: 8 · scenario: split-brain · seed: 1.
func (p *parser) facts(line string, at int) error {
	for fact := range strings.SplitSeq(line, "·") {
		key, value, _ := strings.Cut(strings.TrimSpace(fact), ":")
		value = strings.TrimSpace(value)
		var err error
		switch l := p.lesson; strings.ToLower(strings.TrimSpace(key)) {
		case "minutes":
			l.Minutes, err = strconv.Atoi(value)
		case "scenario":
			l.Scenario, l.line = value, at
		case "teaches":
			l.Teaches = value
		case "seed":
			l.Seed, err = strconv.ParseUint(value, 10, 64)
		case "about":
			l.About = value
		case "set":
			if !strings.Contains(value, "=") {
				return fmt.Errorf("set: want NAME=VALUE, not %q", value)
			}
			l.Set = append(l.Set, value)
		case "mode":
			if l.Mode = Mode(strings.ToLower(value)); l.Mode != Pretest && l.Mode != Posttest {
				return fmt.Errorf("mode: want %s or %s, not %q", Pretest, Posttest, value)
			}
		default:
			return fmt.Errorf("%q is not known; there are minutes, scenario, seed, set, about, mode and teaches", key)
		}
		if err != nil {
			return fmt.Errorf("%s: %q is no number", key, value)
		}
	}
	return nil
}
