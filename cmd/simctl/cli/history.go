package cli

import (
	"bytes"
	"errors"
	"slices"

	"distsim/checker/levels"
	"distsim/checker/recorded"
	"distsim/scenarios"
	"distsim/sim/history"
)

const historyFlag = "write the history of client operations to `FILE`, as JSON lines for 'simctl check'"

// saveHistory writes the history of a run; to nil, nothing.
func saveHistory(out *outFile, run *scenarios.Run) error {
	if out == nil {
		return nil
	}
	if run.World == nil {
		return errors.New("simctl cannot export the history of a go test; check it in the test")
	}
	var text bytes.Buffer
	err := recorded.Write(&text, checkedHistory(run))
	if err == nil {
		err = out.write(text.Bytes())
	}
	if err != nil {
		return cannot("write", out.path, err)
	}
	return nil
}

// checkedHistory is the history as the checkers of the run saw it.
func checkedHistory(run *scenarios.Run) []history.Op {
	h := run.World.History()
	if slices.ContainsFunc(run.Report.Properties, func(p scenarios.PropertyReport) bool { return p.Name == levels.Sequential.String() }) {
		h = levels.Newest(h) // such a store lists all past values of a key, and is checked by the last
	}
	return h
}
