package english

import "testing"

func TestWording(t *testing.T) {
	abc := []string{"a", "b", "c"}
	for want, got := range map[string]string{
		"1 crash":         Count(1, "crash", "crashes"),
		"0 crashes":       Count(0, "crash", "crashes"),
		"3000 seeds":      Plural(3000, "seed"),
		"1 seed":          Amount(1, "seed"),
		"1,234,567 seeds": Amount(uint64(1234567), "seed"),
		"999":             Thousands(999),
		"":                And(nil),
		"a":               And(abc[:1]),
		"a and b":         And(abc[:2]),
		"a, b or c":       Or(abc),
		"a, b, c":         Some(abc, 3),
		"a, b and 1 more": Some(abc, 2),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
