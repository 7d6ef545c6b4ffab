package nats

import (
	"fmt"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// A sighting is an operation that has shown a message at a sequence number.
type sighting struct {
	op       *history.Op
	sequence int
	message  string
}

func (s sighting) String() string {
	switch {
	case s.op.Input != ops.LogRead{}:
		return fmt.Sprintf("%v published %q as number %d", s.op.ID, s.message, s.sequence)
	case s.message == "":
		return fmt.Sprintf("%v read past number %d and found no message there", s.op.ID, s.sequence)
	}
	return fmt.Sprintf("%v read %q as number %d", s.op.ID, s.message, s.sequence)
}

// sightings lists what the outputs show. That of a publish is its sequence number, and that of a read is
// a prefix of the stream, with "" for a number that has no message.
func sightings(h []history.Op) (all []sighting) {
	for i := range h {
		switch output := h[i].Output.(type) {
		case int:
			all = append(all, sighting{&h[i], output, h[i].Input.(ops.LogAppend).Record})
		case []string:
			for j, message := range output {
				all = append(all, sighting{&h[i], j + 1, message})
			}
		}
	}
	return all
}

// linearizable checks that each number has one message, and that the numbers follow real time. It needs no search,
// because the servers tell the number of every message.
//
// A message may have several numbers, since JetStream promises "at least once" without a message ID. A publish is also
// routed to a deposed leader behind a partition, which stores that copy if it arrives when it leads again.
func linearizable(h []history.Op) checker.Result {
	all, byNumber, byMessage := sightings(h), map[int]sighting{}, map[string]sighting{}
	for _, s := range all {
		if first, ok := byNumber[s.sequence]; !ok {
			byNumber[s.sequence] = s
		} else if first.message != s.message {
			return violated("lost message", fmt.Sprintf("%v and %v", first, s), *s.op, *first.op)
		}
		if first, ok := byMessage[s.message]; !ok || s.sequence < first.sequence {
			byMessage[s.message] = s
		}
	}
	for _, op := range h {
		publish, _ := op.Input.(ops.LogAppend)
		s, stored := byMessage[publish.Record]
		for _, before := range all {
			if stored && publish.Record != "" && before.op.Returned < op.Invoked && before.sequence >= s.sequence {
				return violated("reordered message", fmt.Sprintf("%v before %v began and %v", before, op.ID, s), op, *before.op)
			}
		}
	}
	return checker.Result{Property: "linearizable", Verdict: checker.Holds, Checked: len(h)}
}

func violated(anomaly, detail string, culprits ...history.Op) checker.Result {
	return checker.Result{Property: "linearizable", Verdict: checker.Violated, Anomaly: anomaly, Detail: detail, Ops: culprits}
}
