package recorded

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
)

// dirtyRows is a table whose rows are all set by each write, as in Jepsen's tests of Galera and Percona.
var dirtyRows = &Model{
	Name:      "dirty-rows",
	Shows:     "write 3, read [3 3 3]",
	fs:        []string{"write", "read"},
	prepare:   preparePlain("write"),
	translate: translatePlain("read"),
	judge:     judgePlain("no-dirty-read", judgeRows),
	values:    singleValues("read"),
}

func judgeRows(h []plainOp) checker.Result {
	failed, possible := map[Value]plainOp{}, map[Value]bool{}
	for _, o := range h {
		if o.f == "write" && o.Outcome == history.Failed {
			failed[o.request] = o
		} else if o.f == "write" {
			possible[o.request] = true
		}
	}
	reads, mixed := succeeded(h, "read"), 0
	for _, o := range reads {
		rows := o.response.items()
		for _, v := range rows {
			if write, ok := failed[v]; ok && !possible[v] {
				return violation("dirty read", fmt.Sprintf("%v returned %s, although %v failed", o, brief(o.response), write), o, write)
			}
		}
		if len(slices.Compact(rows)) > 1 {
			mixed++
		}
	}
	if len(reads) == 0 {
		return checker.Result{Detail: "no read succeeded, so the history is inconclusive"}
	}
	r := passed(fmt.Sprintf("no read has the value of a failed write (%s, %s)", english.Plural(len(reads), "read"),
		english.Plural(len(failed), "failed write")) + counted(mixed, "read has rows that differ", "reads have rows that differ"))
	last, servesWrites := slices.MaxFunc(reads, byReturn), len(succeeded(h, "write")) > 0
	for v, write := range failed { // a later read could have returned its value
		r.Witnessed = r.Witnessed || servesWrites && !possible[v] && write.Invoked < last.Returned
	}
	return r
}

// dirtyRead is a set with reads of one element and final reads of all, as in Jepsen's test of Elasticsearch.
var dirtyRead = &Model{
	Name:      "dirty-read",
	Shows:     "write 3, read 3, refresh, strong-read #{1 3}",
	fs:        []string{"write", "read", "refresh", "strong-read"},
	prepare:   preparePlain("write"),
	translate: translatePlain("strong-read"),
	judge:     judgePlain("strong-reads-complete", judgeStrongReads),
	values:    singleValues("strong-read"),
}

// witness is an operation that shows that an element exists.
type witness struct {
	plainOp
	element Value
}

func judgeStrongReads(h []plainOp) checker.Result {
	strong := succeeded(h, "strong-read")
	if len(strong) == 0 {
		return checker.Result{Detail: "no strong-read succeeded, so the history is inconclusive"}
	}
	witnesses, written := witnessesOf(h), map[Value]uint64{} // the last that is known of each element's writes
	for _, o := range h {
		if o.f == "write" {
			written[o.request] = max(written[o.request], o.Invoked, o.Returned)
		}
	}
	for _, s := range strong {
		has := map[Value]bool{}
		for v := range s.response.each {
			has[v] = true
		}
		for _, w := range witnesses {
			if !has[w.element] && (w.Returned < s.Invoked || w.f == "strong-read" && written[w.element] < s.Invoked) {
				return w.missingFrom(s)
			}
		}
	}
	late := slices.DeleteFunc(slices.Clone(h), func(o plainOp) bool {
		return o.f != "write" && o.f != "read" || o.Outcome != history.OK || o.Returned < strong[len(strong)-1].Invoked
	})
	r := passed(fmt.Sprintf("every element that was read or acknowledged is in the strong reads, which agree (%s)", english.Plural(len(strong), "strong read")) +
		counted(len(late), "later operation was not checked", "later operations were not checked"))
	r.Witnessed = slices.ContainsFunc(witnesses, func(w witness) bool { // the last strong read could have lacked its element
		return w.f != "strong-read" && w.Returned < strong[len(strong)-1].Invoked
	})
	return r
}

// witnessesOf returns, for each element, the first write, read and strong read to show it.
func witnessesOf(h []plainOp) (all []witness) {
	for _, f := range []string{"write", "read", "strong-read"} {
		list, seen := succeeded(h, f), map[Value]bool{}
		slices.SortFunc(list, byReturn)
		for _, o := range list {
			elements := []Value{o.request}
			if f == "read" {
				elements[0] = o.response
			} else if f == "strong-read" {
				elements = o.response.items()
			}
			for _, v := range elements {
				if !seen[v] && !v.isNil() {
					all, seen[v] = append(all, witness{o, v}), true
				}
			}
		}
	}
	return all
}

func (w witness) missingFrom(s plainOp) checker.Result {
	anomaly, did := "strong reads disagree", "returned it"
	switch w.f {
	case "write":
		anomaly, did = "lost write", "was acknowledged"
	case "read":
		anomaly = "dirty read"
	}
	return violation(anomaly, fmt.Sprintf("%v lacks %s, although %v %s", s, brief(w.element), w.plainOp, did), s, w.plainOp)
}
