//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"strings"

	"golang.org/x/sys/unix"

	"distsim/internal/semantics"
)

// Real CPU time differs from run to run, so the tracer estimates a program's computing from the code that it loads.
// The rates are in bytes for each microsecond, and were fitted to the boots of Redis, PostgreSQL, Python, Node.js and ZooKeeper.
const (
	readRate    = 10  // of mounted files, which mostly are sources or classes to compile
	mappedRate  = 700 // of executables and libraries
	archiveRate = 48  // of a JVM's class archives, whose classes it links, interprets and compiles

	mostCode = 2 << 20 // of one file that is read; the rest is taken for data
)

// computing is the bytes of code that have been loaded in this step.
type computing struct{ read, mapped, archived int64 }

// take returns the estimate in microseconds, and begins the next step's.
func (c *computing) take() int64 {
	micros := c.read/readRate + c.mapped/mappedRate + c.archived/archiveRate
	*c = computing{}
	return micros
}

// countRead leaves out the tracer's own reads, which depend on what earlier runs have cached.
func (f *hostFile) countRead(bytes int) {
	if t := f.k.running; t != nil && t.reading {
		counted := min(int64(bytes), mostCode-f.counted)
		f.counted += counted
		f.k.computing.read += counted
	}
}

func (f *hostFile) countMapping(bytes, prot uint64) {
	switch c := &f.k.computing; {
	case prot&unix.PROT_EXEC != 0:
		c.mapped += int64(bytes)
	case strings.HasSuffix(f.path, ".jsa") && f.k.rules.Has(semantics.ClassArchiveCost):
		c.archived += int64(bytes)
	}
}
