package schedule

// LastPlainSeed ends the seeds that all take a row of the table. Most later ones, such as those that rapid draws, are short runs.
const LastPlainSeed = 1_000_000

// ShortRuns returns the number of short runs for each long one, with which they get about two thirds of the work.
// The arguments are the work of one run of each kind. It has only a few values, so that a small change of a program
// seldom changes which seeds are short. No distance between long runs is a multiple of settlePeriod.
func ShortRuns(short, long uint64) uint64 {
	wanted := 2 * long / max(short, 1)
	for _, n := range []uint64{1, 3, 7, 15} {
		if wanted <= n*3/2 {
			return n
		}
	}
	return 31
}

// mixesLengths reports whether a seed is among those of which only some take a row of the table.
func (t Test) mixesLengths(seed uint64) bool { return t.ShortRuns > 0 && seed > LastPlainSeed }

func (t Test) isShort(seed uint64) bool { return t.mixesLengths(seed) && seed%(t.ShortRuns+1) != 0 }

// spacing is the distance from a seed that takes a row to the next one that does.
func (t Test) spacing(seed uint64) uint64 {
	if t.mixesLengths(seed) {
		return t.ShortRuns + 1
	}
	return 1
}
