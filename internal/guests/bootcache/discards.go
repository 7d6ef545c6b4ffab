package bootcache

import (
	"fmt"
	"os"
	"path/filepath"
)

// discardsFile has one byte for each discarded entry. A file reaches the command from all its tracers and workers, and
// keeps the count out of the results of runs, which must not depend on the cache.
const discardsFile = "discarded-v1"

// Discards counts the entries that any process discards because they are damaged, or because a program does not repeat
// them. Entries that only make room for others do not count.
type Discards struct{ before int64 }

// CountDiscards begins a count.
func CountDiscards() Discards { return Discards{before: allDiscards()} }

// Count is the number of entries since CountDiscards.
func (d Discards) Count() int64 { return max(allDiscards()-d.before, 0) }

// String is a line for verbose output.
func (d Discards) String() string {
	const why = " (damaged, or not repeated by the program); that costs time, and changes no result"
	n := d.Count()
	if n == 1 {
		return "cache of boots: 1 entry discarded" + why
	}
	return fmt.Sprintf("cache of boots: %d entries discarded%s", n, why)
}

// allDiscards does not create the cache, as most tests never use it.
func allDiscards() int64 {
	dir, _ := Location() // without a folder there is no file
	if Override != nil {
		dir = Override.Dir
	}
	info, err := os.Stat(filepath.Join(dir, discardsFile))
	if err != nil {
		return 0
	}
	return info.Size()
}
