package run

import "testing"

func TestFileSystemIsIndependentOfOtherChoicesBySeed(t *testing.T) {
	names := []string{"ext4", "xfs"}
	if first, second := fileSystemOf(1, names), fileSystemOf(2, names); first != "ext4" || second != "xfs" {
		t.Errorf("seeds 1 and 2 have %s and %s, want ext4 and xfs", first, second)
	}
	for _, modulus := range []uint64{4, 5, 7, 11, 12} {
		excess := make([]int, modulus) // of ext4
		for seed := range 24 * modulus {
			excess[seed%modulus] += map[string]int{"ext4": 1, "xfs": -1}[fileSystemOf(seed, names)]
		}
		for rest, n := range excess {
			if n != 0 {
				t.Errorf("seeds that are %d modulo %d have ext4 %d times more than xfs", rest, modulus, n)
			}
		}
	}
}
