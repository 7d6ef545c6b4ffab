package page_test

import (
	"context"
	_ "embed"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/internal/dev/browsertest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/report/page"
)

//go:embed testdata/tracks.js
var describeTracks string

// tracks describes the timeline of a report.
type tracks struct {
	Flaws, Labels, Legend []string
	Widths                []float64 // of the arrows of messages that arrive, in pixels
}

// checkTracks fails if a label overlaps another, the number of a step, or another message than its own.
func checkTracks(t *testing.T, ctx context.Context) tracks {
	t.Helper()
	got := browsertest.Ask[tracks](t, ctx, describeTracks)
	if len(got.Flaws) > 0 || len(got.Labels) == 0 {
		t.Errorf("%d pixels, %d labels: %q", browsertest.Ask[int](t, ctx, `innerWidth`), len(got.Labels), got.Flaws)
	}
	return got
}

// checkLayouts is checkTracks at several widths: for the summary, a part of it, and the whole run.
func checkLayouts(t *testing.T, ctx context.Context) {
	t.Helper()
	for _, width := range testlevel.Cases(t, 1, []int64{1400, 700, 360}) {
		browsertest.Do(t, ctx, chromedp.EmulateViewport(width, 1000))
		for _, keys := range []string{"s", "+++", "0"} {
			browsertest.Do(t, ctx, chromedp.KeyEvent(keys))
			checkTracks(t, ctx)
		}
	}
}

func TestSweepLayoutOfTracks(t *testing.T) {
	ctx := browsertest.Tab(t, 1400, 1000)
	for _, name := range testlevel.Cases(t, 1, []string{"split-brain", "raft", "lock-pause", "twopc-blocking"}) {
		t.Run(name, func(t *testing.T) {
			open(t, ctx, page.Run{Result: recorded(t, name)})
			checkLayouts(t, ctx)
		})
	}
}
