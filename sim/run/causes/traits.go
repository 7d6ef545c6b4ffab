package causes

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"distsim/sim"
	"distsim/sim/run"
)

// traits are what sets one step of a node apart from others.
type traits struct {
	outline
	belated  bool // its message is late or a duplicate
	inPast   bool // the failure comes after it by a chain of steps and messages
	ordinary bool // every passing rerun has the same step, on some node
	novelty  int  // how many of the passing reruns have no step of its shape, in percent
	viewed   bool // its node has a view, which would show a change
	rarest   int  // how many steps of the failing run change the one of its fields that changes least; 0: it has none
	peers    int  // steps of its shape in the failing run, itself included

	stale string // its note, if it is the step that staleStep finds
}

// outline describes a step without naming its node, so that runs can be compared.
type outline struct {
	shape   string // the types that it received and sent, and the fields and files that it changed
	exact   string // the message and the new values
	changes bool   // a view field or a file
	sends   bool
}

var nodeNames = regexp.MustCompile(`\b([nc])\d+\b`)

// outlines describes the steps among the first records of a trace, by record.
func outlines(t *sim.Trace, until uint64) map[uint64]outline {
	records := t.Records()
	records = records[:min(until, uint64(len(records)))]
	out, effects := map[uint64]outline{}, map[uint64][]string{}
	for i := len(records) - 1; i >= 0; i-- { // effects come after their steps
		r := &records[i]
		name := r.Kind.String() + " " + t.NameOf(&r.Core)
		if r.Kind == sim.KindWrite || r.Kind == sim.KindSend && r.Peer != r.Node {
			effects[r.Cause] = append(effects[r.Cause], name)
		}
		if isStep(r) {
			out[r.Seq] = outlineOf(r, name, effects[r.Seq])
		}
	}
	return out
}

func outlineOf(r *sim.Record, name string, effects []string) outline {
	has := func(kind sim.Kind) bool {
		return slices.ContainsFunc(effects, func(e string) bool { return strings.HasPrefix(e, kind.String()) })
	}
	o := outline{shape: name, exact: name + " " + r.Text, changes: len(r.Fields) > 0 || has(sim.KindWrite), sends: has(sim.KindSend)}
	for _, f := range r.Fields {
		o.shape += " " + f.Name
		o.exact += " " + f.Name + "=" + f.Value()
	}
	if len(r.Fields) == 0 {
		slices.Sort(effects)
		o.shape += fmt.Sprint(slices.Compact(effects))
		o.exact += o.shape
	}
	o.exact = nodeNames.ReplaceAllString(o.exact, "$1")
	return o
}

// describe fills in the traits that the failing run alone decides.
func (e *explainer) describe() {
	all, past := outlines(e.trace, e.trace.Len), e.past()
	peers, viewed := map[string]int{}, map[sim.NodeID]bool{}
	changes := map[string]int{}
	for _, r := range e.trace.Records()[:min(e.seen.Records, e.trace.Len)] {
		viewed[r.Node] = viewed[r.Node] || len(r.Fields) > 0
		for _, f := range r.Fields {
			changes[f.Name] += boolean(r.Kind != sim.KindBoot)
		}
	}
	for i := range e.facts {
		f := &e.facts[i]
		f.outline, f.belated, f.inPast = all[f.Record], e.teller.Belated(f.Record), past[f.Record]
		f.viewed = viewed[e.trace.At(f.Record).Node]
		peers[f.shape]++
	}
	stale, note := staleStep(e.trace, func(seq uint64) bool { return past[seq] && all[seq].changes })
	for i := range e.facts {
		f := &e.facts[i]
		if f.Record == stale {
			f.stale = note
		}
		f.peers = peers[f.shape]
		for _, field := range e.trace.At(f.Record).Fields {
			f.rarest = min(cmp.Or(f.rarest, changes[field.Name]), changes[field.Name])
		}
	}
}

// past is the set of records that happened before the failure, in Lamport's sense.
func (e *explainer) past() map[uint64]bool {
	until := min(e.seen.Records, e.trace.Len)
	latest := map[sim.NodeID]uint64{e.trace.At(until).Node: until} // of each node's records in the set
	for _, id := range e.finding.Nodes {
		latest[id] = until
	}
	for _, op := range e.finding.Ops {
		id := sim.Client(op.ID.Client)
		latest[id] = max(latest[id], op.Invoked, op.Returned)
	}
	everything := len(e.finding.Nodes)+len(e.finding.Ops) == 0
	past := map[uint64]bool{}
	for seq := until; seq > 0; seq-- {
		r := e.trace.At(seq)
		if past[seq] = everything || seq <= latest[r.Node]; past[seq] && r.Kind == sim.KindDeliver {
			latest[r.Peer] = max(latest[r.Peer], r.Cause)
		}
	}
	return past
}

// Steps are compared with at most mostPassing reruns: those without a needed fault or operation, and other
// seeds if those are fewer than fewPassing.
const (
	mostPassing = 8
	fewPassing  = 3
)

// compare repeats some passing reruns with their records, and fills in the traits that they decide.
func (e *explainer) compare() {
	var runs []census
	for _, p := range e.passing[:min(len(e.passing), mostPassing)] {
		if e.over() {
			break
		}
		e.runs++
		if r, err := e.subject.Run(p, run.Options{Records: true, MaxRecords: 2*e.seen.Records + 500}); err == nil {
			e.spent += r.Trace.Len + r.CheckerWork
			runs = append(runs, censusOf(r.Trace))
		}
	}
	if len(runs) == 0 {
		return
	}
	slices.SortStableFunc(e.facts, func(a, b fact) int { return byTime(&a, &b) })
	seen := map[string]int{}
	for i := range e.facts {
		f := &e.facts[i]
		if f.shape == "" {
			continue
		}
		seen[f.exact]++
		f.ordinary = !slices.ContainsFunc(runs, func(c census) bool { return c.exact[f.exact] < seen[f.exact] })
		lacking := 0
		for _, c := range runs {
			lacking += boolean(!c.shapes[f.shape])
		}
		f.novelty = 100 * lacking / len(runs)
	}
}

// census is the steps that a run has.
type census struct {
	shapes map[string]bool
	exact  map[string]int
}

func censusOf(t *sim.Trace) census {
	c := census{map[string]bool{}, map[string]int{}}
	for _, o := range outlines(t, t.Len) { // in any order
		c.shapes[o.shape] = true
		c.exact[o.exact]++
	}
	return c
}
