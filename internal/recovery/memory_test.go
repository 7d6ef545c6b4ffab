package recovery

import "testing"

func TestOnlyWhatALowerSeedHasShownNeedsNoConfirmation(t *testing.T) {
	var m Memory
	lost, both := []string{"lost"}, []string{"lost", "twice"}
	if !m.MustConfirm(lost, 5) {
		t.Error("the first failure is not confirmed")
	}
	m.NoteShown(lost, 3) // by another worker
	for _, c := range []struct {
		keys []string
		seed uint64
		want bool
	}{{lost, 2, true}, {lost, 3, true}, {lost, 4, false}, {lost, 5, true}, {both, 6, true}, {lost, 7, false}} {
		if got := m.MustConfirm(c.keys, c.seed); got != c.want {
			t.Errorf("seed %d with %q: got %t", c.seed, c.keys, got)
		}
	}
}
