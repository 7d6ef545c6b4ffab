package calls

import "testing"

func TestNameWaits(t *testing.T) {
	for text, want := range map[string]string{
		`c1#1 acquire(l1,30s) -> granted 1`:      `c1#1 acquire(l1, wait 30s) -> granted 1`,
		`acquire(a,1.5s) and acquire("b)",1m2s)`: `acquire(a, wait 1.5s) and acquire("b)", wait 1m2s)`,
		`acquire(l1, wait 30s)`:                  `acquire(l1, wait 30s)`,
		`acquire(report,7)`:                      `acquire(report,7)`,
		`put(k,"acquire(l1,30s)")`:               `put(k,"acquire(l1,30s)")`,
	} {
		if got := NameWaits(text); got != want {
			t.Errorf("NameWaits(%s) = %s, want %s", text, got, want)
		}
	}
}
