package failure

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

type noProgress struct{}

func (noProgress) Ran(int, int) {}
func (noProgress) Tick()        {}
func (noProgress) Stop()        {}

func TestAnEstimateThatProvesLowIsCorrected(t *testing.T) {
	const first = "checking takes about 2s for about 2000 runs; --for or Ctrl-C ends it early\n"
	for later, want := range map[time.Duration]string{
		time.Millisecond:       first,
		100 * time.Millisecond: first + "the later runs are slower: checking takes about 1m40s more for about 985 runs\n",
	} {
		var clock time.Time
		var got strings.Builder
		ran := estimating(noProgress{}, func() time.Time { return clock }, func(format string, args ...any) { fmt.Fprintf(&got, format+"\n", args...) })
		for n := 1; n <= 2000; n++ {
			if n > 1000 {
				clock = clock.Add(later - time.Millisecond)
			}
			clock = clock.Add(time.Millisecond)
			ran(n, 2000)
		}
		if got.String() != want {
			t.Errorf("with later runs of %v: got\n%swant\n%s", later, &got, want)
		}
	}
}
