package levels

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"

	"distsim/checker"
	"distsim/sim/history"
)

// Regular is the property that every get returns the last write that was acknowledged before it, or
// one that was under way (Lamport 1986, a regular register). Quorums that overlap give that. It is part
// of linearizability, but not of the levels below, which do not ask when something happened.
const Regular = "regular"

// JudgeRegular judges a history, key by key.
func JudgeRegular(h []history.Op) (checker.Result, error) {
	r := checker.Result{Property: Regular}
	g, doubt, err := newGraph(h)
	if err != nil || doubt != "" {
		r.Detail = doubt
		return r, err
	}
	acknowledged := g.acknowledged()
	for i := range g.events {
		e := &g.events[i]
		if e.hidden || e.write {
			continue
		}
		r.Checked++
		if w := g.missed(int32(i), acknowledged[e.key]); w != never {
			newer := g.events[w].op
			r.Verdict, r.Anomaly, r.Ops = checker.Violated, "stale read", []history.Op{*e.op, *newer}
			r.Evidence.Anomaly = r.Anomaly
			r.Detail = fmt.Sprintf("stale read: %v %s returned %v although %v %s was acknowledged before it began", e.op.ID, e.op.Call(), e.op.Output, newer.ID, newer.Call())
			return r, nil
		}
	}
	r.Verdict, r.Detail = checker.Holds, fmt.Sprintf("all %d gets returned the last write acknowledged before them, or a concurrent one", r.Checked)
	r.Vacuous = r.Checked == 0
	return r, nil
}

// acknowledged are the writes of each key by their answers. Each place has the one that was asked
// for last among those so far.
func (g *graph) acknowledged() map[int32][]answer {
	lists := map[int32][]answer{}
	for i := range g.events {
		if e := &g.events[i]; e.write && e.op.Outcome == history.OK {
			lists[e.key] = append(lists[e.key], answer{e.op.Returned, int32(i)})
		}
	}
	for _, list := range lists {
		slices.SortFunc(list, func(a, b answer) int { return cmp.Or(cmp.Compare(a.at, b.at), int(a.latest-b.latest)) })
		for i := 1; i < len(list); i++ {
			if g.events[list[i-1].latest].op.Invoked > g.events[list[i].latest].op.Invoked {
				list[i].latest = list[i-1].latest
			}
		}
	}
	return lists
}

// answer is when a write was acknowledged.
type answer struct {
	at     uint64
	latest int32 // by invocation, of the writes that were acknowledged by then
}

// missed is a write that was asked for after all that a get can have seen had ended, and was
// acknowledged before the get began; never: there is none.
func (g *graph) missed(get int32, acknowledged []answer) int32 {
	e := &g.events[get]
	n := sort.Search(len(acknowledged), func(i int) bool { return acknowledged[i].at >= e.op.Invoked })
	if n == 0 {
		return never
	}
	latest := acknowledged[n-1].latest
	for _, v := range e.saw {
		if v == never || ended(g.events[v].op) >= g.events[latest].op.Invoked {
			return never
		}
	}
	if e.absent {
		for _, d := range slices.Backward(g.deletesBetween(never, get)) {
			if ended(g.events[d].op) >= g.events[latest].op.Invoked {
				return never
			}
		}
	}
	return latest
}

// ended is when an operation was over; never, if it was not answered.
func ended(o *history.Op) uint64 {
	if o.Outcome != history.OK {
		return math.MaxUint64
	}
	return o.Returned
}
