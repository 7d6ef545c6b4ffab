package experiment

import (
	"strings"
	"testing"
	"time"
)

func TestScalesEndAtRoundNumbers(t *testing.T) {
	for x, want := range map[float64]float64{0: 1, 0.03: 0.05, 0.5: 0.5, 1: 1, 1.01: 2, 4.5: 5, 5.01: 10, 18: 20, 999: 1000, 1000: 1000} {
		if got := roundNumber(x); got != want {
			t.Errorf("%v: got %v, want %v", x, got, want)
		}
	}
}

// A bar is as long as its value is of the scale; a logarithmic one has a length at least.
func TestBars(t *testing.T) {
	linear := scale{to: 20}
	for at, want := range map[float64]int{0: 0, 5: 15, 20: 60} {
		if got := strings.Count(linear.draw(Bar{At: at}), "#"); got != want {
			t.Errorf("%v of 20: %d columns, want %d", at, got, want)
		}
	}
	log := scale{log: true, from: 6, to: 9}
	for at, want := range map[time.Duration]int{0: 1, time.Millisecond: 1, 10 * time.Millisecond: 20, time.Second: 60} {
		if got := strings.Count(log.draw(Bar{At: float64(at)}), "#"); got != want {
			t.Errorf("%v of 1ms to 1s: %d columns, want %d", at, got, want)
		}
	}
}
