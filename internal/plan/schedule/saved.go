package schedule

// A saved plan lists its faults and most parameters, but derives these choices from its seed. Changing one would change
// the runs of such plans, so they are not in the tables.

// Settles reports whether a seed waits for late effects in full, although idle time is expensive.
func Settles(seed uint64) bool { return seed%settlePeriod == 2 }

const settlePeriod = 7

// FileSystem returns which of n file systems a plan has if it names none. Seed 1 takes the first. The order shifts
// every 12 seeds, so that each theme meets each file system.
func FileSystem(seed uint64, n int) int {
	const period = 12
	m := uint64(n)
	return int((seed%m + seed/period%m + seed/(period*period)%m + m - 1) % m)
}
