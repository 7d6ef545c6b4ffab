package engine

import "testing"

func TestAnInterruptEndsASeedBetweenCells(t *testing.T) {
	interrupted := make(chan struct{})
	c := (&Hunt{Scenario: &Scenario{}}).newChase()
	c.loop.To = 1
	c.interrupted = interrupted
	if c.endsBetweenCells(1, 0) {
		t.Error("the seed ends without a limit or an interrupt")
	}
	close(interrupted)
	if !c.endsBetweenCells(1, 0) {
		t.Error("the seed goes on after an interrupt")
	}
}
