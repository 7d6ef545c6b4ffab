package page_test

import (
	"context"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"distsim/internal/dev/browsertest"
	"distsim/internal/report/page"
)

// touch puts fingers on the screen, at these x and one y, or moves them; without any they leave.
func touch(kind input.DispatchTouchEventType, y float64, xs ...float64) chromedp.Action[chromedp.Void] {
	return func(ctx context.Context, target *chromedp.Target) (none chromedp.Void, err error) {
		p := input.DispatchTouchEventParams{Type: kind, TouchPoints: []*input.TouchPoint{}}
		for i, x := range xs {
			id := float64(i)
			p.TouchPoints = append(p.TouchPoints, &input.TouchPoint{X: x, Y: y, ID: &id})
		}
		_, err = cdp.Call(ctx, target, input.DispatchTouchEvent, p)
		return none, err
	}
}

// One finger moves the window through time; two fingers that part make it smaller.
func TestFingers(t *testing.T) {
	ctx := browsertest.Tab(t, 800, 1000)
	open(t, ctx, page.Run{Title: "split-brain, seed 1", Result: recorded(t, "split-brain")})
	y := browsertest.Ask[float64](t, ctx, `{ const c = document.querySelector('.tracks'); c.scrollIntoView({block: 'center'}); c.getBoundingClientRect().top + 60 }`)
	window := func() (from, to float64) {
		browsertest.Eventually(t, ctx, `/from=/.test(location.hash)`)
		at := browsertest.Ask[[]float64](t, ctx, `['from', 'to'].map(name => Number(new URLSearchParams(location.hash.slice(1)).get(name)))`)
		return at[0], at[1]
	}
	drag := func(from, to []float64) {
		browsertest.Do(t, ctx, chromedp.Evaluate[chromedp.Void](`history.replaceState(null, '', '#')`),
			touch(input.DispatchTouchEventTypeTouchStart, y, from...), touch(input.DispatchTouchEventTypeTouchMove, y, to...),
			touch(input.DispatchTouchEventTypeTouchEnd, y))
	}
	drag([]float64{500}, []float64{400})
	a, b := window()
	drag([]float64{500}, []float64{300})
	if from, to := window(); from <= a || to <= b {
		t.Errorf("a finger that moves to the left leaves the window at %v to %v, it was %v to %v", from, to, a, b)
	} else {
		a, b = from, to
	}
	drag([]float64{400, 500}, []float64{300, 600})
	if from, to := window(); to-from > 0.6*(b-a) {
		t.Errorf("two fingers that part leave a window of %v ms, it was %v", to-from, b-a)
	}
}

// Pointing at the tracks tells what each machine believed at that moment, and what a client asked.
func TestPointing(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	open(t, ctx, page.Run{Title: "split-brain, seed 1", Result: recorded(t, "split-brain")})
	wantTips(t, ctx, "n1 ★ primary", "n3 ★ primary", "n4 follows n3", "faults at", "get(k", "via n1", "did not arrive")
}

// wantTips moves the pointer all over the tracks, and wants each text in some tooltip.
func wantTips(t *testing.T, ctx context.Context, texts ...string) {
	t.Helper()
	said := browsertest.Ask[string](t, ctx, `{
		const canvas = document.querySelector('.tracks'), tip = document.querySelector('.tip'), at = canvas.getBoundingClientRect();
		const said = new Set();
		for (let x = 0; x < at.width; x += 43)
			for (let y = 0; y < at.height; y += 9) {
				canvas.dispatchEvent(new PointerEvent('pointermove', {clientX: at.left + x, clientY: at.top + y}));
				if (!tip.hidden) said.add(tip.textContent);
			}
		[...said].join('\n');
	}`)
	for _, want := range texts {
		if !strings.Contains(said, want) {
			t.Errorf("nothing on the page says %q", want)
		}
	}
}
