package simtest

import (
	"cmp"
	"slices"
	"sync/atomic"
	"time"

	"distsim/internal/run"
)

// patience lets a user of simctl serve wait for Config.Hang only once. One picture takes several runs, and an endless
// loop is usually in all of them. simctl ends the process when it has answered the request, so the next one gets the whole limit again.
// A nil patience changes nothing.
type patience struct{ lost atomic.Bool }

// note takes a run, which may be nil, and reports whether any run of handlers has hung so far.
func (p *patience) note(r *run.Result) bool {
	if p == nil {
		return false
	}
	hangs := func(f run.Finding) bool { return f.Property == run.HangProperty }
	if r != nil && r.Evidence().Memory && slices.ContainsFunc(r.Findings, hangs) {
		p.lost.Store(true)
	}
	return p.lost.Load()
}

// limit is Config.Hang for the next run.
func (p *patience) limit(hang time.Duration) time.Duration {
	const share, least = 30, 200 * time.Millisecond
	if p == nil || !p.lost.Load() {
		return hang
	}
	hang = cmp.Or(hang, run.DefaultHang)
	return min(hang, max(hang/share, least))
}
