package planfile_test

import (
	"fmt"
	"reflect"
	"testing"

	"distsim/faults"
	"distsim/internal/plan/planfile"
)

func TestFilesOfAnExpectationSurvive(t *testing.T) {
	for _, n := range []int{1, 1000, 2500} {
		want := &faults.Expect{Hash: "0123456789abcdef", Sealed: true, Files: map[string]string{}}
		for i := range n {
			want.Files[fmt.Sprintf("/lib/{a, b}: #%d\n.js", i)] = fmt.Sprintf("%016x", i)
		}
		text, err := planfile.Encode(faults.Plan{Version: faults.Version, Scenario: "x", Seed: 1, Expect: want})
		if err != nil {
			t.Fatal(err)
		}
		if got, err := planfile.Decode("plan", text); err != nil || !reflect.DeepEqual(got.Expect, want) {
			t.Errorf("a plan with %d files is not read as it was written: %v", n, err)
		}
	}
}
