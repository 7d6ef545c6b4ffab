package page_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/faults"
	"distsim/internal/dev/browser"
	"distsim/internal/report/page"
)

// timeFrames has the milliseconds of script for 200 moves of the cursor, each in a frame of its own.
// Its argument is the position of the slider for move i.
const timeFrames = `(async () => {
	const slider = probe.control('time'), times = [];
	for (let i = 0; i < 200; i++) {
		await new Promise(next => requestAnimationFrame(() => setTimeout(next)));
		const start = performance.now();
		slider.value = %s;
		slider.dispatchEvent(new Event('input'));
		times.push(performance.now() - start);
	}
	return times;
})()`

// BenchmarkPlayer draws nine Raft servers and their clients: in a usual run from frame to frame, and
// in one of over 100,000 events at scattered instants. It needs Chromium.
func BenchmarkPlayer(b *testing.B) {
	for _, c := range []struct{ name, clients, ops, position string }{{"frame", "3", "200", "1000 + 5 * i"}, {"scrub", "8", "6000", "i * 6181 % 10000"}} {
		b.Run(c.name, func(b *testing.B) {
			r := recorded(b, "raft", faults.Param{Name: "nodes", Value: "9"}, faults.Param{Name: "ops", Value: c.ops}, faults.Param{Name: "clients", Value: c.clients})
			file := filepath.Join(b.TempDir(), "run.html")
			must(b, os.WriteFile(file, write(b, page.Run{Result: r}), 0o644))
			tab, stop, err := browser.Open(b.Context(), 1280, 720, false)
			must(b, err)
			defer stop()
			must(b, chromedp.Do(tab, chromedp.Navigate("file://"+filepath.ToSlash(file)),
				chromedp.WaitVisible(chromedp.CSS(".picture[data-record]")), chromedp.Evaluate[chromedp.Void](probeScript)))
			var all []float64
			for b.Loop() {
				times, err := chromedp.Run(tab, chromedp.Evaluate[[]float64](fmt.Sprintf(timeFrames, c.position), chromedp.EvalAwaitPromise))
				must(b, err)
				all = append(all, times...)
			}
			slices.Sort(all)
			b.ReportMetric(float64(r.Events), "events")
			b.ReportMetric(all[len(all)/2], "median-ms")
			b.ReportMetric(all[len(all)*95/100], "p95-ms")
		})
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
