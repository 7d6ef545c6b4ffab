// Package browser opens pages in a real Chromium, for tests and pictures.
package browser

import (
	"context"
	"errors"
	"os"
	"os/exec"

	"github.com/chromedp/chromedp"
)

// ErrNone says that there is no Chromium, and what to do.
var ErrNone = errors.New("no Chromium here: on Debian, apt-get install chromium")

// Open starts one without a window of its own and opens a tab of a size. stop ends it.
func Open(ctx context.Context, width, height int, dark bool) (tab context.Context, stop func(), err error) {
	path := ""
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if found, err := exec.LookPath(name); err == nil && path == "" {
			path = found
		}
	}
	if path == "" {
		return nil, nil, ErrNone
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path), chromedp.WindowSize(width, height),
		chromedp.Flag("disable-gpu", true), chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true), chromedp.Flag("hide-scrollbars", true))
	if dark {
		options = append(options, chromedp.Flag("blink-settings", "preferredColorScheme=0"))
	}
	if os.Geteuid() == 0 { // Chromium does not start for root otherwise
		options = append(options, chromedp.NoSandbox)
	}
	ctx, cancel := chromedp.NewExecAllocator(ctx, options...)
	tab, close := chromedp.NewContext(ctx)
	return tab, func() { close(); cancel() }, nil
}
