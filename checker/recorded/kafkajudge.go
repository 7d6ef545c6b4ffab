package recorded

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/checker/kafka"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// logFacts say what a file of the kafka model leaves out.
type logFacts struct {
	seeksKnown bool   // the format shows which assigns seek to the beginning
	barePolls  []int  // the lines of polls that are ok, but lack their messages
	lastBare   uint64 // when the last of those returned
}

func judgeKafka(h *History, _ checker.Budget) ([]checker.Result, error) {
	var onLogs []history.Op
	for _, o := range h.Ops {
		switch in := o.Input.(type) {
		case ops.Kafka:
			onLogs = append(onLogs, o)
		case logTxn:
			onLogs = append(onLogs, in...)
		}
	}
	results, err := unquoteResults(kafka.Check(onLogs))
	if err != nil {
		return nil, err
	}
	if len(h.logs.barePolls) > 0 {
		results = h.logs.withBarePolls(results)
	}
	laterSend := func(o history.Op) bool { return o.Input.(ops.Kafka).Kind == ops.Send && o.Invoked > h.logs.lastBare }
	if keys := finallyPolled(onLogs); len(keys) > 0 && h.logs.seeksKnown && (h.logs.barePolls == nil || slices.ContainsFunc(onLogs, laterSend)) {
		unseen, err := unquoteResults(kafka.AllPolled(slices.DeleteFunc(onLogs, func(o history.Op) bool {
			in := o.Input.(ops.Kafka)
			return in.Kind == ops.Send && (!keys[in.Key] || o.Invoked < h.logs.lastBare)
		})))
		if err != nil {
			return nil, err
		}
		results = append(results, unseen...)
	}
	return h.condense(results, "no-lost-write"), nil
}

// withBarePolls allows for polls that may have returned any message.
func (f logFacts) withBarePolls(results []checker.Result) []checker.Result {
	r := &results[slices.IndexFunc(results, func(r checker.Result) bool { return r.Property == "no-lost-write" })]
	polls := fmt.Sprintf("the poll in line %d", f.barePolls[0])
	if len(f.barePolls) > 1 {
		polls = fmt.Sprintf("%d polls, the first in line %d,", len(f.barePolls), f.barePolls[0])
	}
	if r.Verdict == checker.Violated {
		*r = checker.Result{Property: r.Property, Checked: r.Checked, Detail: "possibly a " + r.Detail}
	}
	r.Detail += "; the messages of " + polls + " were not recorded, so unseen messages that were sent before were not judged"
	return results
}

// finallyPolled are the keys that a process has polled from the beginning after the last send.
func finallyPolled(h []history.Op) map[string]bool {
	var lastSend uint64
	for _, o := range h {
		if o.Input.(ops.Kafka).Kind == ops.Send {
			lastSend = max(lastSend, o.Invoked, o.Returned)
		}
	}
	keys, assigned := map[string]bool{}, map[int][]string{} // by process
	for _, o := range h {
		switch in := o.Input.(ops.Kafka); {
		case o.Outcome != history.OK || o.Invoked < lastSend:
		case in.Kind == ops.AssignKeys && in.Rewind:
			assigned[o.Process] = in.Keys
		case in.Kind == ops.Poll:
			for _, key := range assigned[o.Process] {
				keys[key] = true
			}
			fallthrough
		case in.Kind == ops.AssignKeys || in.Kind == ops.Subscribe:
			delete(assigned, o.Process)
		}
	}
	return keys
}
