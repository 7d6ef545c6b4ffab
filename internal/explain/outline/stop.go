package outline

import (
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// A stop is what the liveness check has done to some servers before the violation. No plan lists it.
type stop struct {
	words          string // "": it has stopped none
	tested, needed bool
}

func (b *builder) stopped() stop {
	l := b.result.Liveness
	before := func(p run.Phase) bool { return p.Name == "core" && p.From < b.trace.At(b.last).At }
	if l == nil || len(l.Stopped) == 0 || !slices.ContainsFunc(b.result.Phases, before) && b.finding.Property != faults.ProgressProperty {
		return stop{}
	}
	return stop{words: "the liveness check stops " + b.names.In(phrase.JoinNodes(l.Stopped, " and "))}
}

// test runs a failing plan with a liveness check that leaves all servers healthy.
func (s *stop) test(b *builder, plan faults.Plan, o Options) {
	if s.words == "" || b.subject.Run == nil || b.result.Cost().Costly || b.finding.Property == run.HangProperty || o.Stop != nil && o.Stop() {
		return
	}
	healthy := reduce.Subject{Run: func(plan faults.Plan, opt run.Options) (*run.Result, error) {
		opt.Shortcuts.AllHealthy = true
		return b.subject.Run(plan, opt)
	}}
	seen, fails := reduce.NewJudgeOf(healthy, b.finding.Property).Fails(plan)
	s.tested, s.needed = fails || !seen.Open, !fails && !seen.Open
}

// sentence follows one that says that no fault of the plan is needed.
func (s stop) sentence() string {
	switch {
	case s.words == "":
		return ""
	case !s.tested:
		return " But " + s.words + "."
	case s.needed:
		return " But " + s.words + ", and with all servers healthy this does not happen."
	}
	return " Although " + s.words + ", the property is also violated if all servers stay healthy."
}

// isStopped reports whether the liveness check stops a server.
func (b *builder) isStopped(id sim.NodeID) bool {
	return b.result.Liveness != nil && slices.Contains(b.result.Liveness.Stopped, id)
}

// origin says that the fault of a row is one of the liveness check, which no plan lists; "" for any other row.
func (b *builder) origin(s story.Step) string {
	f := b.faults.At(s.Record)
	stops := f != nil && !b.needs.planned[f.Fault] && slices.ContainsFunc(f.Nodes, b.isStopped)
	begun := func(p run.Phase) bool { return p.Name == "core" && p.From <= sim.Time(s.AtNS) }
	if strings.Contains(s.Text+s.Note, "liveness check") || !slices.ContainsFunc(b.result.Phases, begun) || !stops {
		return ""
	}
	return "by the liveness check"
}
