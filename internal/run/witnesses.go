package run

import (
	"errors"
	"slices"

	"distsim/checker"
	"distsim/internal/check/witness"
	"distsim/internal/guests"
	"distsim/internal/plan/settings"
	"distsim/sim/history"
)

// checkers are those of a finished run.
type checkers struct {
	judge    func() ([]checker.Result, error) // may be nil
	asked    bool                             // the judge has given the results
	results  []checker.Result
	hasCheck bool
}

// SeekWitnesses fills in Coverage.Witnesses, unless known is nil. It does not look for the witnesses that are known.
// The function asserted is that of a witness.Search. It is not part of the API.
func (r *Result) SeekWitnesses(known *witness.Record, asserted func() bool) {
	if known == nil || r.World == nil || r.Coverage == nil {
		return
	}
	c, record := &r.checkers, witness.New()
	r.Coverage.Witnesses = record
	record.HasJudge, record.HasCheck = c.judge != nil, c.hasCheck
	record.Kit = r.World.Internals().State().Kit
	record.Count(r.workload(record.Kit), settings.Of(r.World).Optional)
	passes := len(r.Findings) == 0 && !slices.ContainsFunc(c.results, func(x checker.Result) bool { return x.Verdict != checker.Holds })
	for _, p := range r.Properties {
		judged := slices.ContainsFunc(c.results, func(x checker.Result) bool { return x.Property == p.Name })
		switch {
		case p.Name == guests.SharedVolumeProperty: // a limit, and no property of the service
		case judged || p.Verdict == checker.Unknown:
		case p.Vacuous:
			record.Raise(p.Name, witness.Idle)
		default:
			record.Raise(p.Name, witness.Found)
		}
	}
	record.NoteViolations(r.Operations, r.World.Internals().State().Restarts, c.results)
	if passes {
		record.NotePass(r.Operations, r.World.Internals().State().Restarts)
	}
	record.Unasked = known.Unasked
	if c.asked && passes && known.Unasked == "" {
		r.falsify(record, known, asserted)
	}
}

// workload are the operations whose kinds count. The probe and the audit of a kit may record a success that they have
// not checked.
func (r *Result) workload(kit bool) []history.Op {
	if !kit {
		return r.Operations
	}
	clients := r.WorkloadClients()
	return slices.DeleteFunc(slices.Clone(r.Operations), func(op history.Op) bool { return op.ID.Client > clients })
}

// errUnread counts as a rejection.
var errUnread = errors.New("the checker has not read the history")

// falsify shows falsified histories to the checker. One that reads only the rest of the world is taken at its word.
func (r *Result) falsify(record, known *witness.Record, asserted func() bool) {
	world := r.World.Internals()
	defer world.ShowHistory(nil)
	judge := func(h []history.Op) ([]checker.Result, error) {
		read := false
		world.ShowHistory(func() []history.Op {
			read = true
			return h
		})
		results, err := r.checkers.judge()
		if !read {
			return nil, errUnread
		}
		return results, err
	}
	search := witness.Search{History: r.Operations, Results: r.checkers.results, Restarts: world.State().Restarts}
	search.Judge, search.Known, search.Asserted = judge, known, asserted
	search.Run(record)
}
