package engine

import (
	"slices"
	"testing"

	"distsim/faults"
)

func TestShrinkingLeavesKeptParameters(t *testing.T) {
	for _, keep := range []bool{false, true} {
		s := &Scenario{Params: []Param{
			{Name: "release", Kind: Choice, Default: "new", Words: []string{"old", "new"}, Keep: keep},
			{Name: "format", Default: "1", Min: 1, Max: 9, Keep: keep},
		}}
		given := []faults.Param{{Name: "release", Value: "old"}, {Name: "format", Value: "9"}}
		changed := slices.ContainsFunc(slices.Concat(s.Worlds(given), s.Smaller(given)), func(p []faults.Param) bool { return !slices.Equal(p, given) })
		if changed == keep {
			t.Errorf("with Keep %v, shrinking changes a parameter: %v", keep, changed)
		}
	}
}
