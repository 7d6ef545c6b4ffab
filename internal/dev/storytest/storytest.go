// Package storytest checks the limits of stories, for tests that keep them in golden files.
package storytest

import (
	"strings"
	"testing"
	"unicode/utf8"

	"distsim/internal/describe/story"
)

// Text is the stories of a run as a golden file has them, each below its property. A story
// beyond its limits fails the test, and so does a run without one.
func Text(t testing.TB, stories []*story.Story) string {
	t.Helper()
	if len(stories) == 0 {
		t.Error("the run has no story")
	}
	var text strings.Builder
	for _, s := range stories {
		check(t, s)
		text.WriteString("\n" + s.Property + "\n")
		if err := s.WriteText(&text, 110); err != nil {
			t.Fatal(err)
		}
	}
	return text.String()
}

func check(t testing.TB, s *story.Story) {
	t.Helper()
	least, most, longest := 2, 6, 60
	if s.Tested != "" { // an outline
		least, most, longest = 1, 15, longest+len("the restarted ")
	}
	if n := utf8.RuneCountInString(s.Headline); n == 0 || n > longest {
		t.Errorf("%s: the headline has %d characters: %q", s.Property, n, s.Headline)
	}
	if n := len(s.Steps); n < least || n > most {
		t.Errorf("%s: %d steps, want %d to %d", s.Property, n, least, most)
	}
	for i, step := range s.Steps {
		last := i == len(s.Steps)-1
		if step.Text == "" || step.Impossible != last || !last && step.AtNS > s.Steps[i+1].AtNS {
			t.Errorf("%s: step %d of %d is %+v", s.Property, i+1, len(s.Steps), step)
		}
		if !drawn(&step.Map) {
			t.Errorf("%s: the map of step %d: %+v", s.Property, i+1, step.Map)
		}
	}
}

// drawn reports whether a map has sides, and the two ends of its arrow.
func drawn(m *story.Map) bool {
	known := map[string]bool{}
	for _, n := range m.Nodes {
		known[n.Name] = true
	}
	return len(m.Sides) > 0 && (m.Arrow == nil || known[m.Arrow.From] && known[m.Arrow.To])
}
