package page_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/cmd/simctl/page"
	"distsim/cmd/simctl/page/browser/browsertest"
)

// drawnTexts collects what is written on canvases from now on.
const drawnTexts = `window.drawn = [];
const fillText = CanvasRenderingContext2D.prototype.fillText;
CanvasRenderingContext2D.prototype.fillText = function (...args) { drawn.push(args[0]); fillText.apply(this, args); };
document.querySelector('.card').click();`

// openWindow opens a scenario's report at a window of time, and has its tracks drawn again.
func openWindow(t *testing.T, ctx context.Context, scenario, link string) {
	t.Helper()
	address := open(t, ctx, page.Run{Result: recorded(t, scenario)})
	browsertest.Do(t, ctx, chromedp.Navigate("about:blank"), chromedp.Navigate(address+link),
		chromedp.WaitVisible(chromedp.CSS("html[data-ready=yes] h1")), chromedp.Evaluate[chromedp.Void](drawnTexts))
	browsertest.Eventually(t, ctx, `drawn.some((text) => text.endsWith(' s'))`) // the time axis
}

// One cut link has a wall that ends above the nodes that reach both sides. A ring has its cut links.
func TestPartitionsInABrowser(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	openWindow(t, ctx, "kv-lww", "#from=2400&to=3600")
	above := browsertest.Ask[[]string](t, ctx, `const map = document.querySelectorAll('.map')[1];
		[...map.querySelectorAll('.node text, .client text')]
		.filter((name) => Number(name.getAttribute('y')) < Number(map.querySelector('.wall').getAttribute('y2'))).map((name) => name.textContent)`)
	if !slices.Equal(above, []string{"n1", "n3"}) {
		t.Errorf("the wall lies between %v, want n1 and n3", above)
	}
	if drawn := browsertest.Ask[[]string](t, ctx, `drawn`); !slices.Contains(drawn, "n1 cannot reach n3") {
		t.Errorf("the tracks do not name the cut: %q", drawn)
	}

	open(t, ctx, page.Run{Result: recorded(t, "raft-partial-partition")})
	if n := browsertest.Ask[int](t, ctx, `document.querySelector('.map').querySelectorAll('.cut').length`); n != 5 {
		t.Errorf("a ring of five has %d cut links, want 5", n)
	}
}

func TestTrackLabelsHaveTheMessageType(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	openWindow(t, ctx, "raft-partial-partition", "#from=400&to=520")
	drawn := browsertest.Ask[[]string](t, ctx, `drawn`)
	if !slices.ContainsFunc(drawn, func(text string) bool { return strings.HasPrefix(text, "AppendReply I have the log") }) {
		t.Errorf("no label begins with the type AppendReply: %q", drawn)
	}
}
