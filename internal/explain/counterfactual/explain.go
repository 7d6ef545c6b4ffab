package counterfactual

import (
	"cmp"
	"fmt"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/internal/run/injected"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// Options bound an explanation.
type Options struct {
	Budget uint64      // records of all runs together; 0: 5 million, or 16 million with guests (12 with a Maelstrom program), whose faults may take up to 20 million
	Stop   func() bool // asked between runs; nil: never

	// TextOnly leaves out the reruns whose results no text shows. Only the faults of the outline are then
	// tested, and there is no Without, Seeds, Futures, NoReturn or Nearest.
	TextOnly bool

	// NoRates leaves out Seeds, Futures and NoReturn for guests, where their reruns are expensive.
	NoRates bool
}

// Explain says why a finished run has violated a property. Its plan must list its faults, and its records
// must have been kept.
func Explain(s reduce.Subject, failing *run.Result, property string, o Options) (*Explanation, error) {
	o.Budget = cmp.Or(o.Budget, failing.Cost().Explanation)
	e := &explainer{subject: s, result: failing, plan: failing.Plan.Clone(), o: o}
	e.judge = reduce.NewJudge(reduce.Subject{Run: e.run, Sizes: s.Sizes}, failing, property)
	e.plan.Expect = nil
	e.lasting = injected.Lasting(e.plan, failing.Trace)
	seen, fails := e.judge.Seen(failing)
	if !fails {
		return nil, fmt.Errorf("the run does not violate %s", property)
	}
	if e.trace = failing.Trace; len(e.trace.Records()) == 0 {
		return nil, fmt.Errorf("the run was made without keeping its trace records")
	}
	e.seen = seen
	for i := range failing.Findings {
		if f := &failing.Findings[i]; f.Property == property && f.Verdict != checker.Unknown {
			e.finding = f
			break
		}
	}
	return e.explain(), nil
}

// explainer is an explanation in the making.
type explainer struct {
	lasting time.Duration // the MinChaos of a plan without a fault
	subject reduce.Subject
	judge   *reduce.Judge
	result  *run.Result
	finding *run.Finding
	plan    faults.Plan
	trace   *sim.Trace
	teller  *story.Teller
	seen    shrink.Seen
	facts   []fact
	o       Options
	spent   uint64
	runs    int

	thorough bool   // reruns check all properties
	violated string // the first that the latest such rerun has violated
}

func (e *explainer) explain() *Explanation {
	e.teller = story.New(e.trace, e.result.Servers, e.result.Clients)
	names := nodenames.Of(e.trace)
	detail := names.In(e.finding.Detail)
	out := &Explanation{Property: e.finding.Property, Headline: detail, Promise: story.Promise(e.finding.Property), Detail: detail,
		Size: Size{len(e.result.Servers), len(e.result.Clients), len(e.plan.Faults) + len(e.plan.Overrides), e.operations(), e.records()}, Plan: e.plan}
	out.packets = e.result.Evidence().Packets
	e.explainOutline(out)
	if out.Nearest != nil {
		names.Replace(&out.Nearest.Text)
	}
	return out
}

// records counts those up to the failure as shrinking does: of a stall, until it is plain to see.
func (e *explainer) records() uint64 {
	if e.finding.Verdict == checker.Stalled && (!e.result.Cost().Lingers || e.finding.Property == faults.ProgressProperty && !e.over()) {
		if seen, fails := e.fails(e.plan.Clone()); fails {
			return seen.Records
		}
	}
	return e.seen.Records
}

// operations counts those that clients had begun, as shrinking does.
func (e *explainer) operations() int {
	found := shrink.Found{Plan: e.plan, Seen: e.seen}
	return found.Size().Operations
}

// over reports whether the budget is spent. With guests it must have room for a whole rerun.
func (e *explainer) over() bool {
	return e.spent >= e.o.Budget || e.result.Cost().Lingers && e.spent+e.result.Work() > e.o.Budget || e.interrupted()
}

func (e *explainer) interrupted() bool { return e.o.Stop != nil && e.o.Stop() }

// run is the subject as the judge sees it.
func (e *explainer) run(p faults.Plan, o run.Options) (*run.Result, error) {
	if !e.thorough {
		return e.subject.Run(p, o)
	}
	o.Property = ""
	r, err := e.subject.Run(p, o)
	e.violated = ""
	if err == nil && len(r.Findings) > 0 {
		e.violated = r.Findings[0].Property
	}
	return r, err
}

// fails runs a changed plan.
func (e *explainer) fails(p faults.Plan) (shrink.Seen, bool) {
	e.runs++
	seen, fails := e.judge.Fails(p)
	e.spent += seen.Took
	return seen, fails
}
