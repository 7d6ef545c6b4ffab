package page_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"distsim/internal/dev/browsertest"
	"distsim/internal/report/page"
)

func TestMain(m *testing.M) { browsertest.Main(m) }

// open writes a page and opens it as a local file.
func open(t *testing.T, ctx context.Context, r page.Run) (address string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "run.html")
	if err := os.WriteFile(file, write(t, r), 0o644); err != nil {
		t.Fatal(err)
	}
	address = "file://" + filepath.ToSlash(file)
	browsertest.Do(t, ctx, chromedp.Navigate(address), chromedp.WaitVisible(chromedp.CSS("html[data-ready=yes] h1")))
	return address
}

// reopen loads a page afresh, even if only its link has changed.
func reopen(t *testing.T, ctx context.Context, address string) {
	t.Helper()
	browsertest.Do(t, ctx, chromedp.Navigate("about:blank"), chromedp.Navigate(address), chromedp.WaitVisible(chromedp.CSS("html[data-ready=yes] h1")))
}

const current = `document.querySelector('.steps [aria-current=true]')?.textContent ?? ''`

func TestSplitBrainInABrowser(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	address := open(t, ctx, page.Run{Title: "split-brain, seed 1", Result: recorded(t, "split-brain")})
	if h1 := browsertest.Ask[string](t, ctx, `document.querySelector('h1').textContent`); h1 != "c1 reads an old value of k1" {
		t.Errorf("the headline is %q", h1)
	}
	if verdict := browsertest.Ask[string](t, ctx, `document.querySelector('.verdict').textContent`); verdict != "FAIL" {
		t.Errorf("the verdict is %q, want FAIL", verdict)
	}
	if key := browsertest.Ask[string](t, ctx, `document.querySelector('.steps').textContent`); !strings.Contains(key, "operation 11 of client c3") {
		t.Errorf("the key %q does not explain the value c3#11", key)
	}
	browsertest.Do(t, ctx, chromedp.KeyEvent(kb.ArrowRight), chromedp.KeyEvent(kb.ArrowRight))
	if step := browsertest.Ask[string](t, ctx, current); !strings.Contains(step, "n3 takes over as primary") {
		t.Errorf("the second step is %q, want the second primary", step)
	}
	browsertest.Do(t, ctx, chromedp.KeyEvent(kb.ArrowLeft))
	if step := browsertest.Ask[string](t, ctx, current); !strings.Contains(step, "splits in two") {
		t.Errorf("back from it is %q, want the partition", step)
	}
	browsertest.Do(t, ctx, chromedp.Click(chromedp.CSS(".steps .bad")))
	if step := browsertest.Ask[string](t, ctx, current); !strings.Contains(step, `get(k1) = "c1#19`) || !strings.Contains(step, "violation") {
		t.Errorf("the red step is %q, want the stale read", step)
	}

	browsertest.Do(t, ctx, chromedp.SendKeys(chromedp.CSS("input[type=search]"), `put(k1`))
	browsertest.Eventually(t, ctx, `/^[1-9][0-9]* records$/.test(document.querySelector('.count').textContent)`)
	browsertest.Do(t, ctx, chromedp.SetValue(chromedp.CSS("select[aria-label='filter by node']"), "1"),
		chromedp.Evaluate[chromedp.Void](`document.querySelector("select[aria-label='filter by node']").dispatchEvent(new Event('change'))`))
	browsertest.Eventually(t, ctx, `/[1-9][0-9]* hidden by filters$/.test(document.querySelector('.count').textContent)`)

	browsertest.Eventually(t, ctx, `location.hash.includes('machine=n1') && location.hash.includes('step=4')`)
	hash := browsertest.Ask[string](t, ctx, `location.hash`)
	reopen(t, ctx, address+hash)
	if step := browsertest.Ask[string](t, ctx, current); !strings.Contains(step, "violation") {
		t.Errorf("the link %s opens at %q, want the stale read", hash, step)
	}
	if found := browsertest.Ask[string](t, ctx, `document.querySelector('input[type=search]').value`); found != "put(k1" {
		t.Errorf("the link has forgotten what was searched: %q", found)
	}
}

// The page asks nobody for anything, and runs no script but its own.
func TestPageIsOnItsOwn(t *testing.T) {
	ctx := browsertest.Tab(t, 800, 600)
	open(t, ctx, page.Run{Title: "split-brain, seed 1", Result: recorded(t, "split-brain")})
	if n := browsertest.Ask[int](t, ctx, `performance.getEntriesByType('resource').length`); n != 0 {
		t.Errorf("the page has asked for %d files", n)
	}
	if browsertest.Ask[bool](t, ctx, `{
		const strange = document.createElement('script');
		strange.textContent = 'window.strange = true';
		document.body.append(strange);
		window.strange === true;
	}`) {
		t.Error("a script that was put into the page runs")
	}
}

// The page may not be wider than the screen, and everything in it can be reached by keys.
func TestPhone(t *testing.T) {
	ctx := browsertest.Tab(t, 390, 800)
	open(t, ctx, page.Run{Title: "stale-read, seed 1", Result: recorded(t, "stale-read")})
	if wide := browsertest.Ask[int](t, ctx, `document.documentElement.scrollWidth - innerWidth`); wide > 0 {
		t.Errorf("the page is %d pixels wider than a phone", wide)
	}
	browsertest.Do(t, ctx, chromedp.Click(chromedp.CSS("button[aria-label='one line per trace record']")))
	browsertest.Eventually(t, ctx, `document.querySelectorAll('.row').length > 5`)
}

// A large run opens and moves. How fast is in the log, as it depends on what else the machine does.
func TestLargeRunInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("runs 5,000 operations")
	}
	ctx := browsertest.Tab(t, 1600, 1000)
	open(t, ctx, page.Run{Title: "raft", Result: large(t)})
	ready := browsertest.Ask[float64](t, ctx, `performance.now()`)
	browsertest.Ask[chromedp.Void](t, ctx, fmt.Sprintf(pan, 60))
	browsertest.Eventually(t, ctx, `document.documentElement.dataset.frames`)
	frames := browsertest.Ask[float64](t, ctx, `Number(document.documentElement.dataset.frames)`)
	t.Logf("ready after %.0f ms or less; %.0f frames a second while panning", ready, frames)
	if frames <= 0 {
		t.Error("the page does not move")
	}
}

// pan moves the window so many times, and leaves the frames a second in data-frames.
const pan = `{
	const keys = ['0', '+', '+'];
	for (const key of keys) document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
	const canvas = document.querySelector('.tracks');
	let n = 0; const start = performance.now();
	const step = () => {
		canvas.dispatchEvent(new WheelEvent('wheel', {deltaX: n %% 60 < 30 ? 12 : -12, bubbles: true, cancelable: true}));
		if (++n < %d) requestAnimationFrame(step); else document.documentElement.dataset.frames = 1000 * n / (performance.now() - start);
	};
	requestAnimationFrame(step);
}`
