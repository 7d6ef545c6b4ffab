// Package motiontest sets a browser's preference for motion in tests.
package motiontest

import (
	"context"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"distsim/internal/dev/browsertest"
)

// Reduce makes a tab prefer reduced motion until the end of the test.
func Reduce(t *testing.T, ctx context.Context) {
	t.Helper()
	prefer := func(value string) {
		browsertest.Do(t, ctx, func(ctx context.Context, target *chromedp.Target) (none chromedp.Void, err error) {
			features := []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: value}}
			_, err = cdp.Call(ctx, target, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
			return none, err
		})
	}
	prefer("reduce")
	t.Cleanup(func() { prefer("") })
}
