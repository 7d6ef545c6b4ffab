package page_test

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"distsim/faults"
	"distsim/internal/dev/browsertest"
	"distsim/internal/guests"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/sim"
)

// A segment looks like that of a guest. TestSweepReportOfAGuest has real ones.
type segment struct {
	from, to      int
	title, suffix string
}

func (s segment) TypeName() string {
	if s.title == "SYN" {
		return "tcp.Syn"
	}
	return "tcp:80"
}

func (s segment) Summary() string {
	switch s.title {
	case "SYN":
		return fmt.Sprintf("SYN (port %d→%d)", s.from, s.to)
	case "":
		return fmt.Sprintf("port %d→%d, 99 B, crc 00000000", s.from, s.to)
	}
	return fmt.Sprintf("%s (port %d→%d, 99 B, crc %08x%s)", s.title, s.from, s.to, crc32.ChecksumIEEE([]byte(s.title)), s.suffix)
}

// Packet implements guests.Described. Its protocol is unknown, so replies are paired while the ends take turns.
func (s segment) Packet() guests.Packet {
	p := guests.Packet{From: uint16(s.from), To: uint16(s.to), Resent: s.suffix != "", Checksum: crc32.ChecksumIEEE([]byte(s.title))}
	if s.title != "SYN" {
		p.Size, p.Title, p.Housekeeping = 99, s.title, strings.HasPrefix(s.title, "[")
	}
	return p
}

// talk is a run in which orders and payments, which has port 80, send the segments.
func talk(t *testing.T, segments []segment, script ...faults.Entry) *run.Result {
	t.Helper()
	system := &run.System{Chaos: time.Second, Build: func(s *run.Setup) {
		for i, name := range []string{"orders", "payments"} {
			s.World.AddNamedServer(name, sim.Go(func(p *sim.Proc) {
				for _, x := range segments {
					if p.Sleep(50 * time.Millisecond); (x.from == 80) == (name == "payments") {
						p.Send(sim.Server(2-i), x)
					}
				}
				p.Sleep(time.Hour)
			}))
		}
		s.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Second) }))
	}}
	system.World.Net.Latency = sim.Fixed(10 * time.Millisecond)
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: append([]faults.Entry{}, script...)}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// sentRows are the texts of the packets that the trace lists as sent.
const sentRows = `[...document.querySelectorAll('.row')].filter((row) => row.querySelector('.who').textContent.includes('→'))
	.map((row) => row.querySelector('.what').textContent.replace(/^tcp:\d+ /, ''))`

func TestTrafficIsFilteredByAnIdentifier(t *testing.T) {
	const charge, other, markup = `POST /charge {"order":"c1.3"}`, `POST /charge {"order":"c1.30"}`, `200 OK <img src=x></script>`
	ctx := browsertest.Tab(t, 1400, 1000)
	address := open(t, ctx, page.Run{Result: talk(t, []segment{
		{1, 80, "SYN", ""}, {2, 80, "SYN", ""},
		{1, 80, charge, ""}, {2, 80, other, ""}, {80, 1, "[HTTP/2 PING]", ""}, {80, 2, "409 Conflict", ""},
		{80, 1, markup, ""}, {80, 1, markup, ", resent"},
		{1, 80, "GET /c1.3.1/xc1.3/c1x3", ""}, {80, 1, "404 Not Found", ""},
		{2, 80, "GET /last", ""}, {80, 2, "200 OK it is c1.3.", ""},
	})})
	reopen(t, ctx, address+"#view=records&from=0&to=1000")
	const drawn = sentRows + ".includes('200 OK it is c1.3.')"
	browsertest.Eventually(t, ctx, drawn)
	if got := browsertest.Ask[[]string](t, ctx, sentRows); len(got) != 9 || !slices.Contains(got, other) {
		t.Errorf("the trace lists %q, want all but the PING", got)
	}

	browsertest.Do(t, ctx, chromedp.SendKeys(chromedp.CSS("[aria-label='filter by identifier']"), "c1.3"))
	browsertest.Eventually(t, ctx, `location.hash.endsWith('key=c1.3')`)
	reopen(t, ctx, address+browsertest.Ask[string](t, ctx, `location.hash`))
	browsertest.Eventually(t, ctx, drawn)
	want := []string{charge, markup, markup + " (resent)", "GET /last", "200 OK it is c1.3."}
	if got := browsertest.Ask[[]string](t, ctx, sentRows); !slices.Equal(got, want) {
		t.Errorf("the trace of c1.3 lists %q, want %q", got, want)
	}
	if browsertest.Ask[bool](t, ctx, `[...document.querySelectorAll('.who')].some((e) => e.scrollWidth > e.clientWidth)`) {
		t.Error("the names do not fit their column")
	}
	if got := checkTracks(t, ctx); len(got.Widths) != len(want) || !slices.Contains(got.Labels, charge) {
		t.Errorf("the timeline of c1.3 has %d messages and the labels %q, want %q", len(got.Widths), got.Labels, want)
	}
}

func TestFilterKeepsOnlyTheRepliesOfItsRequests(t *testing.T) {
	ctx := browsertest.Tab(t, 1400, 1000)
	address := open(t, ctx, page.Run{Result: talk(t, []segment{
		{1, 80, "SYN", ""}, {2, 80, "SYN", ""},
		{1, 80, "GET 99", ""}, {1, 80, "GET 7", ""}, {80, 1, "a; b", ""}, // pipelined
		{2, 80, "DEL 99", ""}, {2, 80, "SYN", ""}, {80, 2, "welcome", ""}, // the port is used again
		{3, 80, "", ""}, // of 99 bytes
		{4, 80, "SET 99 tcp:80 up", ""},
	}, faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(2))}, At: sim.Time(420 * time.Millisecond), For: 600 * time.Millisecond})})
	reopen(t, ctx, address+"#view=records&from=0&to=1000")
	browsertest.Eventually(t, ctx, sentRows+".includes('99 B')")
	const pasteAndEnter = `{ const field = document.querySelector("[aria-label='filter by identifier']"); field.value = '99';
		field.dispatchEvent(new Event('input')); field.dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter'})) }`
	want := []string{"GET 99", "a; b", "DEL 99", "SET 99 tcp:80 up"}
	if got := browsertest.Ask[[]string](t, ctx, pasteAndEnter+sentRows); !slices.Equal(got, want) {
		t.Errorf("the trace of 99 lists %q, want %q", got, want)
	}
	if !browsertest.Ask[bool](t, ctx, `[...document.querySelectorAll('.what')].some((e) => e.textContent.startsWith('crash'))`) {
		t.Error("the trace of 99 lacks the crash between its requests")
	}
}
