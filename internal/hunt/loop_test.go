package hunt

import (
	"errors"
	"math"
	"slices"
	"testing"
)

// reversed is a loop over four seeds, each of which ends only after the next one has.
func reversed(entered *[]uint64) *Loop[uint64] {
	l := &Loop[uint64]{From: 1, To: 4, Workers: 4}
	turn := []chan struct{}{nil, make(chan struct{}), make(chan struct{}), make(chan struct{}), make(chan struct{})}
	next := 4
	close(turn[next])
	l.Worker = func() func(uint64) (uint64, error) {
		return func(seed uint64) (uint64, error) {
			<-turn[seed]
			return seed, nil
		}
	}
	l.Ended = func() {
		next--
		if next > 0 {
			close(turn[next])
		}
	}
	l.Enter = func(_, result uint64) bool {
		*entered = append(*entered, result)
		return true
	}
	return l
}

func TestALoopEntersSeedsInOrderUpToTheLowestLastOne(t *testing.T) {
	for _, c := range []struct{ last, want []uint64 }{
		{nil, []uint64{1, 2, 3, 4}},
		{[]uint64{2, 4}, []uint64{1, 2}},
	} {
		var entered []uint64
		l := reversed(&entered)
		l.Last = func(seed uint64) bool { return slices.Contains(c.last, seed) }
		if err := l.Run(t.Context()); err != nil || !slices.Equal(entered, c.want) {
			t.Errorf("with the last seeds %v: entered %v with %v, want %v", c.last, entered, err, c.want)
		}
	}
}

func TestALoopEnds(t *testing.T) {
	broken := errors.New("broken")
	for name, c := range map[string]struct {
		from, fails, refused, enough uint64
		want                         int
		err                          error
	}{
		"at the highest seed": {from: math.MaxUint64 - 2, want: 3},
		"after an error":      {from: 1, fails: 3, want: 2, err: broken},
		"when Enter says so":  {from: 1, refused: 5, want: 5},
		"when it has enough":  {from: 1, enough: 7, want: 7},
	} {
		var entered []uint64
		l := &Loop[struct{}]{From: c.from, To: math.MaxUint64}
		l.Worker = func() func(uint64) (struct{}, error) {
			return func(seed uint64) (_ struct{}, err error) {
				if seed == c.fails {
					err = broken
				}
				return struct{}{}, err
			}
		}
		l.Enter = func(seed uint64, _ struct{}) bool {
			entered = append(entered, seed)
			return seed != c.refused
		}
		l.Enough = func() bool { return slices.Contains(entered, c.enough) }
		if err := l.Run(t.Context()); err != c.err || len(entered) != c.want {
			t.Errorf("%s: entered %v with %v, want %d seeds and %v", name, entered, err, c.want, c.err)
		}
	}
}
