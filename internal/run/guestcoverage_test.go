package run

import (
	"strings"
	"testing"
)

func TestCountKeepsAFrequentErrorThatComesLate(t *testing.T) {
	var list []Counted
	for i := range 300 {
		count(&list, Counted{"no key " + strings.Repeat("x", i), 1})
	}
	count(&list, Counted{"dial 10.0.0.2:7000: refused", 400}, Counted{"dial 10.0.0.1:80: refused", 100})
	if top := commonest(list, 1)[0]; top != (Counted{"dial 10.0.0.1:80: refused", 500}) || total(list) != 800 || len(list) > 2*mostCounted {
		t.Errorf("the most frequent is %v, of %d errors in %d entries", top, total(list), len(list))
	}
}
