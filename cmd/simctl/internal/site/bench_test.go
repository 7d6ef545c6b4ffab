package site_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/cmd/simctl/internal/challenge"
	"distsim/internal/dev/browser"
	"distsim/internal/dev/buildtest"
)

// timeMove opens a challenge and crashes n1 at a time in ms. It returns the ms from the click until the new run is painted.
const timeMove = `(async (name, at) => {
	const painted = () => new Promise(done => requestAnimationFrame(() => setTimeout(done)));
	const find = async selector => {
		while (!document.querySelector(selector)) await painted();
		return document.querySelector(selector);
	};
	location.hash = '#/';
	(await find('.challenges a[href$="=' + name + '"]')).click();
	await find('.task');
	const cursor = await find('[aria-label="cursor in seconds"]');
	cursor.value = at / 1000;
	cursor.dispatchEvent(new Event('change'));
	(await find('[data-node=n1]')).click();
	await painted();
	const began = performance.now();
	(await find('.menu button')).click();
	await find('.changes li');
	await painted();
	return performance.now() - began;
})(%q, %d)`

// A move should take less than 300 ms.
func BenchmarkMove(b *testing.B) {
	dir := b.TempDir()
	simctl, err := buildtest.Simctl(".", dir)
	if err != nil {
		b.Fatal(err)
	}
	if out, err := exec.Command(simctl, "site", filepath.Join(dir, "site")).CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()
	tab, stop, err := browser.Open(b.Context(), 1280, 720, false)
	if err != nil {
		b.Fatal(err)
	}
	defer stop()
	b.Run("serve", func(b *testing.B) { timeMoves(b, tab, startServer(b, simctl)) })
	b.Run("wasm", func(b *testing.B) { timeMoves(b, tab, server.URL+"/site/") })
}

func timeMoves(b *testing.B, tab context.Context, site string) {
	if err := chromedp.Do(tab, chromedp.Navigate(site)); err != nil {
		b.Fatal(err)
	}
	at := 1000 // differs for each move, so that no run is cached
	for _, c := range challenge.All() {
		b.Run(c.Name, func(b *testing.B) {
			var total float64
			for b.Loop() {
				at++
				ms, err := chromedp.Run(tab, chromedp.Evaluate[float64](fmt.Sprintf(timeMove, c.Name, at), chromedp.EvalAwaitPromise))
				if err != nil {
					b.Fatal(err)
				}
				total += ms
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(total/float64(b.N), "ms/move")
		})
	}
}
