package cli

import (
	"distsim/checker"
	"distsim/checker/recorded"
	"distsim/internal/check/witness"
	"distsim/internal/doubt"
)

// doubtsAbout lists those about the verdict on a recorded history.
func doubtsAbout(h *recorded.History, level string, c *checked) doubt.List {
	switch {
	case c.verdict == checker.Holds && !hasWitness(h, level, c):
		const remedy = "record a history in which writes succeed, and later reads return what they wrote"
		return doubt.List{doubt.New(doubt.CannotFail, remedy, "%s", witness.CouldNotFail)}
	case c.verdict == checker.Violated && h.Model == recorded.RWRegister && c.shown.Anomaly == "garbage-read":
		const remedy = "if the registers had values before the history began, add a transaction that writes those"
		return doubt.List{doubt.New(doubt.Unwritten, remedy, "a read returned a value that the history does not explain")}
	}
	return nil
}

// judge enters doubts. One that stands turns a pass into an inconclusive verdict.
func (c *checked) judge(all doubt.List, accepted doubt.Accepted) {
	c.Doubts = doubt.Judge(all, accepted, doubt.Always)
	if c.Doubts.Class() != doubt.Inconclusive {
		return
	}
	c.Detail = "no violation, but that proves nothing"
	c.verdict, c.Verdict = checker.Unknown, checker.Unknown.String()
	c.shown = checker.Result{Property: c.shown.Property, Verdict: c.verdict, Detail: c.Detail}
	if c.Complete != nil {
		c.Complete = new(false)
	}
}
