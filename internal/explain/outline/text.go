package outline

import (
	"cmp"
	"slices"
	"strings"

	"distsim/internal/describe/story"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/internal/text/escape"
	"distsim/internal/text/phrase"
)

// Width is that of a text for which no other is known.
const Width = 120

var (
	article = lazyregexp.New(`^(An?|The) `)

	quoted = lazyregexp.New(`"(?:[^"\\]|\\.)*"`)

	// anomaly is how the detail of a history checker begins if it can name one.
	anomaly = lazyregexp.New(`^([a-z]+(?:[ -][a-z]+){1,2}): `)
)

// Text is a summary or an outline of a finding, in lines of at most width characters; 0 is [Width]. Its headline names
// the anomaly and the property. The checker's own words follow the rows, unless those say as much, and then what was tested.
func Text(s *story.Story, f *run.Finding, width int) string {
	width = cmp.Or(width, Width)
	told := *s
	told.Headline = title(s, f)
	told.Steps = inOwnWords(s.Steps, s.Detail)
	claim := f.Evidence.Claim(s.Detail)
	isNews := !says(&told, claim) && !showsAnomaly(s, f)
	for i, step := range told.Steps {
		told.Steps[i].Text, told.Steps[i].Note = unescaped(step.Text), unescaped(step.Note)
	}
	var b strings.Builder
	_ = told.WriteText(&b, width) // a Builder cannot fail
	paragraph := func(label, text string) {
		for line := range strings.Lines(strings.TrimSpace(text)) {
			lines := phrase.Wrap(label+escape.Line(strings.TrimSuffix(line, "\n")), width-2)
			b.WriteString(strings.Join(lines, "\n  ") + "\n")
			label = "  "
		}
	}
	if isNews {
		paragraph("Detail: ", claim)
	}
	paragraph("Note: ", f.Evidence.Note)
	paragraph("", s.Tested)
	return b.String()
}

// unescaped puts a string in backquotes if it only has escapes for its quotes, as JSON does.
func unescaped(text string) string {
	return quoted.ReplaceAllStringFunc(text, func(literal string) string {
		inner := literal[1 : len(literal)-1]
		raw := strings.ReplaceAll(inner, `\"`, `"`)
		if raw == inner || strings.ContainsAny(raw, "`\\") {
			return literal
		}
		return "`" + raw + "`"
	})
}

func title(s *story.Story, f *run.Finding) string {
	text := s.Headline
	m := anomaly.FindStringSubmatch(s.Detail)
	if m != nil && len(f.Ops) > 0 && s.Meaning == "" && !strings.Contains(strings.ToLower(text), m[1]) {
		text = strings.ToUpper(m[1][:1]) + m[1][1:] + ": " + article.ReplaceAllStringFunc(text, strings.ToLower)
	}
	return text + " (" + escape.Line(s.Property) + ")"
}

// says reports whether a story has the checker's words, or the cycle that they describe.
func says(s *story.Story, claim string) bool {
	has := func(text string) bool { return strings.Contains(strings.ToLower(text), strings.ToLower(claim)) }
	return len(s.Cycle) > 0 || has(s.Headline) || slices.ContainsFunc(s.Steps, func(x story.Step) bool { return has(x.Text) || has(x.Note) })
}

// showsAnomaly reports whether the verdict is a stale read, and the last row says which response it has followed.
func showsAnomaly(s *story.Story, f *run.Finding) bool {
	ordered := len(s.Steps) > 0 && strings.Contains(s.Steps[len(s.Steps)-1].Note, "after ")
	return ordered && len(f.Ops) <= 3 && s.Meaning == "" && strings.HasPrefix(s.Detail, "stale read: ")
}

// inOwnWords leaves each step its first line. It takes back the capital with which the last one begins the words of a
// checker, since people search for those.
func inOwnWords(steps []story.Step, detail string) []story.Step {
	const beginning = 12 // bytes; the end may be cut
	steps = slices.Clone(steps)
	for i, s := range steps {
		if n := min(len(s.Text), len(detail), beginning); s.Impossible && n > 1 && s.Text[1:n] == detail[1:n] {
			s.Text = detail[:1] + s.Text[1:]
		}
		steps[i].Text, _, _ = strings.Cut(s.Text, "\n")
		steps[i].Note, _, _ = strings.Cut(s.Note, "\n")
	}
	return steps
}
