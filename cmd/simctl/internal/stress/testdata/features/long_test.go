package features

import (
	"math/rand/v2"
	"testing"
	"time"
)

func TestUpToNineMinutes(t *testing.T) { time.Sleep(rand.N(9 * time.Minute)) }

var generated uint64

// It uses CPU time without a switch between goroutines.
func TestOnlyArithmetic(t *testing.T) {
	for range 200_000_000 {
		generated = generated*generated + 1
	}
}

func TestOftenEndless(t *testing.T) {
	if rand.IntN(2) == 0 {
		TestNeverEnds(t)
	}
}
