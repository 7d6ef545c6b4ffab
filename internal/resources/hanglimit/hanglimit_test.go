package hanglimit

import (
	"testing"
	"time"
)

func TestTheVariableOnlyRaisesLimits(t *testing.T) {
	before := least
	t.Cleanup(func() { least = before })
	least = func() (time.Duration, error) { return parse("1m") }
	for limit, want := range map[time.Duration]time.Duration{-1: -1, 0: 0, time.Second: time.Minute, time.Hour: time.Hour} {
		if got := Raised(limit); got != want {
			t.Errorf("the limit %v becomes %v, want %v", limit, got, want)
		}
	}
	for _, wrong := range []string{"5", "0s", "-1m", "long"} {
		if _, err := parse(wrong); err == nil {
			t.Errorf("%q is accepted", wrong)
		}
	}
}
