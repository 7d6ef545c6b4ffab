package page

import (
	"slices"
	"strings"

	"distsim/internal/describe/calls"
	"distsim/internal/describe/story"
	"distsim/internal/explain/account"
)

// summary is a story with the steps that the player lists.
type summary struct {
	*story.Story
	Size  string `json:"size,omitempty"` // only if these are all steps, which then have their own labels
	Steps []step `json:"steps"`

	Outline []step `json:"outline,omitempty"` // beside all steps, if the story is one
}

type step struct {
	story.Step
	Label   string `json:"label,omitempty"`
	Changes string `json:"changes,omitempty"`
	Effects string `json:"effects,omitempty"`

	Map struct {
		Arrow *story.Arrow `json:"arrow,omitempty"`
	} `json:"map,omitzero"` // hides the rest of the story's map
}

// summaryOf has the steps of the account, if that is whole and about the same property.
func summaryOf(s *story.Story, a *account.Account) summary {
	worded := *s
	worded.Detail = calls.NameWaits(s.Detail)
	out := summary{Story: &worded, Steps: []step{}}
	for _, told := range s.Steps {
		x := step{Step: told}
		x.Text, x.Note = shorten(calls.NameWaits(told.Text)), shorten(told.Note)
		x.Map.Arrow = told.Map.Arrow
		out.Steps = append(out.Steps, x)
	}
	if !a.Whole() || a.Property != s.Property {
		return out
	}
	if s.Tested != "" {
		out.Outline = out.Steps
	}
	out.Steps = nil
	rows := a.Rows
	if a.Stall != nil {
		rows = slices.Concat(rows, a.Stall.Rows, a.Stall.Exchange)
	}
	for _, row := range rows {
		out.Steps = append(out.Steps, stepOf(row))
	}
	end := stepOf(a.End)
	end.Impossible = true
	out.Steps = append(out.Steps, end)
	out.Size = a.String()
	return out
}

func stepOf(r account.Row) step {
	changes, effects := r.Outcome()
	text, note := strings.TrimSpace(r.Node+" "+r.Text), strings.Join(r.Notes, "; ")
	if r.Times > 0 {
		note = strings.TrimSuffix("repeats until the end; "+note, "; ")
	}
	return step{
		Step:  story.Step{AtNS: r.AtNS, Record: r.Record, Text: shorten(calls.NameWaits(text)), Note: shorten(note), Fault: r.Fault != 0},
		Label: r.Label(), Changes: shorten(changes), Effects: shorten(calls.NameWaits(effects)),
	}
}

// remarksOf is what an account has besides the steps in the player.
func remarksOf(a *account.Account) string {
	if a.Whole() {
		return shorten(strings.Join(a.Notes, "\n"))
	}
	return a.Text(0)
}
