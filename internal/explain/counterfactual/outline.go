package counterfactual

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/explain/account"
	"distsim/internal/explain/outline"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/internal/shrink/reruns"
)

// explainOutline completes an explanation. Its steps are those of its outline.
func (e *explainer) explainOutline(out *Explanation) {
	const share = 4 // of the budget
	budget := e.o.Budget/share + 1
	if out.packets {
		budget = max(e.o.Budget, reruns.ForFaults)
	}
	counted := reduce.Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
		e.runs += boolean(o.Observer == nil)
		r, err := e.subject.Run(p, o)
		if err == nil && out.packets {
			e.spent += r.Work()
		}
		return r, err
	}}
	told := outline.Of(counted, e.result, e.finding.Property, outline.Options{Budget: budget, Stop: e.o.Stop})
	if told == nil { // the violation has no record
		return
	}
	out.outline, out.finding = told, e.finding
	out.Headline, out.Tested, out.MoreFaults = told.Headline, told.Tested, told.MoreFaults
	out.Cycle, out.Meaning, out.Waits = told.Cycle, told.Meaning, told.Waits
	out.Account = account.Of(e.subject.Run, e.result, e.finding.Property)
	if out.Account != nil {
		out.Size.Faults = out.Account.Faults
	}
	if out.packets {
		injected := len(e.injected())
		out.Size.Faults, out.IdleFaults = injected+len(e.plan.Overrides), len(e.plan.Faults)-injected
		out.appendix = guesttrace.Appendix(e.trace, e.finding.Seq)
	}
	e.takeSteps(told.Steps)
	if !e.o.TextOnly {
		e.without(func(f *fact) bool { return f.planned || !out.packets }) // TCP resends what a rerun drops
	}
	slices.SortFunc(e.facts, func(a, b fact) int { return byTime(&a, &b) })
	for _, f := range e.facts {
		f.Fault = f.Fault || out.packets && f.like == "fault"
		out.Steps = append(out.Steps, f.Step)
	}
	if !e.o.TextOnly && !(out.packets && e.o.NoRates) {
		const seedsShare = 18 // of the remaining budget
		out.Seeds = e.otherSeeds(e.affordable(seedsShare))
		out.NoReturn = e.foresee(out.Steps, e.affordable(len(out.Steps)))
	}
	if !e.o.TextOnly {
		out.Nearest = e.nearest()
	}
	out.Runs = e.runs
}

// takeSteps makes the facts those of an outline. Its faults stay first, in their order.
func (e *explainer) takeSteps(steps []story.Step) {
	e.collectFaults()
	e.facts = slices.DeleteFunc(e.facts, func(f fact) bool {
		return !slices.ContainsFunc(steps, func(s story.Step) bool { return s.Record == f.Record && !s.Impossible })
	})
	for _, s := range steps {
		step := Step{AtNS: s.AtNS, Record: s.Record, Text: s.Text, Note: s.Note, Clocks: s.Clocks, Impossible: s.Impossible, Fault: s.Fault}
		if i := slices.IndexFunc(e.facts, func(f fact) bool { return f.Record == s.Record }); i >= 0 && !s.Impossible {
			e.facts[i].Step = step
			continue
		}
		f := fact{Step: step}
		e.droppable(&f)
		if s.Fault { // an override, whose message must not be lost instead
			f.drop, f.like = nil, ""
		}
		e.facts = append(e.facts, f)
	}
}

// byTime orders facts as the trace does, but the violation comes last.
func byTime(a, b *fact) int {
	return cmp.Or(boolean(a.Impossible)-boolean(b.Impossible), cmp.Compare(a.Record, b.Record))
}
