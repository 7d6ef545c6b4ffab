// Package browsertest drives a real Chromium from tests.
package browsertest

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"distsim/internal/dev/browser"
	"distsim/internal/dev/testlevel"
)

// shared returns the Chromium of Main, and starts it the first time. It is nil without Main.
var shared func() (context.Context, error)

// Main is a TestMain under which all tests use one tab of one Chromium, so they must not run in parallel.
func Main(m *testing.M) {
	stop := func() {}
	shared = sync.OnceValues(func() (context.Context, error) { return start(func(f func()) { stop = f }) })
	m.Run()
	stop()
}

// start starts a Chromium, and passes what ends it to cleanup.
func start(cleanup func(func())) (context.Context, error) {
	ctx, stop, err := browser.Open(context.Background(), 800, 600, false)
	if err != nil {
		return nil, err
	}
	cleanup(stop)
	if err := chromedp.Do(ctx); err != nil {
		return nil, fmt.Errorf("cannot start Chromium: %w", err)
	}
	return ctx, nil
}

// Tab is one of a real Chromium. Plain go test starts none. If none is installed a sweep fails, and any other test is skipped.
func Tab(t *testing.T, width, height int) context.Context {
	t.Helper()
	testlevel.Costly(t)
	chromium := shared
	if chromium == nil {
		chromium = func() (context.Context, error) { return start(t.Cleanup) }
	}
	ctx, err := chromium()
	if errors.Is(err, browser.ErrNone) {
		testlevel.Missing(t, err)
	} else if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(ctx, 20*time.Minute)
	t.Cleanup(cancel)
	Do(t, ctx, chromedp.EmulateViewport(int64(width), int64(height)))
	return ctx
}

// Do performs actions.
func Do(t *testing.T, ctx context.Context, actions ...chromedp.Action[chromedp.Void]) {
	t.Helper()
	if err := chromedp.Do(ctx, actions...); err != nil {
		t.Fatal(err)
	}
}

// Ask evaluates an expression in the page, and waits for it if it is a promise.
func Ask[T any](t *testing.T, ctx context.Context, expression string) T {
	t.Helper()
	answer, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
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
