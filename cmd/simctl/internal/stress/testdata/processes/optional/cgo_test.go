package optional

import "testing"

func TestTwice(t *testing.T) {
	if got := twice(21); got != 42 {
		t.Errorf("got %d, want 42", got)
	}
}
