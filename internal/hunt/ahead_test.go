package hunt

import (
	"slices"
	"testing"
	"testing/synctest"
)

// squaring has two workers that square the numbers up to 20, but return nothing from 13 on in a chunk. begun receives their chunks.
func squaring(idle <-chan bool) (a *Ahead[int, int], begun chan []int) {
	a, begun = &Ahead[int, int]{Chunk: 3, Next: func(n int) (int, bool) { return n + 1, n < 20 }}, make(chan []int, 100)
	a.Start(2, func() func([]int) []int {
		if !<-idle {
			return nil
		}
		return func(jobs []int) (squares []int) {
			begun <- jobs
			for _, n := range jobs {
				if n == 13 {
					break
				}
				squares = append(squares, n*n)
			}
			return squares
		}
	})
	return a, begun
}

func TestAheadHasTheResultsInOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		idle := make(chan bool, 100)
		defer close(idle)
		a, _ := squaring(idle)
		defer a.Stop()
		var got []int
		for n := 1; n <= 17; n++ {
			if a.Expect(n) {
				t.Errorf("%d was not predicted", n)
			}
			for range 4 {
				if n > 1 { // so the hunt claims the first chunk
					idle <- true
				}
			}
			synctest.Wait()
			square, begun := a.Take()
			if !begun {
				square = -1
			}
			got = append(got, square)
		}
		if want := []int{-1, -1, -1, 16, 25, 36, 49, 64, 81, 100, 121, 144, 0, 0, 0, 256, 289}; !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	})
}

func TestAheadDropsWrongPredictions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		idle := make(chan bool, 100)
		defer close(idle)
		a, begun := squaring(idle)
		defer a.Stop()
		a.Expect(1)
		if !a.Expect(5) {
			t.Error("5 counts as predicted")
		}
		idle <- true
		synctest.Wait()
		if square, _ := a.Take(); square != 25 || !slices.Equal(<-begun, []int{5, 6, 7}) {
			t.Errorf("got %d, want 25 from the first chunk that a worker begins", square)
		}
	})
}
