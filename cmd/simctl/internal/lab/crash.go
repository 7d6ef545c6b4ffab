package lab

import (
	"cmp"
	"strconv"
	"strings"

	"distsim/cmd/simctl/internal/lab/watch"
	"distsim/internal/lazyregexp"
)

// crashExit is the exit code of a Go program that has crashed.
const crashExit = 2

var (
	crashLine       = lazyregexp.New(`(panic|fatal error): .+`)
	refusedResource = lazyregexp.New(`^fatal error: .*(memory|newosproc)`)
	allocationLine  = lazyregexp.New(`^runtime\.(?:mallocgc\(|\S+\.allocLarge\(\S+ )0x([0-9a-f]+),`) // not an argument with "?", which may be stale
)

// A crash is the last report of the Go runtime on standard error. A submission prints there too, so
// it counts only if the process has crashed, and can only explain a failure.
type crash struct {
	splitter   lineSplitter
	headline   string
	lines      []string
	allocation uint64 // the bytes that the crashed goroutine has asked for
}

func (c *crash) Write(data []byte) (int, error) {
	c.splitter.split(data, c.read)
	return len(data), nil
}

func (c *crash) read(line string) {
	if headline := crashLine.FindString(line); headline != "" && !strings.HasPrefix(line, "\t") { // a tab continues a panic's text
		c.headline, c.lines, c.allocation = headline, nil, 0
	}
	if c.headline != "" && len(c.lines) < maxLines {
		c.lines = append(c.lines, line)
		size, _ := strconv.ParseUint(submatch(allocationLine, line), 16, 64)
		c.allocation = cmp.Or(c.allocation, size)
	}
}

// explain adds the crash to the result of the tests.
func (c *crash) explain(r Result) Result {
	switch {
	case refusedResource.MatchString(c.headline) && c.allocation > watch.MaxMemory:
		return outOfMemory(r.Seeds)
	case refusedResource.MatchString(c.headline):
		return MachineTrouble("the tests ended with " + strconv.Quote(c.headline) + " within their limits")
	case r.Reason == noVerdict:
		r.Reason = cmp.Or(c.headline, noVerdict)
	}
	r.Details = strings.TrimSpace(r.Details + "\n" + strings.Join(c.lines, "\n"))
	return r
}
