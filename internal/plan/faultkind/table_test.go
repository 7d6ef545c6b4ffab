package faultkind_test

import (
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/plan/faultkind"
)

func TestEveryKindHasARow(t *testing.T) {
	kinds := append(faults.Kinds(), faults.FireTimer{}.Kind())
	for _, kind := range kinds {
		if _, ok := faultkind.Table[string(kind)]; !ok {
			t.Errorf("%s has no row; answer each question in table.go for it", kind)
		}
	}
	for kind, classes := range faultkind.Table {
		switch {
		case !slices.Contains(kinds, faults.Kind(kind)):
			t.Errorf("%s has a row, but is no kind of fault", kind)
		case classes == 0:
			t.Errorf("the row of %s is empty; write none if every answer is no", kind)
		case classes != faultkind.None && classes&faultkind.None != 0:
			t.Errorf("the row of %s has both none and a class", kind)
		}
	}
}

func TestInListsEitherClassInOrder(t *testing.T) {
	got := faultkind.In[string](faultkind.Signals | faultkind.Pauses)
	want := []string{"freeze", "pause", "recreate", "terminate", "upgrade"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
