// Package browsertest drives a real Chromium from tests.
package browsertest

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"distsim/cmd/simctl/page/browser"
)

// Tab is one of a real Chromium; without one the test is skipped.
func Tab(t *testing.T, width, height int) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Minute)
	t.Cleanup(cancel)
	ctx, stop, err := browser.Open(ctx, width, height, false)
	if err != nil {
		t.Skip(err)
	}
	t.Cleanup(stop)
	return ctx
}

// Do performs actions.
func Do(t *testing.T, ctx context.Context, actions ...chromedp.Action[chromedp.Void]) {
	t.Helper()
	if err := chromedp.Do(ctx, actions...); err != nil {
		t.Fatal(err)
	}
}

// Ask evaluates an expression in the page.
func Ask[T any](t *testing.T, ctx context.Context, expression string) T {
	t.Helper()
	answer, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression))
	if err != nil {
		t.Fatal(err)
	}
	return answer
}

// Eventually waits until an expression is true.
func Eventually(t *testing.T, ctx context.Context, expression string) {
	t.Helper()
	// chromedp.Poll may address the document that a navigation has just replaced.
	poll := `(async () => { while (!(` + expression + `)) await new Promise(next => setTimeout(next, 50)) })()`
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	if err := chromedp.Do(ctx, chromedp.Evaluate[chromedp.Void](poll, chromedp.EvalAwaitPromise)); err != nil {
		t.Fatalf("%s: %v", expression, err)
	}
}
