package page_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/browsertest"
	"distsim/internal/report/page"
)

// openWindow opens a scenario's report at a window of time, and returns the labels of its tracks.
func openWindow(t *testing.T, ctx context.Context, scenario, link string) []string {
	t.Helper()
	address := open(t, ctx, page.Run{Result: recorded(t, scenario)})
	reopen(t, ctx, address+link)
	return checkTracks(t, ctx).Labels
}

func TestPartitionsInABrowser(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	drawn := openWindow(t, ctx, "kv-lww", "#from=2400&to=3600")
	if !slices.Contains(drawn, "n1 cannot reach n3") {
		t.Errorf("the tracks do not name the cut: %q", drawn)
	}
}

func TestTrackLabelsHaveTheMessageType(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	drawn := openWindow(t, ctx, "raft-partial-partition", "#from=470&to=500")
	if !slices.ContainsFunc(drawn, func(text string) bool { return strings.HasPrefix(text, "AppendReply I have the log") }) {
		t.Errorf("no label begins with the type AppendReply: %q", drawn)
	}
}
