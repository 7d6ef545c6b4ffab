package hunt

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestSlowSeedsAreNamedLessAndLessOften(t *testing.T) {
	t.Setenv("DISTSIM_UNTIMED", "")
	synctest.Test(t, func(t *testing.T) {
		var slow SlowSeeds
		lines := make(chan string, 4)
		for i, seconds := range []time.Duration{1, 6, 6, 60} {
			timer := slow.Watch(uint64(i+1), 0, func(line string) { lines <- line })
			time.Sleep(seconds * time.Second) // of the bubble's clock
			timer.Stop()
		}
		synctest.Wait()
		close(lines)
		var got []string
		for line := range lines {
			got = append(got, line)
		}
		if want := []string{"seed 2 is still running (5s)", "seed 4 is still running (10s)"}; !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
