package wallclock_test

import (
	"testing"
	"time"

	"distsim/internal/describe/wallclock"
	"distsim/sim"
)

type idle struct{}

func (idle) Step(*sim.Env, sim.NodeID, sim.Message) {}

func TestReadAgreesWithTheWorld(t *testing.T) {
	type sample struct {
		seq  uint64
		at   sim.Time
		wall int64
	}
	var samples []sample
	w := sim.New(sim.Config{Records: true, Date: time.Date(2031, 5, 6, 7, 8, 9, 0, time.UTC)})
	id := w.AddServer(func() sim.Node { return idle{} })
	look := func() { samples = append(samples, sample{w.Trace().Len, w.Now(), w.Wall(id)}) }
	for _, ppm := range []int64{333_333, -1_000_000, 0, -7, 1_000_000_000, 0} {
		w.Drift(id, ppm)
		w.StepWall(id, 0)
		w.RunUntil(w.Now() + sim.Time(time.Hour) + 7)
		look()
		w.StepWall(id, time.Duration(ppm-5))
		look()
		w.RunUntil(w.Now() + 11)
		look()
	}
	clocks := wallclock.Of(sim.TraceOf(w.Trace(), w.Trace().Records()))
	for _, s := range samples {
		if got := clocks.Read(id, s.seq, s.at).Wall.UnixNano(); got != s.wall {
			t.Errorf("the clock after #%d at %v: got %d, want %d", s.seq, s.at, got, s.wall)
		}
	}
}

func TestOnlyTimesAreReplaced(t *testing.T) {
	clocks := wallclock.Of(&sim.Trace{})
	for text, want := range map[string]string{
		"{Token:2 Until:1704067200456903287}":       "{Token:2 Until:00:00:00.456903287}",
		"1704067199900000000 < 1704153600000000000": "23:59:59.900 < 2024-01-02T00:00:00.000",
		"1804067200456903287 9904067200456903287":   "1804067200456903287 9904067200456903287",
		"k1704067200456903287 17040672004569032870": "k1704067200456903287 17040672004569032870",
	} {
		if got := clocks.In(text); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

func TestManyWrongClocksAreNotListed(t *testing.T) {
	w := sim.New(sim.Config{Records: true})
	for range 5 {
		w.StepWall(w.AddClient(func() sim.Node { return idle{} }), time.Second)
	}
	const want = "c5 00:00:01.000 (1s ahead)"
	if got := wallclock.Of(w.Trace()).AtEvent(w.Trace().Len, 0); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
