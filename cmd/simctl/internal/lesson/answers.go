package lesson

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"distsim/internal/lazyregexp"
)

const (
	longDash = " — "

	// maxWrapped is over how many more lines an answer may go on.
	maxWrapped = 50
)

var (
	// answerBox matches an item of a task list, but not one that begins with the link [x](…).
	answerBox = lazyregexp.New(`^(?:[-*+•]|\d+[.)]) *\[ *[xX]? *\]([^(].*)?$`)

	withLongDash   = lazyregexp.New("^(.+?)(?: `([^`]+)`)?(?: — (.+))?$")
	withExperiment = lazyregexp.New("^(.+?) `([^`]+)` *(?:[-–—]+|:) *(.+)$")
	withAnyDash    = lazyregexp.New("^((?:[^`]|`[^`]*`)+?)(?: +(?:-{1,3}|–) +| *— *)(.+)$")
	endOfRange     = lazyregexp.New(`^\d\S*$`) // 100ms - 200ms
)

// answer reads the first line of one; the first answer makes a question of the paragraph before it.
func (p *parser) answer(line string, at int) error {
	text := strings.TrimSpace(answerBox.FindStringSubmatch(line)[1])
	if text == "" {
		return fmt.Errorf("%q has no text; want - [ ] ANSWER `EXPERIMENT` - WHY, where experiment and why are optional", line)
	}
	if p.question == nil && !p.begin(at) {
		return errors.New("there is no question above these answers")
	}
	p.answers, p.wrapped, p.previous = append(p.answers, text), 0, answerLine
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

// continuesAnswer reports whether a line directly below an answer belongs to it. A sentence that is not
// indented begins a new paragraph if the question could end there.
func (p *parser) continuesAnswer(raw string) bool {
	line, indented := strings.TrimSpace(raw), strings.HasPrefix(raw, "  ")
	hasExperiment := readChoice(p.answers[len(p.answers)-1], false, false).Try != ""
	if directive.MatchString(line) {
		return !hasExperiment && indented && !isTruth(strings.Trim(line, "`"))
	}
	first, _ := utf8.DecodeRuneInString(line)
	return indented || unicode.IsLower(first) || !hasExperiment || len(p.answers) < 2
}

func (p *parser) wrapAnswer(line string) error {
	if p.wrapped++; p.wrapped > maxWrapped {
		return fmt.Errorf("an answer goes on for more than %d lines; end it with a blank line", maxWrapped)
	}
	p.answers[len(p.answers)-1] += " " + line
	p.previous = answerLine
	return nil
}

// endQuestion reads the answers, now that it is known how they are graded.
func (p *parser) endQuestion() {
	usesLongDash := slices.ContainsFunc(p.answers, func(text string) bool { return strings.Contains(text, longDash) })
	for _, text := range p.answers {
		p.question.Choices = append(p.question.Choices, readChoice(text, p.question.Truth != "", usesLongDash))
	}
	p.question, p.answers = nil, nil
}

// readChoice splits ANSWER `EXPERIMENT` - WHY. In a list that uses the long dash, a hyphen may be
// part of an answer, so it separates only where a sentence follows it.
func readChoice(text string, isPrediction, usesLongDash bool) Choice {
	m := withLongDash.FindStringSubmatch(text)
	c := Choice{Text: m[1], Try: m[2], Why: m[3]}
	if !isPrediction {
		if m := withExperiment.FindStringSubmatch(text); m != nil && (c.Try == "" || !usesLongDash) {
			return Choice{Text: m[1], Try: m[2], Why: m[3]}
		}
		return c
	}
	if m := withAnyDash.FindStringSubmatch(text); m != nil && !endOfRange.MatchString(m[2]) {
		if first, _ := utf8.DecodeRuneInString(m[2]); !usesLongDash || c.Why == "" && unicode.IsUpper(first) {
			return Choice{Text: m[1], Why: m[2]}
		}
	}
	return c
}
