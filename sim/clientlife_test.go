package sim

import (
	"fmt"
	"testing"
	"time"

	"distsim/sim/history"
)

func TestOperationsKnowThePausesAndTheEndOfTheirClient(t *testing.T) {
	w := testWorld(t, Config{})
	c := w.AddClient(Go(func(p *Proc) {
		p.Invoke(p.NextOp(), "first").OK(true)
		p.Sleep(millis(50))
		p.Sleep(millis(50))
	}))
	w.At(ms(10), func(w *World) { w.Pause(c) })
	w.At(ms(30), func(w *World) { w.Resume(c) })
	w.At(ms(60), func(w *World) { w.Pause(c) })
	w.At(ms(70), func(w *World) { w.Crash(c, KeepAll) })
	w.At(ms(80), func(w *World) { w.Restart(c) })
	w.At(ms(90), func(w *World) { w.Slow(c, Fixed(millis(5)), "test") })
	w.RunUntil(ms(65))
	first := w.History()[0].Life
	equal(t, "paused, so far", first.Paused(history.Span{From: millis(20), To: millis(65)}), 15*time.Millisecond)
	equal(t, "has ended", first.Ended, false)
	w.RunUntil(ms(1000))
	equal(t, "the life that crashes", fmt.Sprint(*first), "{[{10ms 30ms} {60ms 70ms}] true 70ms}")
	equal(t, "the life that returns", fmt.Sprint(*w.History()[1].Life), "{[{130ms 135ms} {180ms 185ms}] true 180ms}")
}
