package causes

import (
	"cmp"
	"slices"
	"strings"

	"distsim/checker/story"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
)

// fact is something that happened, and how a plan does without it.
type fact struct {
	Step
	weight int                  // of many facts those of the greatest weight are told
	drop   func(p *faults.Plan) // nil: it cannot be taken away
	like   string               // what facts of one sort have in common
}

// How much facts weigh.
const (
	theEnd    = 100
	aFault    = 80
	inStory   = 60
	needed    = 30
	delaying  = 10
	changing  = 5
	supported = 5 // by the why-slice
)

// mostSteps is how many are told; those that only matter together with others fill up a short list.
const (
	mostSteps = 10
	fewSteps  = 5
)

// collect gathers what may be told: faults, the steps of the story, and messages that changed something
// or that the end rests on.
func (e *explainer) collect(told *story.Story) {
	e.collectFaults()
	for _, s := range told.Steps {
		if e.known(s.Record) {
			continue
		}
		f := fact{Step: Step{AtNS: s.AtNS, Record: s.Record, Text: s.Text, Note: s.Note, Impossible: s.Impossible}, weight: inStory}
		if s.Impossible {
			f.weight = theEnd
		}
		e.droppable(&f)
		e.facts = append(e.facts, f)
	}
	for i := range e.trace.Records() {
		r := &e.trace.Records()[i]
		if r.Seq > e.seen.Records {
			break
		}
		if r.Kind != sim.KindDeliver || r.Peer == r.Node || r.Copy != 0 || e.known(r.Seq) || len(r.Fields) == 0 && !e.slice.Contains(r.Seq) {
			continue
		}
		f := fact{Step: Step{AtNS: int64(r.At), Record: r.Seq}}
		if len(r.Fields) > 0 {
			f.weight += changing
		}
		if e.slice.Contains(r.Seq) {
			f.weight += supported
		}
		e.droppable(&f)
		e.facts = append(e.facts, f)
	}
}

func (e *explainer) known(record uint64) bool {
	return slices.ContainsFunc(e.facts, func(f fact) bool { return f.Record == record })
}

// injection is a fault of the trace, and its place in the plan.
type injection struct {
	story.Fault
	entry int
}

// injected are the faults of the plan that were injected before the end.
func (e *explainer) injected() (out []injection) {
	taken := make([]bool, len(e.plan.Faults))
	for _, struck := range e.teller.Faults() {
		r, best := e.trace.At(struck.Struck.Fault), -1
		for i, x := range e.plan.Faults {
			if !taken[i] && strings.HasPrefix(r.Text, x.Fault.String()) && (best < 0 || fit(x, r) > fit(e.plan.Faults[best], r)) {
				best = i
			}
		}
		if best >= 0 && r.Seq <= e.seen.Records {
			taken[best] = true
			out = append(out, injection{struck, best})
		}
	}
	return out
}

// fit ranks entries with the same fault by how well their duration and start match its record.
func fit(x faults.Entry, r *sim.Record) int {
	return 4*boolean(x.At <= r.At) + 2*boolean(strings.HasSuffix(r.Text, " for "+x.For.String())) + boolean(x.At == r.At)
}

// collectFaults makes a fact of each injected fault.
func (e *explainer) collectFaults() {
	for _, f := range e.injected() {
		r := e.trace.At(f.Struck.Fault)
		text, note := e.teller.Event(r.Seq, e.finding.Subject)
		e.facts = append(e.facts, fact{Step: Step{AtNS: int64(r.At), Record: r.Seq, Text: text, Note: note}, weight: aFault, drop: func(p *faults.Plan) {
			p.Faults = slices.Delete(p.Faults, f.entry, f.entry+1)
		}})
	}
}

// droppable finds out how a plan does without a step: its message is lost, or its operation is not asked.
func (e *explainer) droppable(f *fact) {
	r := e.trace.At(f.Record)
	if r == nil {
		return
	}
	if r.Node != 0 {
		f.Node = r.Node.String()
	}
	switch {
	case f.Impossible && r.Kind != sim.KindReturn:
	case (r.Kind == sim.KindDeliver || r.Kind == sim.KindSend && !r.Fate.Gone()) && r.Peer != r.Node:
		id := e.trace.Identity(r)
		id.Purpose = sim.ForLoss
		f.like = id.Name + id.Node.String()
		f.drop = func(p *faults.Plan) {
			p.Overrides = slices.DeleteFunc(p.Overrides, func(o faults.Override) bool { return o.ID == id })
			p.Overrides = append(p.Overrides, faults.Override{ID: id, Kind: sim.Chance, Value: 1})
		}
	case r.Kind == sim.KindReturn || r.Kind == sim.KindInvoke:
		client, n := r.Node.Ordinal(), int(r.K)
		if e.plan.Workload == nil {
			return
		}
		f.drop = func(p *faults.Plan) {
			p.Workload.Calls = slices.DeleteFunc(p.Workload.Calls, func(c faults.Call) bool { return c.ID.Client == client && c.ID.N == n })
		}
	}
}

// steps are the facts of the greatest weight, by time. Of several alike the first is told.
func (e *explainer) steps() []Step {
	for i := range e.facts {
		f := &e.facts[i]
		switch f.Without {
		case Needed:
			f.weight += needed
		case Later, Several:
			f.weight += delaying
		}
		if f.Text == "" {
			f.Text, f.Note = e.teller.Event(f.Record, e.finding.Subject)
		}
	}
	told := slices.Clone(e.facts)
	seen := map[string]bool{}
	told = slices.DeleteFunc(told, func(f fact) bool {
		if f.Text == "" || e.implied(&f) {
			return true
		}
		again := f.Without == Several && seen[f.like]
		seen[f.like] = seen[f.like] || f.Without == Several
		return again || f.weight < inStory && f.Without != Needed && f.Without != Several
	})
	slices.SortStableFunc(told, func(a, b fact) int { return b.weight - a.weight })
	told = told[:min(len(told), mostSteps)]
	for len(told) > fewSteps && told[len(told)-1].Without == Several {
		told = told[:len(told)-1]
	}
	slices.SortStableFunc(told, func(a, b fact) int {
		if a.Impossible != b.Impossible {
			return boolean(a.Impossible) - boolean(b.Impossible)
		}
		return cmp.Compare(a.Record, b.Record)
	})
	out := make([]Step, len(told))
	for i, f := range told {
		out[i] = f.Step
	}
	return out
}

// implied reports whether a fact is what a client and a server say to each other about an operation that
// the verdict names: the operation itself is told.
func (e *explainer) implied(f *fact) bool {
	r := e.trace.At(f.Record)
	if r.Kind != sim.KindDeliver || f.weight >= inStory || !r.Peer.IsClient() && !r.Node.IsClient() {
		return false
	}
	client := max(r.Peer, r.Node).Ordinal() // clients come after servers
	return slices.ContainsFunc(e.finding.Ops, func(op history.Op) bool {
		return op.ID.Client == client && op.Invoked <= r.Seq && (op.Returned == 0 || r.Seq <= op.Returned)
	})
}

func boolean(b bool) int {
	if b {
		return 1
	}
	return 0
}
