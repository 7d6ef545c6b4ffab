package page_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/checker"
	"distsim/internal/dev/browsertest"
	"distsim/internal/dev/testlevel"
	report "distsim/internal/report/page"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// ring is a cycle of n transactions. Each reads a list of some length, and misses an append of the next.
func ring(n int, key string, length int) checker.Result {
	r := checker.Result{Property: "serializable", Verdict: checker.Violated, Anomaly: "G2-item", Detail: "G2-item: evidence"}
	list := make([]string, length)
	for i := range list {
		list[i] = fmt.Sprint(100 + i)
	}
	for i := range n {
		own, next := fmt.Sprint(key, i+1), fmt.Sprint(key, (i+1)%n+1)
		r.Ops = append(r.Ops, history.Op{ID: history.ID{Client: i + 1, N: 1}, Outcome: history.OK,
			Input:  ops.Txn{Steps: []ops.Step{{Kind: ops.StepRead, Key: next}, {Kind: ops.StepAppend, Key: own, Value: "7"}}},
			Output: ops.TxnResult{Reads: []ops.TxnRead{{Key: next, List: list}}}})
		r.Cycle = append(r.Cycle, checker.Dependency{Kind: "rw", Key: next, Text: fmt.Sprintf("c%d#1 read %s before c%d#1 appended 7", i+1, next, (i+1)%n+1)})
	}
	return r
}

// openAnomaly opens the page of a result, and returns its size.
func openAnomaly(t *testing.T, ctx context.Context, r checker.Result) int {
	t.Helper()
	var b bytes.Buffer
	if err := report.WriteAnomaly(&b, evil()[1], r); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "anomaly.html")
	if err := os.WriteFile(file, b.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
	browsertest.Do(t, ctx, chromedp.Navigate("file://"+filepath.ToSlash(file)), chromedp.WaitVisible(chromedp.CSS("html[data-ready=yes] h1")))
	if len(r.Cycle) > 0 {
		browsertest.Eventually(t, ctx, `document.querySelector('.arrows polygon')`)
	}
	return b.Len()
}

// flaws lists what is wrong with a drawing: an arrow that does not join its boxes or that crosses one, a label
// on a box, or a page that is wider than the window.
const flaws = `{
	const all = (selector) => [...document.querySelectorAll(selector)];
	const boxes = all('.ring .txn').map((e) => e.getBoundingClientRect()), origin = all('.ring')[0].getBoundingClientRect();
	const meets = (a, b, slack) => a.left < b.right + slack && b.left < a.right + slack && a.top < b.bottom + slack && b.top < a.bottom + slack;
	const between = (p, q) => ({ left: origin.left + Math.min(p.x, q.x), right: origin.left + Math.max(p.x, q.x),
		top: origin.top + Math.min(p.y, q.y), bottom: origin.top + Math.max(p.y, q.y) });
	const found = [];
	boxes.forEach((box, i) => {
		const line = [...all('.arrows polyline')[i].points], tip = all('.arrows polygon')[i].points[0];
		if (!meets(between(line[0], line[0]), box, 3) || !meets(between(tip, tip), boxes[(i + 1) % boxes.length], 3)) found.push('ends of arrow ' + i);
		if (line.slice(1).some((p, j) => boxes.some((b) => meets(between(line[j], p), b, -2)))) found.push('course of arrow ' + i);
		if (boxes.some((b) => meets(all('.arrows .label')[i].getBoundingClientRect(), b, 0))) found.push('label ' + i);
	});
	if (document.documentElement.scrollWidth > innerWidth) found.push('width');
	found.join(', ');
}`

func TestSweepLayoutOfCycles(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	for _, n := range testlevel.Cases(t, 1, []int{3, 2, 5, 6, 40}) {
		openAnomaly(t, ctx, ring(n, strings.Repeat("key", n), 10*n))
		for _, width := range []int{1500, 700, 360} {
			// Observers are called in the order of their creation, so the page has drawn before this one is.
			resize := fmt.Sprintf(`new Promise((done) => {
				document.body.style.width = '%dpx';
				new ResizeObserver(() => done()).observe(document.body);
			})`, width)
			browsertest.Do(t, ctx, chromedp.Evaluate[chromedp.Void](resize, chromedp.EvalAwaitPromise))
			if got := browsertest.Ask[string](t, ctx, flaws); got != "" {
				t.Errorf("%d transactions in %d pixels: %s", n, width, got)
			}
		}
	}
}

func TestAnomaliesInABrowser(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	t.Run("long cycle", func(t *testing.T) { longCycleIsCut(t, ctx) })
	t.Run("odd keys", func(t *testing.T) { keysStayText(t, ctx) })
	t.Run("no cycle", func(t *testing.T) { abortedReadIsShown(t, ctx) })
	t.Run("click", func(t *testing.T) { clickSelectsTheStep(t, ctx) })
}

func longCycleIsCut(t *testing.T, ctx context.Context) {
	if size := openAnomaly(t, ctx, ring(10_000, "k", 1)); size > 100_000 {
		t.Errorf("the page of a long cycle has %d bytes", size)
	}
	text := browsertest.Ask[string](t, ctx, `document.body.innerText`)
	for _, want := range []string{"9,950 more, not shown", "c10000#1 read k1 before c1#1 appended 7"} {
		if !strings.Contains(text, want) {
			t.Errorf("the page of a long cycle lacks %q", want)
		}
	}
}

func keysStayText(t *testing.T, ctx context.Context) {
	odd := ring(len(evil()), "k", 1)
	for i, key := range evil() {
		one := ring(2, key, 1)
		odd.Ops[i], odd.Cycle[i] = one.Ops[0], one.Cycle[0]
	}
	openAnomaly(t, ctx, odd)
	if browsertest.Ask[bool](t, ctx, `document.querySelector('img, main script') !== null || /[\u202E\x07]/.test(page.textContent)`) {
		t.Error("keys do not stay text")
	}
}

func abortedReadIsShown(t *testing.T, ctx context.Context) {
	aborted := ring(2, "k", 1)
	aborted.Detail, aborted.Cycle, aborted.Ops[1].Outcome = "G1a: evidence", nil, history.Failed
	openAnomaly(t, ctx, aborted)
	text := browsertest.Ask[string](t, ctx, `document.body.innerText`)
	for _, want := range []string{"FAIL", "Aborted read (G1a)", "G1a: evidence", "r k2 = [100]", "failed"} {
		if !strings.Contains(text, want) {
			t.Errorf("the page of an aborted read lacks %q:\n%s", want, text)
		}
	}
}

func clickSelectsTheStep(t *testing.T, ctx context.Context) {
	open(t, ctx, report.Run{Title: "mvcc-write-skew, seed 1", Result: recorded(t, "mvcc-write-skew")})
	browsertest.Eventually(t, ctx, `document.querySelectorAll('.arrows polygon').length === 2`)
	name := browsertest.Ask[string](t, ctx, `document.querySelector('button.txn b').textContent`)
	browsertest.Do(t, ctx, chromedp.Click(chromedp.CSS("button.txn")))
	if step := browsertest.Ask[string](t, ctx, current); !strings.Contains(step, name+" commits") {
		t.Errorf("a click on %s selects the step %q", name, step)
	}
}
