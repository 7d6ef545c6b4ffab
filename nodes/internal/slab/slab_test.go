package slab

import "testing"

func TestValuesAreNeverReused(t *testing.T) {
	var s Of[int]
	var all []*int
	for i := range 5 * most {
		all = append(all, s.New(i))
	}
	for i, p := range all {
		if *p != i {
			t.Fatalf("value %d has become %d", i, *p)
		}
	}
}
