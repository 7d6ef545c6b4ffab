package page_test

import (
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

// One cut link has a wall that ends above the nodes that reach both sides. A ring has its cut links.
func TestPartitionsInABrowser(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	open(t, ctx, page.Run{Result: recorded(t, "kv-lww")})
	above := browsertest.Ask[[]string](t, ctx, `[...document.querySelector('.map').querySelectorAll('.node text, .client text')]
		.filter((name) => Number(name.getAttribute('y')) < Number(document.querySelector('.map .wall').getAttribute('y2'))).map((name) => name.textContent)`)
	if !slices.Equal(above, []string{"n1", "n3"}) {
		t.Errorf("the wall lies between %v, want n1 and n3", above)
	}
	browsertest.Do(t, ctx, chromedp.Evaluate[chromedp.Void](drawnTexts))
	browsertest.Eventually(t, ctx, `drawn.includes('n1 cannot reach n3')`)

	open(t, ctx, page.Run{Result: recorded(t, "raft-partial-partition")})
	if n := browsertest.Ask[int](t, ctx, `document.querySelector('.map').querySelectorAll('.cut').length`); n != 5 {
		t.Errorf("a ring of five has %d cut links, want 5", n)
	}
}

func TestTrackLabelsHaveTheMessageType(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	address := open(t, ctx, page.Run{Result: recorded(t, "raft-partial-partition")})
	browsertest.Do(t, ctx, chromedp.Navigate("about:blank"), chromedp.Navigate(address+"#from=400&to=520"),
		chromedp.WaitVisible(chromedp.CSS("html[data-ready=yes] h1")), chromedp.Evaluate[chromedp.Void](drawnTexts))
	browsertest.Eventually(t, ctx, `drawn.some((text) => text.includes('I have the log'))`)
	for _, text := range browsertest.Ask[[]string](t, ctx, `drawn`) {
		if strings.Contains(text, "I have the log") && !strings.Contains(text, "AppendReply ") {
			t.Errorf("the label %q lacks its type", text)
		}
	}
}
