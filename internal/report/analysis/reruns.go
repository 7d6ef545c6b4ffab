package analysis

import (
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// searched is the subject as shrinking runs it. For a system with sizes, such as a scenario, the other
// seeds that the search tries draw their faults as a hunt does.
func searched(s reduce.Subject) reduce.Subject {
	if s.Sizes == nil {
		return s
	}
	return reduce.Subject{Sizes: s.Sizes, Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		o.Thorough = true
		return s.Run(plan, o)
	}}
}

// untilViolated is the subject for the reruns of a failure in the fault phase, if runs linger. One that has the violation
// again needs no liveness check and no audit, which a broken service would make it wait for.
func untilViolated(s reduce.Subject, small *run.Result, property string) reduce.Subject {
	early := func(f run.Finding) bool {
		return f.Property == property && f.Verdict == checker.Violated && len(small.Phases) > 0 && f.At <= small.Phases[0].To
	}
	if !small.Cost().Lingers || !slices.ContainsFunc(small.Findings, early) {
		return s
	}
	whole := s.Run
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		if o.Observer == nil { // an observed run must have the failing one's hash
			o.Shortcuts.Until = property
		}
		return whole(plan, o)
	}
	return s
}

// explained is the subject for the reruns of an explanation. Only costly ones are worth a shortcut.
func explained(s reduce.Subject, small *run.Result, property string) reduce.Subject {
	s = untilViolated(s, small, property)
	if small.Cost().Costly {
		return s.BriefFor(small)
	}
	return s
}

// judgedAsInACheck is the subject for the baseline of certify.Check. A brief run would count work that is only late as a failure.
func judgedAsInACheck(s reduce.Subject, small *run.Result) reduce.Subject {
	if slices.ContainsFunc(small.Findings, func(f run.Finding) bool { return f.Verdict == checker.Stalled }) {
		return s
	}
	return s.BriefFor(small)
}
