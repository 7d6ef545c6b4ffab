package scenarios

import (
	"testing"

	"distsim/faults"
)

// Every server gets an offset of its own, and the fault model bounds their sum.
func TestSkewedClocksStayInsideTheModel(t *testing.T) {
	for _, name := range []string{"kv-lww-skew", "kv-hlc"} {
		s, _ := Find(All(), name)
		for seed := range uint64(5) {
			run, err := s.Run(faults.Plan{Version: faults.Version, Seed: seed, Params: []faults.Param{{Name: "skew", Value: "3s"}}}, Options{})
			if err != nil {
				t.Fatal(err)
			}
			if err := run.Result.OutsideModel; err != nil {
				t.Errorf("%s, seed %d: %v", name, seed, err)
			}
		}
	}
}
