// Package probe records which places in the source code a step executes. It is the run-time support of
// simctl explain --lines, which inserts calls of [Hit] into a copy of the sources. Code that is
// written by hand has no use for it.
//
// The state is global, so only one world at a time can be recorded.
package probe

// Kind says what happens at a [Site].
type Kind uint8

// Kinds of sites.
const (
	Enter Kind = iota // a function begins
	Case              // a case of a switch begins
	Loop              // the body of a loop begins
	True              // a condition is true
	False             // a condition is false; this site follows that of True
)

// ID is the number of a site. Inserted code uses this name because a package may redefine int32.
type ID = int32

// Site is a place in the source code, or one outcome of a condition there.
type Site struct {
	File string // relative to the root of its module, with slashes
	Line int
	Func string // such as Server.onVote
	Kind Kind
	Text string // the source of the condition or case
}

var (
	sites    []Site
	lastStep []uint32 // by site: the latest step that passed it
	passed   []int32
	step     uint32
	on       bool
)

// Register adds the sites of a file during initialization, and returns the number of the first.
func Register(file []Site) int32 {
	first := len(sites)
	sites, lastStep = append(sites, file...), append(lastStep, make([]uint32, len(file))...)
	return int32(first)
}

// Sites returns all registered sites, by number. It is empty in an ordinary build.
func Sites() []Site { return sites }

// Begin starts recording a step.
func Begin() { on, step, passed = true, step+1, passed[:0] }

// End stops recording, and returns the sites passed since Begin in the order of their first execution.
// The slice is valid until the next Begin.
func End() []int32 {
	on = false
	return passed
}

// Hit records that a site is passed.
func Hit(site int32) {
	if on {
		record(site)
	}
}

//go:noinline
func record(site int32) {
	if lastStep[site] != step {
		lastStep[site], passed = step, append(passed, site)
	}
}
