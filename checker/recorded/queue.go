package recorded

import (
	"fmt"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
)

// queue is a queue without an order, as Jepsen's total-queue checks it.
var queue = &Model{
	Name:      "queue",
	Shows:     "enqueue 3, dequeue, drain",
	fs:        []string{"enqueue", "dequeue", "drain"},
	prepare:   preparePlain("enqueue"),
	translate: translatePlain("drain"),
	judge:     judgePlain("total-queue", judgeQueue),
	values:    singleValues("drain"),
}

// queueTally is what happened to each element.
type queueTally struct {
	tried, acknowledged, out map[Value]int
	drain                    *plainOp // the last to succeed
	inDoubt                  int      // dequeues and drains of unknown outcome
}

func judgeQueue(h []plainOp) checker.Result {
	q := queueTally{tried: map[Value]int{}, acknowledged: map[Value]int{}, out: map[Value]int{}}
	for _, o := range h {
		if o.f == "enqueue" {
			q.tried[o.request]++
		}
	}
	for i, o := range h {
		if o.f == "drain" && o.Outcome == history.OK {
			q.drain = &h[i]
		} else if o.f != "enqueue" && o.Outcome == history.Unknown {
			q.inDoubt++
		}
		for _, v := range q.taken(o) {
			if q.out[v]++; q.tried[v] == 0 {
				return violation("unexpected element", fmt.Sprintf("%v returned %s, which no operation tried to enqueue", o, brief(v)), o)
			}
		}
	}
	return q.losses(h)
}

// taken are the elements that an operation took out. A dequeue of nil found the queue empty, unless nil is an element.
func (q *queueTally) taken(o plainOp) []Value {
	switch {
	case o.Outcome != history.OK || o.f == "enqueue":
		return nil
	case o.f == "drain":
		return o.response.items()
	case o.response.isNil() && q.tried[null] == 0:
		return nil
	}
	return []Value{o.response.orNil()}
}

// losses looks for acknowledged elements that never came out. One is lost if a drain began after that.
func (q *queueTally) losses(h []plainOp) checker.Result {
	total, left := 0, 0
	var lost []plainOp
	for _, beforeDrain := range []bool{true, false} {
		for _, o := range h {
			if o.f != "enqueue" || o.Outcome != history.OK || beforeDrain != (q.drain != nil && o.Returned < q.drain.Invoked) {
				continue
			}
			total++
			if q.acknowledged[o.request]++; q.acknowledged[o.request] <= q.out[o.request] {
				continue
			}
			if left++; beforeDrain {
				lost = append(lost, o)
			}
		}
	}
	switch {
	case lost != nil:
		sentence := fmt.Sprintf("%v was acknowledged, but neither a dequeue nor %v returned it", lost[0], *q.drain) +
			counted(len(lost)-1, "other element is lost too", "other elements are lost too") +
			counted(q.inDoubt, "dequeue or drain has an unknown outcome", "dequeues or drains have an unknown outcome")
		return violation("lost element", sentence, *q.drain, lost[0])
	case left > 0:
		return checker.Result{Detail: fmt.Sprintf("loss cannot be judged: %s did not come out, and no drain succeeded afterwards; nothing unexpected came out",
			english.Plural(left, "acknowledged element"))}
	case total == 0 && len(q.out) == 0:
		return checker.Result{Detail: "no enqueue was acknowledged and nothing came out, so the history is inconclusive"}
	}
	duplicates := 0
	for v, n := range q.out {
		duplicates += max(0, n-q.tried[v])
	}
	return passed(fmt.Sprintf("every acknowledged element came out (%s), and nothing unexpected", english.Thousands(total)) + counted(duplicates, "duplicate", "duplicates"))
}
