package sim

import (
	"math"
	"slices"
	"time"

	"distsim/sim/history"
)

// currentLife is the history.Life of a client that invokes an operation.
func (m *machine) currentLife() *history.Life {
	if m.recorded == nil {
		m.recorded = new(history.Life)
	}
	return m.recorded
}

// untilResumed is the end of a pause that is not over.
const untilResumed = Time(math.MaxInt64)

// noteDelay records that a client, or a part of it, does not run from now until a time.
func (w *World) noteDelay(m *machine, until Time) {
	if m.recorded != nil {
		m.recorded.Pauses = append(m.recorded.Pauses, history.Span{From: time.Duration(w.now), To: time.Duration(until)})
	}
}

// noteResume ends the pause of a client.
func (w *World) noteResume(m *machine) {
	if m.recorded == nil {
		return
	}
	for i := range m.recorded.Pauses {
		if p := &m.recorded.Pauses[i]; p.To == time.Duration(untilResumed) {
			p.To = time.Duration(w.now)
		}
	}
}

// noteEnd ends the life of a client.
func (w *World) noteEnd(m *machine) {
	if m.recorded != nil {
		m.recorded.Ended, m.recorded.EndedAt = true, time.Duration(w.now)
		m.recorded = nil
	}
}

// saveLives returns a function that takes the lives of the running clients back to what they are now.
func (w *World) saveLives() (restore func()) {
	var lives []*history.Life
	var saved []history.Life
	for _, m := range w.clients {
		if life := m.recorded; life != nil {
			lives = append(lives, life)
			saved = append(saved, history.Life{Pauses: slices.Clone(life.Pauses)})
		}
	}
	return func() {
		for i, life := range lives {
			*life = saved[i]
		}
	}
}
