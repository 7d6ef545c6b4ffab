package cli

import (
	"bytes"
	"slices"

	"distsim/checker/levels"
	"distsim/checker/recorded"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/scenarios"
	"distsim/sim/history"
)

const historyFlag = "write the history of client operations to `FILE`, as JSON lines for 'simctl check'"

// saveHistory writes the history of a run; to nil, nothing.
func saveHistory(out *files.Out, s *subject.Subject, run *scenarios.Run) error {
	if out == nil {
		return nil
	}
	if err := s.FetchValues(run.Result); err != nil {
		return err
	}
	var text bytes.Buffer
	if err := recorded.Write(&text, checkedHistory(run)); err != nil {
		return files.Cannot("write", out.Path, err)
	}
	return out.Write(bytes.Replace(text.Bytes(), []byte("}\n"), []byte(historyMark+"\n"), 1))
}

// checkedHistory is the history as the checkers of the run saw it.
func checkedHistory(run *scenarios.Run) []history.Op {
	h := run.Result.Operations
	if run.World != nil {
		h = run.World.History()
	}
	if slices.ContainsFunc(run.Report.Properties, func(p scenarios.PropertyReport) bool { return p.Name == levels.Sequential.String() }) {
		h = levels.Newest(h) // such a store lists all past values of a key, and is checked by the last
	}
	return h
}
