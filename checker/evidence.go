package checker

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/checker/internal/gallop"
	"distsim/internal/check/falsified"
	"distsim/internal/evidence"
	"distsim/internal/text/english"
	"distsim/sim/history"
)

// explain finds the answer that made the history impossible, and words for it:
// the specification's own if it has any, else the general ones.
func (q *inquiry) explain(found finding) Explanation {
	if q.spec.Describe != nil {
		q.ops = slices.Clone(q.ops)
		for i := range q.ops {
			q.ops[i].Asked = q.spec.Describe(q.ops[i].Input)
		}
	}
	culprit := q.culprit(found)
	var e Explanation
	if q.spec.Explain != nil {
		e = q.spec.Explain(culprit, q.ops)
	}
	switch {
	case e.Sentence != "":
		return e
	case len(e.Ops) > 0:
		return q.generalExplanation(culprit, e.Ops[1:])
	case found.refuted != nil:
		e = q.generalExplanation(culprit, q.named(found.refuted[1:]))
		e.Sentence = strings.TrimSuffix(e.Sentence, whateverOthers) // it may rest on earlier answers that it does not name
		return e
	}
	return q.generalExplanation(culprit, q.core(culprit))
}

// culprit returns the operation whose answer completed the shortest prefix, by
// return, that has no legal order. A prefix of an orderable history is
// orderable, so doubling steps and then bisection find it; and the answers
// before reach are known to be orderable, so few steps are needed. A prefix too
// hard to decide counts as orderable: the prefix found is impossible all the
// same, only perhaps not the shortest.
func (q *inquiry) culprit(found finding) history.Op {
	if found.refuted != nil { // shorter prefixes are as hard to search as the whole
		return q.named(found.refuted[:1])[0]
	}
	if found.settled && q.spec.Culprit != nil {
		if i, ok := q.spec.Culprit(q.ops); ok {
			return q.ops[i]
		}
	}
	answers := q.answersUntil(everything)
	slices.SortStableFunc(answers, func(a, b history.Op) int { return cmp.Compare(a.Returned, b.Returned) })
	first, _ := slices.BinarySearchFunc(answers, found.reach, func(o history.Op, r uint64) int { return cmp.Compare(o.Returned, r) })
	return answers[gallop.First(first, len(answers)-1, func(i int) bool { return q.impossible(answers[i].Returned) })]
}

// named returns the operations with these names, by invocation.
func (q *inquiry) named(ids []history.ID) (list []history.Op) {
	wanted := map[history.ID]bool{}
	for _, id := range ids {
		wanted[id] = true
	}
	for _, o := range q.ops {
		if wanted[o.ID] {
			list = append(list, o)
		}
	}
	return list
}

// impossible reports that the prefix that ends at a moment has no legal order.
func (q *inquiry) impossible(until uint64) bool {
	found := q.spec.decide(q.view(until, nil), q.budget)
	q.work += found.work
	return found.verdict == Violated
}

func (q *inquiry) answersUntil(until uint64) []history.Op {
	var list []history.Op
	for _, o := range q.ops {
		if o.Outcome == history.OK && o.Returned <= until {
			list = append(list, o)
		}
	}
	return list
}

const whateverOthers = ", whatever the others returned"

// generalExplanation says that the answers of the culprit and of others exclude each other.
func (q *inquiry) generalExplanation(culprit history.Op, others []history.Op) Explanation {
	n := len(q.view(culprit.Returned, nil))
	e := Explanation{
		Anomaly: evidence.Unexplainable,
		Ops:     append([]history.Op{culprit}, others...),
	}
	start := fmt.Sprintf("no order of the %d operations on %s up to %v explains its result, %s -> %v",
		n, q.spec.subject(q.key), culprit.ID, culprit.Call(), culprit.Output)
	switch {
	case len(others) == 0:
		e.Sentence = start + whateverOthers
	case len(others) <= 5:
		e.Sentence = fmt.Sprintf("%s, together with %s", start, list(others))
	default:
		e.Sentence = fmt.Sprintf("%s, together with %d earlier ones", start, len(others))
	}
	return e
}

// Sparing answers is a kindness to the reader and must not cost more than a
// verdict: so many steps for each attempt, and for all of them.
const (
	attemptBudget Budget = 20_000
	coreBudget    Budget = 400_000
)

// core returns the answers that are needed for the contradiction with the
// culprit's, by invocation: none can be spared, as far as the budget reached. It puts ever smaller groups of the others in doubt
// and keeps them there as long as no order exists even so.
//
// No report lists the answers of a falsified history, so core returns all of them.
func (q *inquiry) core(culprit history.Op) []history.Op {
	needed := q.answersUntil(culprit.Returned)
	needed = slices.DeleteFunc(needed, func(o history.Op) bool { return o.ID == culprit.ID })
	if falsified.Is(q.ops) {
		return needed
	}
	left := min(coreBudget, Budget(q.budget.steps()))
	doubted := map[history.ID]bool{}
	for size := len(needed); size > 0 && left > 0; size /= 2 {
		for from := 0; from < len(needed) && left > 0; {
			group := needed[from:min(from+size, len(needed))]
			if q.spared(culprit.Returned, doubted, group, &left) {
				needed = slices.Delete(needed, from, from+len(group))
			} else {
				from += len(group)
			}
		}
	}
	return needed
}

// spared adds the group to the doubted answers if the contradiction survives,
// and takes the steps this needed off what is left.
func (q *inquiry) spared(until uint64, doubted map[history.ID]bool, group []history.Op, left *Budget) bool {
	for i := range group {
		doubted[group[i].ID] = true
	}
	found := q.spec.decide(q.view(until, doubted), min(attemptBudget, *left))
	q.work += found.work
	*left -= Budget(found.steps)
	if found.verdict == Violated {
		return true
	}
	for i := range group {
		delete(doubted, group[i].ID)
	}
	return false
}

// list enumerates operations: a, b and c.
func list(ops []history.Op) string {
	words := make([]string, len(ops))
	for i, o := range ops {
		words[i] = o.String()
	}
	return english.And(words)
}
