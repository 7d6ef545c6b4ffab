package page_test

import (
	"context"
	_ "embed"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"distsim/faults"
	"distsim/internal/dev/browsertest"
	"distsim/internal/dev/motiontest"
	"distsim/internal/report/page"
	"distsim/sim"
)

//go:embed testdata/player.js
var probeScript string

// player is that of an open report.
type player struct {
	*testing.T
	tab context.Context
}

func openPlayer(t *testing.T, width int, r page.Run) player {
	t.Helper()
	p := player{t, browsertest.Tab(t, width, 720)}
	open(t, p.tab, r)
	browsertest.Ask[chromedp.Void](t, p.tab, probeScript)
	browsertest.Eventually(t, p.tab, "probe.record()")
	return p
}

func ask[T any](p player, format string, args ...any) T {
	p.Helper()
	return browsertest.Ask[T](p.T, p.tab, fmt.Sprintf(format, args...))
}

// askAt evaluates an expression at each of some instants.
func askAt[T any](p player, instants []sim.Time, expression string) []T {
	p.Helper()
	var list strings.Builder
	for _, at := range instants {
		fmt.Fprintf(&list, "%d,", int64(at)/1000)
	}
	return ask[[]T](p, "[%s].map(at => { probe.seek(at / 1e6); return %s })", &list, expression)
}

func (p player) seek(at sim.Time) {
	p.Helper()
	ask[chromedp.Void](p, "probe.seek(%d / 1e6)", int64(at)/1000)
}

func (p player) press(label string) {
	p.Helper()
	browsertest.Do(p.T, p.tab, chromedp.Click(chromedp.CSS(fmt.Sprintf(".player [aria-label=%q]", label))))
}

// shows wants so many elements with a text.
func (p player) shows(want int, selector, text string) {
	p.Helper()
	all := ask[[]string](p, "probe.texts(%q)", selector)
	matching := slices.DeleteFunc(slices.Clone(all), func(s string) bool { return !strings.Contains(s, text) })
	if len(matching) != want {
		p.Errorf("%s has %q, want %q in %d", selector, all, text, want)
	}
}

func (p player) isAt(seconds float64) {
	p.Helper()
	if got := ask[float64](p, "probe.now()"); math.Abs(got-seconds) > 0.001 {
		p.Errorf("the cursor is at %vs, want %vs", got, seconds)
	}
}

const ms = sim.Time(1e6)

func TestPlayerShowsSplitBrain(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Result: recorded(t, "split-brain")})
	p.seek(454 * ms)
	p.shows(1, ".tile", "★ primary")
	p.shows(0, ":is(.wall, .lost, .conflict)", "")
	p.seek(1304 * ms)
	p.shows(1, ".tile", "★ primary")
	p.shows(1, "[data-node=n1]", "☆ primaryno majority")
	p.shows(12, ".lost", "Heartbeat (partitioned)")
	p.shows(0, ".conflict", "")
	ask[[]float64](p, "probe.play(200, 50)")
	p.isAt(1.311) // it pauses at the violation
	p.shows(1, ".conflict", "✗ c1 get(k1)")
	p.shows(1, ".conflict", "✗ c3 cas(k1")
}

func TestServersFormARingThatAPartitionPullsApart(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Result: recorded(t, "split-brain")})
	const boxes = `probe.all("[data-node^=n]").map(e => e.getBoundingClientRect())`
	const height = `probe.all(".cluster")[0].getBoundingClientRect().height`
	p.seek(454 * ms)
	before := ask[float64](p, height)
	if levels := ask[int](p, "new Set(%s.map(b => Math.round(b.top))).size", boxes); levels != 3 {
		t.Errorf("five servers stand on %d levels, want 3", levels)
	}

	p.seek(1304 * ms)
	sides := ask[[]bool](p, `%s.map(b => b.right < probe.all(".wall")[0].getBoundingClientRect().left)`, boxes)
	if !slices.Equal(sides, []bool{true, true, false, false, false}) {
		t.Errorf("left of the wall: %v, want only n1 and n2", sides)
	}
	if after := ask[float64](p, height); after != before {
		t.Errorf("the partition changes the cluster's height from %v to %v", before, after)
	}
}

func TestPlayerShowsWhoIsBlocked(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Result: recorded(t, "twopc-blocking")})
	p.seek(5534 * ms)
	p.shows(1, ".tile", "✕ down")
	p.shows(1, ".transactions [data-of=n1]", "2/2 yes → commit")
	p.shows(1, ".transactions [data-of=n3]", "yes → blocked 4.0")
	p.shows(1, "[data-node=n3]", "blocked")
	p.seek(1520 * ms) // n3 has just voted
	p.shows(1, "[data-node=n3]", "waiting")
	p.shows(0, "[data-node=n3]", "blocked")
}

func TestPlayerShowsALeaseThatExpires(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Result: recorded(t, "lock-pause")})
	p.seek(1800 * ms)
	p.shows(2, ".leases .countdown", "c1 holds l1, token 15") // the leader and the holder
	p.shows(0, ".leases .countdown", "expired")
	p.seek(2891 * ms)
	p.shows(1, ".leases .countdown", "c1 believes: c1 holds l1, token 15 expired")
	p.shows(2, ".tile", "holds l1")
}

func TestPlayerControls(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Result: recorded(t, "livelock")})
	p.seek(200 * ms)
	p.shows(5, ".tile .timer", "election 100ms")
	p.press("next change")
	p.isAt(0.3)
	p.shows(2, ".elections li", "1 vote eachno leader")
	p.seek(300*ms - 1)
	browsertest.Do(t, p.tab, chromedp.KeyEvent(kb.ArrowRight))
	browsertest.Do(t, p.tab, chromedp.KeyEvent(kb.ArrowRight))
	p.shows(2, ".tile", "term 2") // the five timers fire in one instant, but one by one
	browsertest.Do(t, p.tab, chromedp.KeyEvent(kb.ArrowLeft))
	p.shows(1, ".tile", "term 2")
	p.press("previous change")
	p.isAt(0.152) // the votes of term 1 are synced

	browsertest.Do(t, p.tab, chromedp.KeyEvent("0"), chromedp.Click(chromedp.CSS(".tracks")))
	clicked := ask[float64](p, "probe.now()")
	if clicked < 10 {
		t.Errorf("a click in the middle of the timeline leaves the cursor at %vs", clicked)
	}
	browsertest.Eventually(t, p.tab, `/at=\d{5}/.test(location.hash)`)
	reopen(t, p.tab, ask[string](p, "location.href"))
	browsertest.Ask[chromedp.Void](t, p.tab, probeScript)
	p.isAt(clicked)
}

func TestReducedMotionPlaysStillPictures(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Result: recorded(t, "livelock")})
	motiontest.Reduce(t, p.tab)
	p.seek(150 * ms)
	if got := slices.Compact(ask[[]float64](p, "probe.play(60, 50)")); !slices.Equal(got, []float64{0.15, 0.152, 0.3}) {
		t.Errorf("three seconds show the instants %v, want an election, its syncs and the next election", got)
	}
}

func TestNothingInThePlayerOverlapsOrIsCutOff(t *testing.T) {
	runs := map[string]page.Run{"own": ownRun(t, func() sim.Node { return &grantor{} }), "texts": {Result: evilRun(t)},
		"nine": {Result: recorded(t, "raft", faults.Param{Name: "nodes", Value: "9"}, faults.Param{Name: "ops", Value: "40"})}}
	for _, name := range []string{"split-brain", "livelock", "twopc-blocking", "lock-pause", "lock-skew", "raft-partial-partition"} {
		runs[name] = page.Run{Result: recorded(t, name)}
	}
	for name, r := range runs {
		var instants []sim.Time
		const samples = 8
		for i := range uint64(samples) {
			instants = append(instants, r.Result.Trace.At(1+i*r.Result.Trace.Len/samples).At)
		}
		for _, width := range []int{1280, 390} {
			p := openPlayer(t, width, r)
			found := askAt[[]string](p, instants, "probe.overlaps()")
			if name != "texts" { // which are longer than any box
				found = append(found, askAt[[]string](p, instants, "probe.cutOff()")...)
			}
			if len(slices.Concat(found...)) > 0 {
				t.Errorf("%s at %v, %d pixels wide: %.80q", name, instants, width, found)
			}
		}
	}
}

func TestTextsOfUsersInThePlayer(t *testing.T) {
	r := evilRun(t)
	p := openPlayer(t, 1280, page.Run{Result: r})
	for i, op := range r.Operations {
		p.seek(r.Trace.At(op.Returned).At)
		p.shows(0, ":is(img, script)", "")
		p.shows(0, "*", "\u202E")
		if i < 2 {
			p.shows(3, ":is(.tile .value, .leases, .transactions)", evil()[i])
		}
	}
}

func TestPlayerDrawsAFewOfManyClients(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Result: recorded(t, "split-brain", faults.Param{Name: "clients", Value: "12"})})
	p.seek(454 * ms) // a crowded diagram has only the clients of its step
	p.shows(8, ".tile", "client")
	p.shows(1, ".note", "4 more clients")
}
