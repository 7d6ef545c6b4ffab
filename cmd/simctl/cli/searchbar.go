package cli

import (
	"fmt"
	"io"
	"os"
	"time"

	"distsim/internal/shrink"
)

// searchBar shows on stderr what a search for a smaller failure has found, or how far the check of a fix is: on a
// terminal one line that changes, else a line now and then.
type searchBar struct {
	w          io.Writer
	label      string
	live       bool
	every      time.Duration
	start, due time.Time
	best       string
}

func (a *app) searchBar(label string) *searchBar {
	b := &searchBar{w: a.err, label: printable(label), live: a.term.live, every: 5 * time.Second, start: time.Now(), best: "no smaller run"}
	if b.live {
		b.w, b.every = os.Stderr, 100*time.Millisecond
	}
	b.due = b.start.Add(b.every)
	return b
}

func (b *searchBar) Better(s shrink.Size) { b.best = s.String() }

func (b *searchBar) Ran(n, of int) { b.best = fmt.Sprintf("%d of about %d runs", n, of) }

// Tick is called before each run.
func (b *searchBar) Tick() {
	now := time.Now()
	if now.Before(b.due) {
		return
	}
	b.due = now.Add(b.every)
	begin, end := "", "\n"
	if b.live {
		begin, end = "\r", "\x1b[K"
	}
	fmt.Fprintf(b.w, "%s%s: %s after %v%s", begin, b.label, b.best, now.Sub(b.start).Round(time.Second), end)
}

func (b *searchBar) Stop() {
	if b.live {
		fmt.Fprint(b.w, "\r\x1b[K")
	}
}
