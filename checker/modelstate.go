package checker

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/check/falsified"
	"distsim/internal/lazyregexp"
	"distsim/sim/history"
)

// A model says only that it rejects an answer. So a violation also shows the model's state after the other operations,
// and asks the model whether a common mistake would explain the answer: an old state, or an effect that is repeated.

// A transition is an operation in a legal order, with the states around it.
type transition struct {
	op            history.Op
	before, after any
}

// addState completes a violation. Its fact tells the causes of failures apart.
func (p *modelPart) addState(r *Result) {
	if falsified.Is(p.model.h) { // no report shows it
		return
	}
	m, culprit := p.model, r.Ops[0]
	call := culprit.Input.(modelCall)
	r.Evidence.Fact = r.Anomaly + " to " + call.verb()
	r.Evidence.Answers = m.answersUntil(culprit.Returned)
	order, state, found := p.orderBefore(culprit)
	if !found || m.allows(state, call) {
		return
	}
	mention := func(o history.Op) string {
		if slices.ContainsFunc(r.Ops, func(listed history.Op) bool { return listed.ID == o.ID }) {
			return o.ID.String()
		}
		r.Ops = append(slices.Clip(r.Ops), o)
		return o.String()
	}
	changes := slices.DeleteFunc(slices.Clone(order), func(t transition) bool { return m.equal(t.before, t.after) })
	if len(changes) == 0 {
		r.Detail += "; the model can still have its first state, " + m.stateText(state)
	} else {
		r.Detail += fmt.Sprintf("; after %s, the model can have the state %s", mention(changes[len(changes)-1].op), m.stateText(state))
	}
	outdating, isStale := m.outdatedBy(changes, call)
	suspects := []history.Op{culprit}
	if !isStale { // a stale read also looks like an earlier write that was repeated
		const recent = 8
		for _, t := range slices.Backward(order[max(len(order)-recent, 0):]) {
			suspects = append(suspects, t.op)
		}
	}
	if i := slices.IndexFunc(suspects, func(o history.Op) bool { return m.explainsByRepeating(o.Input.(modelCall), state, call) }); i >= 0 {
		r.Detail += "; the result would be right after one more effect of " + mention(suspects[i])
		r.Evidence.Fact = "answer as if an operation took effect twice"
	} else if isStale {
		r.Detail += "; the result would be right before " + mention(outdating)
		r.Evidence.Fact = "stale answer to " + call.verb()
	}
}

// orderBefore is a legal order of the operations that have returned before the culprit, with the state after it. If one of
// them has seen the culprit's effect, the order ends before that effect.
func (p *modelPart) orderBefore(culprit history.Op) (order []transition, state any, found bool) {
	s, _ := withDefaults(erase(p.spec())) // it has all that is required
	view := (&inquiry{spec: s, ops: p.ops}).view(culprit.Returned-1, nil)
	search := s.newDescent(view, allowance{steps: int64(attemptBudget), perOp: stepsPerOp})
	f := search.decide()
	p.model.work += f.work
	if f.verdict != Holds {
		return nil, nil, false
	}
	whole := make(map[history.ID]history.Op, len(p.ops)) // the view lacks the later answers
	for _, o := range p.ops {
		whole[o.ID] = o
	}
	state = p.model.initial()
	for _, i := range search.order() {
		if view[i].ID == culprit.ID {
			break
		}
		next, _ := p.step(state, view[i].Input.(modelCall), modelOutput{}, view[i].Outcome == history.OK)
		order, state = append(order, transition{whole[view[i].ID], state, next}), next
	}
	return order, state, true
}

func (m *userModel) allows(state any, c modelCall) bool {
	_, ok := m.step(state, c)
	return ok
}

// outdatedBy returns the latest change before which the model accepts a call.
func (m *userModel) outdatedBy(changes []transition, c modelCall) (_ history.Op, found bool) {
	for _, t := range slices.Backward(changes) {
		if m.allows(t.before, c) {
			return t.op, true
		}
	}
	return history.Op{}, false
}

// explainsByRepeating reports whether the model accepts a rejected call after a further effect of some call.
// The history has no such steps, so they are probes.
func (m *userModel) explainsByRepeating(c modelCall, state any, rejected modelCall) bool {
	var outputs []any
	if c.notes != rejected.notes { // the state has rejected that output
		outputs = append(outputs, c.out)
	}
	if m.declared {
		outputs = append(outputs, m.unknown)
	}
	return slices.ContainsFunc(outputs, func(out any) bool {
		next, ok := m.probe(state, c.in, out)
		return ok && m.accepts(next, rejected.in, rejected.out)
	})
}

var (
	firstWord = lazyregexp.New(`^[\pL_]+`)
	address   = lazyregexp.New(`0x[\da-f]{9,}`) // it differs between runs
)

// verb is the first word of a call, which names its kind.
func (c modelCall) verb() string { return cmp.Or(firstWord.FindString(c.String()), "an operation") }

// stateText describes a state in the model's words, if it has any. A set of states is a list of alternatives.
func (m *userModel) stateText(state any) string {
	const longest = 160
	defer m.blame("DescribeState", nil)
	var text string
	switch {
	case m.DescribeState == nil:
		text = fmt.Sprintf("%+v", state)
	case m.powerSet:
		text = m.alternatives(state.([]any))
	default:
		text = m.DescribeState(state)
	}
	runes := []rune(address.ReplaceAllString(text, "…"))
	if len(runes) > longest {
		return string(runes[:longest]) + "…"
	}
	return string(runes)
}

// alternatives undoes what ToModel adds: braces around the set, and a default that omits the names of fields.
func (m *userModel) alternatives(states []any) string {
	texts := make([]string, len(states))
	for i, s := range states {
		texts[i] = strings.TrimSuffix(strings.TrimPrefix(m.DescribeState([]any{s}), "{"), "}")
		if texts[i] == fmt.Sprint(s) {
			texts[i] = fmt.Sprintf("%+v", s)
		}
	}
	return strings.Join(texts, " or ")
}
