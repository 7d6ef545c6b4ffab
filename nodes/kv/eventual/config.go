package eventual

import (
	"cmp"
	"time"
)

// Config is how the servers replicate. All of them must have the same. The zero Config keeps
// three copies, asks majorities, and lets the latest write by the wall clock win.
type Config struct {
	N int // replicas of each key; 0: 3, or all servers if there are fewer
	R int // of them must answer a get; 0: a majority of N
	W int // of them must have a write on disk before it is acknowledged; 0: a majority of N

	// Sloppy lets other servers answer for homes that are silent, and keep hints for them.
	// Then R and W count servers that may not be homes, so that R+W>N promises nothing.
	Sloppy bool

	// Resolve says what becomes of concurrent writes; nil: Wall.
	Resolve Resolver

	// Grace is the longest partition or outage that is to be expected. Tombstones are kept for
	// that long and for some rounds of anti-entropy more; 0: for ever.
	Grace time.Duration

	AntiEntropy  time.Duration // between two comparisons with another replica; 0: 200ms; negative: never
	NoReadRepair bool          // replicas that answer a get with old values keep them

	Patience time.Duration // Sloppy: how long a server may be silent before another stands in; 0: 50ms
	timeout  time.Duration // after which a coordinator gives a request up; 0: 300ms
}

// complete fills in the defaults for a number of servers.
func (c Config) complete(servers int) Config {
	c.N = min(cmp.Or(c.N, 3), servers)
	c.R = min(cmp.Or(c.R, c.N/2+1), c.N)
	c.W = min(cmp.Or(c.W, c.N/2+1), c.N)
	c.AntiEntropy = cmp.Or(c.AntiEntropy, 200*time.Millisecond)
	c.Patience = cmp.Or(c.Patience, 50*time.Millisecond)
	c.timeout = cmp.Or(c.timeout, 300*time.Millisecond)
	if c.Resolve == nil {
		c.Resolve = Wall{}
	}
	return c
}
