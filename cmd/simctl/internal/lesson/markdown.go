package lesson

import (
	"fmt"
	"strings"
	"unicode"

	"distsim/internal/lazyregexp"
)

// parser reads a file line by line. It is not a CommonMark parser: indentation and missing blank
// lines have never mattered in a lesson, and existing files rely on that.
type parser struct {
	lesson   *Lesson
	previous lineKind
	block    block     // the text that is being read
	question *Question // whose answers are being read
	answers  []string  // without their boxes
	wrapped  int       // lines that were added to the last answer
	fence    string    // that began the code; "": outside code
	code     []string
	comment  int // the line on which an open comment began; 0: none
}

// lineKind is what a line was, as far as the next one depends on it.
type lineKind int

const (
	otherLine lineKind = iota
	textLine
	answerLine
	factsLine
	quoteLine
)

var (
	fence     = lazyregexp.New("^(```+|~~~+)")
	heading   = lazyregexp.New(`^(#{1,6})\s+(.+?)(?:\s+#+)?$`)
	underline = lazyregexp.New(`^(={3,}|-{3,})$`)
	rule      = lazyregexp.New(`^([-*_] *){3,}$`)
	directive = lazyregexp.New("^`([^`]+)`$")
)

func (p *parser) line(raw string, at int) error {
	if line := strings.TrimSpace(raw); strings.ContainsFunc(line, steers) {
		return fmt.Errorf("%q is not plain text; save the file as UTF-8, without control characters", line)
	}
	raw = strings.ReplaceAll(raw, "\t", "    ")
	if p.fence != "" {
		p.codeLine(raw)
		return nil
	}
	visible := p.uncomment(raw, at)
	if visible != raw && strings.TrimSpace(visible) == "" {
		return nil
	}
	return p.markdown(visible, at)
}

// markdown reads a line outside code and comments.
func (p *parser) markdown(raw string, at int) error {
	line, previous := strings.TrimSpace(raw), p.previous
	p.previous = otherLine
	switch {
	case line == "":
		p.endText()
	case fence.MatchString(line):
		p.end()
		p.fence = fence.FindString(line)
	case heading.MatchString(line):
		m := heading.FindStringSubmatch(line)
		p.heading(m[2], m[1] == "#")
	case previous == textLine && underline.MatchString(line) && p.block.isParagraph():
		p.heading(p.block.take(), line[0] == '=')
	case rule.MatchString(line):
		p.end()
	case strings.HasPrefix(line, ">"):
		return p.quote(strings.TrimSpace(line[1:]), previous, at)
	case answerBox.MatchString(line):
		return p.answer(line, at)
	case previous == answerLine && p.continuesAnswer(raw):
		return p.wrapAnswer(line)
	case directive.MatchString(line):
		return p.directive(strings.Trim(line, "`"), at)
	default:
		p.text(raw)
	}
	return nil
}

// steers reports what could steer a terminal.
func steers(r rune) bool {
	return r != '\t' && unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r)
}

func (p *parser) codeLine(raw string) {
	if !strings.HasPrefix(strings.TrimSpace(raw), p.fence) {
		p.code = append(p.code, strings.TrimRight(raw, " "))
		return
	}
	p.add(Code(strings.Join(p.code, "\n")))
	p.fence, p.code = "", nil
}

// codeOrComment matches inline code, in which no comment begins, or a comment up to its end or that of the line.
var codeOrComment = lazyregexp.New("`[^`]*`|<!--.*?(-->|$)")

// uncomment removes HTML comments, which may span lines.
func (p *parser) uncomment(line string, at int) string {
	if p.comment != 0 {
		_, rest, closed := strings.Cut(line, "-->")
		if line = rest; closed {
			p.comment = 0
		}
	}
	return codeOrComment.ReplaceAllStringFunc(line, func(found string) string {
		if found[0] == '`' {
			return found
		}
		if !strings.HasSuffix(found, "-->") {
			p.comment = at
		}
		return ""
	})
}

func (p *parser) heading(text string, isTitle bool) {
	p.end()
	if isTitle {
		p.lesson.Title = text
	} else {
		p.lesson.Parts = append(p.lesson.Parts, Part{Title: text})
	}
}

// quote reads a line that begins with >: facts about the lesson, or a quotation.
func (p *parser) quote(text string, previous lineKind, at int) error {
	switch {
	case text == "":
		p.endText()
	case previous != quoteLine && isFacts(text, previous == factsLine || p.lesson.Scenario == ""):
		p.previous = factsLine
		return p.facts(text, at)
	default:
		p.endQuestion()
		p.block.addQuote(text, previous == quoteLine)
		p.previous = quoteLine
	}
	return nil
}

// directive reads a line of code: what grades the answers above it, or something to show.
func (p *parser) directive(code string, at int) error {
	if p.question != nil && (isTruth(code) || readChoice(p.answers[0], false, false).Try == "") {
		p.question.Truth = code
		p.endQuestion()
		return nil
	}
	p.end()
	if strings.HasPrefix(code, "step ") {
		return p.addStep(code)
	}
	if word, changes, _ := strings.Cut(code, " "); word == "beside" {
		return p.addBeside(strings.TrimSpace(changes))
	}
	p.add(Show{What: code, Line: at})
	return nil
}

func (p *parser) text(raw string) {
	p.endQuestion()
	if isTableRow(raw) != p.block.table {
		p.endText()
	}
	p.block.add(raw)
	p.previous = textLine
}

// end finishes the text or the question that is being read.
func (p *parser) end() {
	p.endQuestion()
	p.endText()
}

func (p *parser) endText() {
	table := p.block.table
	switch text := p.block.take(); {
	case table:
		p.add(Code(text))
	case text != "":
		p.add(Text(text))
	}
}

func (p *parser) add(i Item) {
	if len(p.lesson.Parts) == 0 {
		p.lesson.Parts = append(p.lesson.Parts, Part{})
	}
	last := &p.lesson.Parts[len(p.lesson.Parts)-1]
	last.Items = append(last.Items, i)
}
