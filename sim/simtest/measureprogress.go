package simtest

import (
	"fmt"
	"sync"
	"time"

	"distsim/internal/plan/settings"
	"distsim/internal/text/phrase"
	guestwords "distsim/internal/text/words"
	"distsim/sim"
	"distsim/sim/history"
)

// A measureProgress says how far the runs without faults have got. It may take several to find out when the service is ready.
type measureProgress struct {
	watch func(string)

	runs    int
	failure string // of an operation, in any run, until one succeeds
}

// ofNextRun observes one. It also tells which server has last exited.
func (p *measureProgress) ofNextRun() sim.Invariant {
	const latest = 8 // operations; the last few may still be open
	var next sim.Time
	var exit, which string
	count := sync.OnceFunc(func() {
		p.runs++
		if p.runs > 1 {
			which = fmt.Sprintf(" in run %d", p.runs)
		}
	})
	return sim.Observe(func(w *sim.World, id sim.NodeID) {
		count()
		m := w.Internals().Guest(uint32(id))
		if m != nil && len(m.Exits) > 0 && !w.Up(id) {
			exit, next = "; "+m.Exits[len(m.Exits)-1].Why, 0
		}
		h := w.PeekHistory()
		for i := max(len(h)-latest, 0); i < len(h); i++ {
			p.noteOutcome(&h[i])
		}
		if settings.Of(w).TriesFaults { // whose failures say nothing about the test
			exit, p.failure = "", ""
		}
		if w.Now() >= next {
			next = w.Now() + sim.Time(100*time.Millisecond)
			p.watch(phrase.Seconds(w.Now()) + " simulated" + which + exit + p.failureText())
		}
	})
}

func (p *measureProgress) noteOutcome(op *history.Op) {
	switch {
	case op.Outcome == history.OK:
		p.failure = ""
	case op.Note != "":
		p.failure = op.Note
	}
}

// failureText lets the user stop a test whose probe is wrong.
func (p *measureProgress) failureText() string {
	const longest = 110
	if p.failure == "" {
		return ""
	}
	return "; an operation has failed: " + guestwords.Quote(p.failure, longest)
}
