package schedule

// LastPlainSeed ends the seeds that all take a row of the table. Most later ones, such as those that rapid draws, are short runs.
const LastPlainSeed = 1_000_000

// ShortRuns returns the number of short runs for each long one, with which they get about two thirds of the work.
// The arguments are the work of one run of each kind. It has only a few values, so that a small change of a program
// seldom changes which seeds are short. The distance between long runs is a power of two, which divides LastPlainSeed.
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

// ShortSeed returns different seeds for 0, 1, 2 and so on, which are short in every test that has short runs.
func ShortSeed(n uint64) uint64 { return LastPlainSeed + 1 + 2*n }

// Companions are the short runs that follow a plain seed, if a test leaves its seeds to the defaults. They get about a third
// of the work.
func (t Test) Companions(seed uint64) (short []uint64) {
	if t.ShortRuns == 0 || seed > LastPlainSeed {
		return nil
	}
	block := t.ShortRuns + 1
	for i := range max(block/4, 1) {
		short = append(short, LastPlainSeed+(seed-1)*block+1+i)
	}
	return short
}

// Accompanied is the plain seed among whose Companions a seed is. A plain seed stands for itself.
func (t Test) Accompanied(seed uint64) uint64 {
	if !t.mixesLengths(seed) {
		return seed
	}
	return (seed-LastPlainSeed)/(t.ShortRuns+1) + 1
}
