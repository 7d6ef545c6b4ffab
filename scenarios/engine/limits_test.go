package engine

import "testing"

func TestAnInterruptEndsASeedBetweenCells(t *testing.T) {
	interrupted := make(chan struct{})
	c := &chase{hunt: &Hunt{}}
	c.loop.To = 1
	l := c.newLimits(interrupted)
	if l.betweenCells(1) {
		t.Error("the seed ends without a limit or an interrupt")
	}
	close(interrupted)
	if !l.betweenCells(1) {
		t.Error("the seed goes on after an interrupt")
	}
}
