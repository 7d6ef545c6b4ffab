package counterfactual

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"distsim/internal/describe/story"
	"distsim/internal/explain/outline"
	"distsim/internal/run"
	"distsim/internal/text/escape"
	"distsim/internal/text/phrase"
)

// WriteText writes the outline, the steps if the plan pins their order, and the unusual steps. Lines longer than width are wrapped.
// A width of 0 is [outline.Width] for the outline, and no limit for the rest.
func (x *Explanation) WriteText(w io.Writer, width int) error {
	text := x.Outline(width) + wrapped(x.appendix, width)
	if x.Nearest != nil {
		text += wrapped([]string{fmt.Sprintf("This does not happen if %s.", x.Nearest.Text)}, width)
	}
	if steps := x.Account.Section("Shrunk counterexample", width); steps != "" && len(x.Plan.Overrides) > 0 {
		text += "\n" + steps
	}
	_, err := io.WriteString(w, text+x.Unusual.Text(width))
	return err
}

// Outline is the text of [outline.Text]. An explanation that was read from JSON has one too.
func (x *Explanation) Outline(width int) string {
	told, finding := x.told()
	return outline.Text(told, finding, width)
}

// Needed is how many faults reruns have shown to be both enough and needed; 0 if that is not known.
func (x *Explanation) Needed() int {
	told, _ := x.told()
	return told.Needed
}

// told is the outline and its finding, or else what the exported fields say of them.
func (x *Explanation) told() (*story.Story, *run.Finding) {
	if x.outline != nil {
		return x.outline, x.finding
	}
	s := &story.Story{Property: x.Property, Headline: x.Headline, Detail: x.Detail, Tested: x.Tested, Waits: x.Waits, Cycle: x.Cycle, Meaning: x.Meaning}
	guessed := strings.Contains(x.Tested, "are a guess.") // such faults get no mark
	for _, step := range x.Steps {
		s.Steps = append(s.Steps, story.Step{AtNS: step.AtNS, Record: step.Record, Text: step.Text, Note: step.Note,
			Clocks: step.Clocks, Impossible: step.Impossible, Fault: step.Fault && !guessed})
	}
	return s, &run.Finding{}
}

// Summary is the explanation for an HTML report: the steps of the outline, and the hints.
func (x *Explanation) Summary() (steps []story.Step, remarks string) {
	told, _ := x.told()
	remarks = wrapped([]string{x.Property + ": " + cmp.Or(x.Promise, x.Headline) + "."}, 0) + x.Hints(0)
	return told.Steps, strings.TrimSpace(remarks)
}

// wrapped writes each sentence on lines of its own.
func wrapped(sentences []string, width int) string {
	const margin = "  "
	var b strings.Builder
	for _, sentence := range sentences {
		lines := []string{escape.Line(sentence)}
		if width > narrowestEvent && utf8.RuneCountInString(lines[0]) > width {
			lines = phrase.Wrap(lines[0], width-len(margin))
		}
		b.WriteString(strings.Join(lines, "\n"+margin) + "\n")
	}
	return b.String()
}

// narrowestEvent is the least width to which an event is wrapped.
const narrowestEvent = 20
