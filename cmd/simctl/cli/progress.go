package cli

import (
	"fmt"
	"io"
	"math"
	"os"
	"sync"
	"time"

	bar "github.com/jedib0t/go-pretty/v6/progress"

	"distsim/internal/text/english"
)

// progress shows on stderr how far a hunt is: a bar on a terminal, else a line
// now and then. Its update is called by one worker at a time.
type progress interface {
	update(done uint64)
	stop()
}

// progress makes the one that fits, for a total of so many things called unit; 0 means
// that nobody knows the end.
func (a *app) progress(label, unit string, total uint64) progress {
	if a.term.live {
		return newLiveBar(os.Stderr, printable(label), total)
	}
	p := &plainLines{w: a.err, label: printable(label), unit: unit, total: total, every: 5 * time.Second, start: time.Now()}
	p.Lock()
	defer p.Unlock()
	p.silence = time.AfterFunc(longestSilence, p.remind)
	return p
}

// plainLines says at the first seed, or case, that the work is on, and then how far it
// is, every few seconds.
type plainLines struct {
	w     io.Writer
	label string
	unit  string // seed
	total uint64
	every time.Duration

	sync.Mutex
	start, due time.Time
	done       uint64
	silence    *time.Timer // nil once it has been stopped
}

// longestSilence bounds the time without a line, since one seed of a real application can take minutes.
const longestSilence = 2 * time.Minute

func (p *plainLines) update(done uint64) {
	p.Lock()
	defer p.Unlock()
	p.done = done
	if !time.Now().Before(p.due) {
		p.print("")
	}
}

func (p *plainLines) remind() {
	p.Lock()
	defer p.Unlock()
	p.print("; still running")
}

func (p *plainLines) print(note string) {
	if p.silence == nil {
		return
	}
	p.silence.Reset(longestSilence)
	p.due = time.Now().Add(p.every)
	so := english.Plural(p.done, p.unit)
	if p.total > 0 {
		so = fmt.Sprintf("%d of %s", p.done, english.Plural(p.total, p.unit))
	}
	fmt.Fprintf(p.w, "%s: %s after %v%s\n", p.label, so, time.Since(p.start).Round(time.Second), note)
}

func (p *plainLines) stop() {
	p.Lock()
	defer p.Unlock()
	if p.silence != nil {
		p.silence.Stop()
	}
	p.silence = nil
}

// phasedProgress shows work that alternates between phases, each with a progress of its own.
type phasedProgress struct {
	began   time.Time
	phases  int
	current int      // from 1
	shown   progress // of the current phase; nil: none
}

// phase adds one, and returns its update. Calling that ends the display of any other phase.
func (p *phasedProgress) phase(start func() progress) (update func(done uint64)) {
	p.phases++
	number := p.phases
	return func(done uint64) {
		if p.current != number {
			p.stop()
			p.current, p.shown = number, start()
		}
		if lines, ok := p.shown.(*plainLines); ok {
			lines.Lock()
			lines.start = p.began
			lines.Unlock()
		}
		p.shown.update(done)
	}
}

func (p *phasedProgress) stop() {
	if p.shown != nil {
		p.shown.stop()
	}
	p.current, p.shown = 0, nil
}

// liveBar is a progress bar that goes away when it is stopped.
type liveBar struct {
	tracker *bar.Tracker
	gone    chan struct{}
}

func newLiveBar(w io.Writer, label string, total uint64) *liveBar {
	out := bar.NewWriter()
	out.SetOutputWriter(w)
	out.SetAutoStop(true)
	out.SetUpdateFrequency(100 * time.Millisecond)
	out.SetTrackerPosition(bar.PositionRight)
	out.Style().Visibility.Speed = true
	b := &liveBar{
		tracker: &bar.Tracker{Message: label, Total: int64(min(total, math.MaxInt64)), RemoveOnCompletion: true},
		gone:    make(chan struct{}),
	}
	out.AppendTracker(b.tracker)
	go func() {
		defer close(b.gone)
		out.Render()
	}()
	return b
}

func (b *liveBar) update(done uint64) {
	// A tracker that reaches its total is done; the last seed is left to stop.
	if b.tracker.Total == 0 || int64(done) < b.tracker.Total {
		b.tracker.SetValue(int64(done))
	}
}

func (b *liveBar) stop() {
	b.tracker.MarkAsDone()
	<-b.gone
}
