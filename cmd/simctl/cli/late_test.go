package cli

import (
	"strings"
	"testing"

	"distsim/internal/describe/story"
	"distsim/internal/evidence"
	"distsim/scenarios"
	"distsim/sim/history"
)

// The summary of a named anomaly leaves its detail out.
func TestSummaryKeepsTheNoteOnLateWork(t *testing.T) {
	p := scenarios.PropertyReport{Name: "at-least-once", Ops: []history.Op{{}}, Evidence: evidence.Evidence{Note: "it is late, not lost: it comes at 90s"}}
	p.Detail = p.Evidence.WithNote("missing effect: no mail")
	got := summaryText(story.Story{Headline: "A mail is missing"}, p, 100)
	if want := "Note: it is late, not lost: it comes at 90s\n"; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want it to end with %q", got, want)
	}
}
