package stress

import "sync/atomic"

// FurtherRuns counts the runs of a package that Report.Runs leaves out, by their purpose.
type FurtherRuns struct {
	List       uint64 `json:"list"`        // the tests
	CountLines uint64 `json:"count_lines"` // at which a test can stall
	Prints     uint64 `json:"prints"`      // seeds that ran again with PrintsStall
	Probe      uint64 `json:"probe"`       // all others: whether a test always fails or leaves a goroutine, and why
	Shrink     uint64 `json:"shrink"`
	Confirm    uint64 `json:"confirm"` // that a failure repeats, and record its steps
	GoTest     uint64 `json:"go_test"` // on the real machine
}

// Total is their sum.
func (f FurtherRuns) Total() uint64 {
	return f.List + f.CountLines + f.Prints + f.Probe + f.Shrink + f.Confirm + f.GoTest
}

// Add adds those of another package.
func (f *FurtherRuns) Add(other FurtherRuns) {
	f.List += other.List
	f.CountLines += other.CountLines
	f.Prints += other.Prints
	f.Probe += other.Probe
	f.Shrink += other.Shrink
	f.Confirm += other.Confirm
	f.GoTest += other.GoTest
}

// runCounters are FurtherRuns while workers add to them.
type runCounters struct{ list, countLines, prints, shrink, confirm, goTest atomic.Uint64 }

// furtherRuns accounts for all runs so far, beside those of the seeds. Probe is the remainder, so none is left out.
func (p *Package) furtherRuns(ofSeeds uint64) FurtherRuns {
	c := &p.further
	f := FurtherRuns{List: c.list.Load(), CountLines: c.countLines.Load(), Shrink: c.shrink.Load(), Confirm: c.confirm.Load()}
	f.Prints = c.prints.Load()
	started := p.started.Load()
	f.Probe = started - min(started, ofSeeds+f.Total())
	f.GoTest = c.goTest.Load()
	return f
}
