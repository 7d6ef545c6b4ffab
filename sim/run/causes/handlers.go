package causes

import (
	"slices"

	"distsim/checker/story"
	"distsim/faults"
	"distsim/sim/run"
	"distsim/sim/run/account"
	"distsim/sim/run/outline"
	"distsim/sim/run/reduce"
)

// explainOutline completes the explanation of a run without sockets. Its steps are those of its outline.
func (e *explainer) explainOutline(out *Explanation) {
	const share = 4 // of the budget
	counted := reduce.Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
		e.runs += boolean(o.Observer == nil)
		return e.subject.Run(p, o)
	}}
	told := outline.Of(counted, e.result, e.finding.Property, outline.Options{Budget: e.o.Budget/share + 1, Stop: e.o.Stop})
	if told == nil { // the violation has no record
		return
	}
	out.outline, out.finding = told, e.finding
	out.Headline, out.Tested = told.Headline, told.Tested
	out.Account = account.Of(e.subject.Run, e.result, e.finding.Property)
	if out.Account != nil {
		out.Size.Faults = out.Account.Faults
	}
	e.takeSteps(told.Steps)
	if !e.o.TextOnly {
		e.without(func(*fact) bool { return true })
	}
	slices.SortFunc(e.facts, func(a, b fact) int { return byTime(&a, &b) })
	for _, f := range e.facts {
		out.Steps = append(out.Steps, f.Step)
	}
	if !e.o.TextOnly {
		out.Seeds = e.otherSeeds(e.affordable(2 * mostRows))
		out.NoReturn = e.foresee(out.Steps, e.affordable(len(out.Steps)))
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
		f := fact{Step: step, source: inStory}
		e.droppable(&f)
		if s.Fault { // an override, whose message must not be lost instead
			f.drop, f.like = nil, ""
		}
		e.facts = append(e.facts, f)
	}
}
