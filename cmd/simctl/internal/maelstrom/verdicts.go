package maelstrom

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/hunt"
	"distsim/internal/text/english"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history"
)

// extra begins the names of the properties that Maelstrom does not check.
const extra = hunt.ExtraPrefix

// IsExtra reports whether a property is one that Maelstrom does not check.
func IsExtra(property string) bool { return strings.HasPrefix(property, extra) }

// SpeaksForItself reports whether the violation of a property needs no shrinking: its sentence and the
// node's log say what is wrong.
func SpeaksForItself(property string) bool {
	return slices.Contains([]string{protocolProperty, stormProperty, succeedsProperty, "exit", hangProperty, "panic", "deadlock"}, property)
}

func (c *cluster) judge() ([]checker.Result, error) {
	if len(c.world.Violations()) > 0 { // the run was stopped, so its last operations say nothing
		return nil, nil
	}
	if c.loops.cut != "" {
		return []checker.Result{{Property: stormProperty, Verdict: checker.Unknown, Detail: c.loops.cut}}, nil
	}
	h := c.world.History()
	results, err := c.workload.judge(h)
	succeeds, extras := c.eachSucceeds(h)
	before, after := []checker.Result{succeeds}, slices.Concat(c.available(h), []checker.Result{c.wellFormed(h)}, extras)
	results = slices.Concat(witnessed(before), results, witnessed(after))
	results = c.loops.qualify(results)
	for i := range results {
		name := results[i].Property
		results[i].Evidence.Incidental = IsExtra(name) || SpeaksForItself(name) || name == "availability"
	}
	slices.SortStableFunc(results, func(a, b checker.Result) int { return rank(a) - rank(b) })
	return results, err
}

// witnessed marks the verdicts on properties that any single response can violate.
func witnessed(results []checker.Result) []checker.Result {
	for i := range results {
		results[i].Witnessed = true
	}
	return results
}

func rank(r checker.Result) int {
	if IsExtra(r.Property) {
		return 1
	}
	return 0
}

func (c *cluster) available(h []history.Op) []checker.Result {
	if c.Text("availability") == "" {
		return nil
	}
	n := history.Count(h)
	if float64(n.OK) >= c.availability*float64(n.Ops) {
		return []checker.Result{holds("availability")}
	}
	first := &h[slices.IndexFunc(h, func(op history.Op) bool { return op.Outcome != history.OK })]
	return []checker.Result{violated("availability", fmt.Sprintf("%s at %s got %s; %s of %s operations succeeded, and the availability must be %s",
		call(first), requestOf(first).Node, why(first), english.Thousands(n.OK), english.Thousands(n.Ops), c.Text("availability")), first)}
}

func (c *cluster) wellFormed(h []history.Op) checker.Result {
	const property = extra + "well-formed-responses"
	if c.malformed == nil {
		return holds(property)
	}
	op := &h[slices.IndexFunc(h, func(op history.Op) bool { return op.ID == c.malformed.op })]
	return violated(property, fmt.Sprintf("%s got %v", call(op), c.malformed), op)
}

// finalsAnswered requires each node to answer its final request.
func finalsAnswered(h []history.Op) checker.Result {
	const property = extra + "final-reads-answered"
	for i := range h {
		if op := &h[i]; requestOf(op).Final && op.Outcome != history.OK {
			return violated(property, fmt.Sprintf("%s at %s got %s, %v after the last fault", call(op), requestOf(op).Node, why(op), recovery), op)
		}
	}
	return checker.Result{Property: property, Verdict: checker.Holds, Witnessed: true}
}

// measure takes Maelstrom's figures.
func (c *cluster) measure(b *scenarios.Build) {
	b.Ratio("msgs-per-op", func() (messages, operations int64) {
		h := c.world.PeekHistory()
		for i := range h {
			if !followsUp(requestOf(&h[i])) {
				operations++
			}
		}
		return c.betweenNodes, operations
	})
	b.Ratio("ok-fraction", func() (int64, int64) {
		n := history.Count(c.world.PeekHistory())
		return int64(n.OK), int64(n.Ops)
	})
	b.SamplesOf("latency", func(add func(time.Duration)) {
		for _, op := range c.world.PeekHistory() {
			if op.Outcome == history.OK {
				add(op.ReturnedAt - op.InvokedAt)
			}
		}
	})
	if _, ok := c.workload.(*set); ok {
		b.SamplesOf("stable-latency", func(add func(time.Duration)) { stableLatencies(c.world.PeekHistory(), add) })
	}
}

// translated runs a checker on a history whose requests are translated to its inputs. A nil input leaves one out.
func translated(h []history.Op, input func(request) any, check func([]history.Op) ([]checker.Result, error)) ([]checker.Result, error) {
	inputs := make([]history.Op, 0, len(h))
	for _, op := range h {
		if op.Asked, op.Input = op.Call(), input(op.Input.(request)); op.Input != nil {
			inputs = append(inputs, op)
		}
	}
	return check(inputs)
}

// errorsAsUnknown is a history as a client records it that does not interpret error codes.
func errorsAsUnknown(h []history.Op) []history.Op {
	h = slices.Clone(h)
	for i := range h {
		if h[i].Outcome == history.Failed {
			h[i].Outcome, h[i].Returned = history.Unknown, 0
		}
	}
	return h
}

// finals are the final requests that succeeded.
func finals(h []history.Op) (all []*history.Op) {
	for i := range h {
		if requestOf(&h[i]).Final && h[i].Outcome == history.OK {
			all = append(all, &h[i])
		}
	}
	return all
}

// finished reports whether a history has a final request. Without one, as in a shrunk plan, any read may be stale.
func finished(h []history.Op) bool {
	return slices.ContainsFunc(h, func(op history.Op) bool { return requestOf(&op).Final })
}

// Target is the node that an operation was sent to.
func Target(op history.Op) sim.NodeID { return requestOf(&op).target() }

func requestOf(op *history.Op) request { return op.Input.(request) }

func call(op *history.Op) string { return op.ID.String() + " " + brief(op.Call()) }

func why(op *history.Op) string { return cmp.Or(op.Note, "no response before the run ended") }

func holds(property string) checker.Result {
	return checker.Result{Property: property, Verdict: checker.Holds}
}

func violated(property, detail string, named ...*history.Op) checker.Result {
	r := checker.Result{Property: property, Verdict: checker.Violated, Detail: detail}
	for _, op := range named {
		r.Ops = append(r.Ops, *op)
	}
	return r
}
