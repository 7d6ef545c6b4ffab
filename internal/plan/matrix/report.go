package matrix

import (
	"slices"
	"time"
)

// A Result is what is known of a cell. JSON has these names.
type Result string

// The results.
const (
	Left    Result = "left"    // it has not run, or no checks have followed it
	Skipped Result = "skipped" // it follows cells that all fail with one cause
	Missed  Result = "missed"  // its fault never struck, even in a run without any earlier one
	Passed  Result = "passed"  // its fault struck, and all checks passed afterwards
	Warned  Result = "warned"  // a run fails with its fault, which the test has not asked for
	Suspect Result = "suspect" // a cause that another cell has too showed after its fault; no run of its own has confirmed that
	Failed  Result = "failed"  // a run fails with its fault alone, or with a few others if none suffices
)

// ranks orders the results by how much they say. Of two results of a cell, the later in this list counts.
var ranks = []Result{Left, Skipped, Missed, Passed, Warned, Suspect, Failed}

// IsDone reports whether the fault has struck, and the checks have followed it.
func (r Result) IsDone() bool { return slices.Index(ranks, r) >= slices.Index(ranks, Passed) }

// reportVersion is that of the JSON of a Report.
const reportVersion = 1

// A Report has the results of all cells of a matrix. Reports of different seeds or shards add up.
type Report struct {
	Version int     `json:"version"`
	Seeds   uint64  `json:"seeds"` // that the matrix takes, from 1 on
	Cells   []Entry `json:"cells"` // in the order in which they run

	// Slowdown is how much longer this machine takes than the cells' estimates; 0: it was not measured.
	Slowdown float64 `json:"-"`
}

// An Entry is a cell in a report.
type Entry struct {
	Row    string `json:"row"`
	Column Column `json:"column"`
	Seed   uint64 `json:"seed"`
	Result Result `json:"result"`

	// CostNS is an estimate of its CPU time, with a share of its batch's start and checks.
	CostNS int64 `json:"cost_ns"`

	After string `json:"after,omitempty"` // the cell whose fault has made this request appear, if the baseline lacks it

	// Of a cell that has failed or is a suspect.
	Cause string `json:"cause,omitempty"`
	Plan  string `json:"plan,omitempty"` // the file that replays the failure
	Page  string `json:"page,omitempty"` // the HTML report of a run with its cause, beside the index
}

// IsOfServer reports whether its row is a server, and not a request.
func (e *Entry) IsOfServer() bool { return slices.Contains(ServerColumns, e.Column) }

// Name is the cell in a sentence.
func (e *Entry) Name() string {
	if e.IsOfServer() {
		return string(e.Column) + " of " + e.Row
	}
	return string(e.Column) + " at " + e.Row
}

// TimeOf is about the CPU time that some work of native programs takes on a core of 2 GHz.
func TimeOf(work uint64) time.Duration { return time.Duration(work) * 1500 * time.Nanosecond }

// Entry is the cell in the report of a seed.
func (c *Cell) Entry(seed uint64, result Result) Entry {
	e := Entry{Row: c.Row, Column: c.Column, Seed: seed, Result: result, CostNS: int64(TimeOf(c.Work))}
	if c.After != nil {
		after := c.After.Entry(seed, result)
		e.After = after.Name()
	}
	return e
}

// Report returns a new one, in which all cells are left.
func (m *Matrix) Report() *Report {
	r := &Report{Version: reportVersion, Seeds: m.Seeds()}
	for i, batch := range m.Batches {
		for _, c := range batch {
			c.Work += m.test.overhead() / uint64(len(batch))
			r.Cells = append(r.Cells, c.Entry(uint64(i+1), Left))
		}
	}
	return r
}

// Enter adds a result, unless the cell has one that says more. A cell that the report lacks joins it.
func (r *Report) Enter(e Entry) { r.enter(e, 0) }

// enter first looks for the cell at an index.
func (r *Report) enter(e Entry, at int) {
	same := func(x Entry) bool { return x.Column == e.Column && x.Row == e.Row }
	if at >= len(r.Cells) || !same(r.Cells[at]) {
		at = slices.IndexFunc(r.Cells, same)
	}
	if at < 0 {
		r.Cells = append(r.Cells, e)
		return
	}
	old := &r.Cells[at]
	gain := slices.Index(ranks, e.Result) - slices.Index(ranks, old.Result)
	if gain > 0 || gain == 0 && e.Seed < old.Seed {
		e.CostNS = old.CostNS
		*old = e
	}
}

// Plus is the sum of two reports on one matrix. Either may be nil, and neither is changed.
func (r *Report) Plus(other *Report) *Report {
	if r == nil {
		r, other = other, nil
	}
	if r == nil {
		return nil
	}
	sum := *r
	sum.Cells = slices.Clone(r.Cells)
	if other != nil {
		for i, e := range other.Cells {
			sum.enter(e, i)
		}
	}
	return &sum
}

// AreAlike reports whether two reports have the same cells, apart from those that have joined and those of NewAddress, which
// earlier releases lack. Nil is like any report.
func AreAlike(a, b *Report) bool {
	if a == nil || b == nil {
		return true
	}
	original := func(r *Report) []Entry {
		return slices.DeleteFunc(slices.Clone(r.Cells), func(e Entry) bool { return e.After != "" || e.Column == NewAddress })
	}
	return slices.EqualFunc(original(a), original(b), func(x, y Entry) bool { return x.Row == y.Row && x.Column == y.Column && x.Seed == y.Seed })
}

// With lists the cells that have one of some results.
func (r *Report) With(results ...Result) []Entry {
	return slices.DeleteFunc(slices.Clone(r.Cells), func(e Entry) bool { return !slices.Contains(results, e.Result) })
}

// Cost is the estimated CPU time of some cells.
func Cost(cells []Entry) (sum time.Duration) {
	for _, e := range cells {
		sum += time.Duration(e.CostNS)
	}
	return sum
}
