package causes

import (
	"cmp"
	"slices"
	"strings"

	"distsim/checker/story"
	"distsim/sim"
	"distsim/sim/history"
)

const (
	mostRows   = 9  // the steps, and one for the set-up
	mostTested = 80 // steps of nodes, beside those of the story
)

// How much facts weigh. The heaviest are told, if they reach worthARow.
const (
	ofEnd     = 1000
	ofFault   = 180
	ofNamed   = 150 // an operation or another event of the story that is no node's step
	ofStale   = 140
	ofRestart = 120
	ofStory   = 60
	worthARow = 40
	repeating = 25 // less, for each fault, or step of the same shape, that is told
)

// weight says how much a fact adds to the explanation.
func (e *explainer) weight(f *fact) int {
	r := e.trace.At(f.Record)
	switch {
	case f.source == theEnd:
		return ofEnd
	case f.source == aFault && f.Without == Irrelevant:
		return 0
	case f.source == aFault:
		return ofFault + 10*boolean(f.Without == Needed)
	case f.shape == "":
		return ofNamed
	case f.stale != "":
		return ofStale
	case r.Kind == sim.KindBoot:
		return e.restartWeight(f, r)
	case f.source == inStory:
		return max(e.stepWeight(f, r), worthARow) + ofStory - worthARow
	}
	return e.stepWeight(f, r) - 25*boolean(!f.inPast)
}

// stepWeight favors a step that changes something, above all what seldom changes, is rare, is needed, and that passing reruns lack.
func (e *explainer) stepWeight(f *fact, r *sim.Record) int {
	w := 15*boolean(f.changes) + 5*boolean(e.slice.Contains(f.Record)) + 10*boolean(f.peers <= len(e.result.Servers))
	w += 30*boolean(f.Without == Needed) + 10*boolean(f.Without == Several || f.Without == Later)
	switch f.rarest {
	case 1, 2:
		w += 40 + 40*boolean(!f.ordinary && slices.Contains(e.finding.Nodes, r.Node))
	case 3:
		w += 15
	}
	if f.changes || f.sends {
		w += 10*boolean(f.novelty > 0) + f.novelty/5 + 10*boolean(r.Kind == sim.KindTimer && (f.changes || !f.viewed))
	}
	if f.belated && (f.changes || f.sends || f.Without == Needed) {
		w += 25
	} else {
		w -= 30*boolean(e.implied(r)) + 20*boolean(f.viewed && !f.changes)
	}
	return w
}

// restartWeight is that of a restart: it is told with its crash, if it has lost something.
func (e *explainer) restartWeight(f *fact, boot *sim.Record) int {
	erased := slices.ContainsFunc(e.trace.Erased, func(x sim.Erased) bool {
		crash := e.trace.At(x.Crash)
		return crash.Node == boot.Node && crash.Inc+1 == boot.Inc
	})
	substitutes := len(e.faults) > 0 && !slices.ContainsFunc(e.faults, func(g fact) bool { return g.Without != Irrelevant })
	switch {
	case erased && f.source == inStory && substitutes: // no fault is needed, as each can stand in for another
		return ofRestart
	case e.endsFault(boot, Irrelevant), !f.inPast && f.source != inStory:
		return 0
	case erased:
		return ofRestart
	case f.source == inStory, f.viewed && e.told(f).Note != "":
		return ofStory + 20
	}
	return 0
}

// endsFault reports whether a restart ends a fault whose removal has the given result.
func (e *explainer) endsFault(boot *sim.Record, without Without) bool {
	return slices.ContainsFunc(e.teller.Faults(), func(x story.Fault) bool {
		end := e.trace.At(x.Ended)
		return end != nil && end.At == boot.At && slices.Contains(x.Nodes, boot.Node) &&
			slices.ContainsFunc(slices.Concat(e.faults, e.facts), func(g fact) bool { return g.Record == x.Struck.Fault && g.Without == without })
	})
}

// implied reports whether a record is what a client and a server say to each other about an operation that
// the verdict names: the operation itself is told.
func (e *explainer) implied(r *sim.Record) bool {
	if r.Kind != sim.KindDeliver || !r.Peer.IsClient() && !r.Node.IsClient() {
		return false
	}
	client := max(r.Peer, r.Node).Ordinal() // clients come after servers
	return slices.ContainsFunc(e.finding.Ops, func(op history.Op) bool {
		return op.ID.Client == client && op.Invoked <= r.Seq && (op.Returned == 0 || r.Seq <= op.Returned)
	})
}

// shortlist keeps the steps that are worth a rerun, the heaviest and then the latest first.
func (e *explainer) shortlist() {
	e.weigh()
	steps := 0
	e.facts = slices.DeleteFunc(e.facts, func(f fact) bool {
		steps += boolean(f.source == aStep)
		return f.source == aStep && steps > mostTested
	})
}

// weigh sorts the facts by weight.
func (e *explainer) weigh() {
	for i := range e.facts {
		e.facts[i].weight = e.weight(&e.facts[i])
	}
	slices.SortStableFunc(e.facts, func(a, b fact) int { return cmp.Or(b.weight-a.weight, -byTime(&a, &b)) })
}

// steps chooses what is told, and what is folded as set-up. Both are in the order of time, except that the
// set-up begins with the events of the story.
func (e *explainer) steps() (steps, setup []Step) {
	e.weigh()
	var rest, folded []fact
	for _, f := range e.facts {
		switch {
		case f.weight < worthARow:
		case e.isSetup(&f):
			folded = append(folded, f)
		default:
			rest = append(rest, f)
		}
	}
	slices.SortFunc(folded, func(a, b fact) int { return cmp.Or(int(b.source-a.source), byTime(&a, &b)) })
	rows := mostRows - min(len(folded), 1)
	chosen := e.withSupporting(heaviest(rest, rows), rows)
	slices.SortFunc(chosen, func(a, b fact) int { return byTime(&a, &b) })
	for i := range chosen {
		steps = append(steps, e.told(&chosen[i]))
	}
	for i := range folded {
		setup = append(setup, e.told(&folded[i]))
	}
	return steps, setup
}

// untoldFaults counts those that may matter and are not among the steps.
func (e *explainer) untoldFaults(steps []Step) (n int) {
	for _, f := range e.facts {
		n += boolean(f.source == aFault && f.Without != Irrelevant && !slices.ContainsFunc(steps, func(s Step) bool { return s.Record == f.Record }))
	}
	return n
}

// isSetup reports whether a fact is a step that passing runs have too, and that is no evidence of the violation.
func (e *explainer) isSetup(f *fact) bool {
	r := e.trace.At(f.Record)
	if !f.ordinary || f.belated || f.stale != "" || f.source == theEnd || r.Kind == sim.KindBoot || e.lastChange(r) {
		return false
	}
	return f.source != inStory || !slices.ContainsFunc(e.finding.Fields, func(p sim.Place) bool {
		return p.Node == r.Node && slices.ContainsFunc(r.Fields, func(x sim.Field) bool { return strings.HasSuffix("."+x.Name, "."+p.Field) })
	})
}

// lastChange reports whether a step is the last to change the view of a node that the violation names,
// before the violation.
func (e *explainer) lastChange(r *sim.Record) bool {
	return len(r.Fields) > 0 && slices.Contains(e.finding.Nodes, r.Node) && !slices.ContainsFunc(e.trace.Records()[r.Seq:max(r.Seq, e.end)], func(x sim.Record) bool {
		return x.Node == r.Node && len(x.Fields) > 0 && x.Seq != e.end
	})
}

// heaviest picks at most n facts, which are sorted by weight. A step makes those of its shape lighter, and
// stands for the same step on other nodes.
func heaviest(facts []fact, n int) (chosen []fact) {
	for len(chosen) < n && len(facts) > 0 && facts[0].weight >= worthARow {
		f := facts[0]
		facts = slices.DeleteFunc(facts[1:], func(g fact) bool {
			if g.source != aStep || g.shape != f.shape || g.Without != f.Without || g.belated != f.belated {
				return false
			}
			if g.exact == f.exact && g.Node != f.Node && !slices.Contains(f.also, g.Node) {
				f.also = append(f.also, g.Node)
			}
			return g.exact == f.exact || g.like == f.like && f.Without == Several
		})
		chosen = append(chosen, f)
		for i := range facts {
			if g := &facts[i]; g.source == aStep && g.shape == f.shape || g.source == aFault && f.source == aFault {
				g.weight -= repeating
			}
		}
		slices.SortStableFunc(facts, func(a, b fact) int { return b.weight - a.weight })
	}
	return chosen
}

// told is a fact in words.
func (e *explainer) told(f *fact) Step {
	s := f.Step
	words := e.teller.Elaborate(story.Step{AtNS: s.AtNS, Record: s.Record, Text: s.Text, Note: s.Note, Impossible: s.Impossible}, e.finding.Violation)
	s.Text, s.Note = words.Text, words.Note
	if f.stale != "" {
		s.Note = strings.TrimPrefix(s.Note+"; "+f.stale, "; ")
	}
	if len(f.also) > 0 {
		s.Note = strings.TrimPrefix(s.Note+"; likewise "+strings.Join(slices.Sorted(slices.Values(f.also)), ", "), "; ")
	}
	return s
}

// byTime orders facts as the trace does, but the violation comes last.
func byTime(a, b *fact) int {
	return cmp.Or(boolean(a.Impossible)-boolean(b.Impossible), cmp.Compare(a.Record, b.Record))
}
