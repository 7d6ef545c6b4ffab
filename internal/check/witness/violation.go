package witness

import (
	"slices"

	"distsim/checker"
	"distsim/sim/history"
)

// NoteViolations enters the real violations among some results, which are witnesses too. One may be the only witness of
// its sort: if a server loses everything, no history that passes shows what survives a restart.
func (r *Record) NoteViolations(h []history.Op, restarts []uint64, results []checker.Result) {
	var latest uint64 // invocation of an operation that a violation names
	twoClients := false
	for _, result := range results {
		if result.Verdict.Broken() {
			r.Raise(result.Property, Found)
			r.Checker = Found
		}
		if result.Verdict != checker.Violated {
			continue
		}
		clients := map[int]bool{}
		for _, op := range result.Ops {
			if op.Outcome == history.OK {
				latest = max(latest, op.Invoked)
			}
			if op.Outcome == history.OK && !op.Audit && !op.Setup {
				clients[op.ID.Client] = true
			}
		}
		twoClients = twoClients || len(clients) > 1
	}
	if latest == 0 {
		return
	}
	o := originalOf(h)
	if slices.ContainsFunc(restarts, func(restart uint64) bool { return restart < latest && o.divides(o.before(restart)) }) {
		r.Restart = Found
	}
	if twoClients && len(o.racers()) > 0 {
		r.Races = Found
	}
}
