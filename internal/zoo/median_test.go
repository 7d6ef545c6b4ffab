package zoo

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// simulated are the hunts of a bug that is so many seeds from each base.
func simulated(v *Visit, distances []uint64) (hunts []Hunt) {
	for _, d := range distances {
		most := v.worthTrying(hunts)
		if most == 0 {
			break
		}
		hunts = append(hunts, Hunt{Seeds: min(d, most), Found: d <= most, CPUNS: 7 * int64(min(d, most))})
	}
	return hunts
}

// Hunts that stop early give the median of complete ones, and Within gives the same verdict on it.
func TestMedianOfShortenedHunts(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 2000 {
		distances := make([]uint64, 1+r.IntN(11))
		for i := range distances {
			if distances[i] = 1 + r.Uint64N(20); r.IntN(4) == 0 {
				distances[i] = stride + 1
			}
		}
		n := len(distances)
		want := slices.Sorted(slices.Values(distances))[n/2]
		m := medianOf(simulated(&Visit{BlackBox: true, Bases: n}, distances), n)
		if (m == nil) != (want > stride) || m != nil && *m != (Median{Seeds: want, CPUNS: 7 * int64(want)}) {
			t.Fatalf("%v: got %+v, want %d seeds", distances, m, want)
		}
		m = medianOf(simulated(&Visit{BlackBox: true, Bases: n, Within: 10}, distances), n)
		if (m == nil) != (want > 10) || m != nil && (m.Seeds < want || m.Seeds > 10 || m.Seeds != want && !m.AtMost) {
			t.Fatalf("%v within 10: got %+v, and the median is %d", distances, m, want)
		}
	}
}

func TestHuntsThatCannotMatterAreLeftOut(t *testing.T) {
	const never = stride + 1
	for _, tt := range []struct {
		visit           Visit
		distances, want []uint64
	}{
		{Visit{BlackBox: true}, []uint64{5, 9, 7, 100, 6}, []uint64{5, 9, 7, 9, 6}},
		{Visit{BlackBox: true, Within: 8}, []uint64{5, 9, 7, 1, 6}, []uint64{5, 8, 7, 1}},
		{Visit{BlackBox: true, Within: 8}, []uint64{9, 9, 9, 1, 1}, []uint64{8, 8, 8}},
		{Visit{}, []uint64{never, never, never, 1, 2}, []uint64{stride, stride, stride, 1, 2}},
	} {
		tt.visit.Bases = len(tt.distances)
		var got []uint64
		for _, h := range simulated(&tt.visit, tt.distances) {
			got = append(got, h.Seeds)
		}
		if !slices.Equal(got, tt.want) {
			t.Errorf("%v: the hunts tried %v seeds, want %v", tt.distances, got, tt.want)
		}
	}
}
