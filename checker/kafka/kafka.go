package kafka

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Check returns one result for each of these properties, over all keys. It is a simtest.Judge.
//
//	one-message-per-offset  sends and polls agree on the message at each offset
//	no-duplicate-message    a message has one offset
//	only-sent-messages      a poll returns no message whose send failed, had not begun or does not exist
//	no-lost-write           if polls went past an acknowledged message, one of them returned it
//	polls-in-order          a poll, or one that continues it, neither skips a message nor goes back
//	sends-in-order          the sends of one process to a key get increasing offsets
//	polls-start-at-offset   a poll with offsets starts at the first message from each offset on
//	committed-offsets       a consumer that starts at a listed offset skips only messages that were committed
//
// Maelstrom checks the first six, and [AllPolled]. It documents the last two, but does not check them.
func Check(h []history.Op) ([]checker.Result, error) {
	s, err := newStore(h)
	if err != nil {
		return nil, err
	}
	batches := s.batches()
	return []checker.Result{
		s.label("one-message-per-offset", s.oneMessagePerOffset(), ops.Send, ops.Poll),
		s.label("no-duplicate-message", s.noDuplicate(), ops.Poll),
		s.label("only-sent-messages", s.onlySent(), ops.Poll),
		s.skipping(s.label("no-lost-write", s.noLostWrite(batches), ops.Poll)),
		s.label("polls-in-order", pollsInOrder(batches), ops.Poll),
		s.label("sends-in-order", s.sendsInOrder(), ops.Send),
		s.label("polls-start-at-offset", pollsStartAtOffset(batches), ops.Poll),
		s.skipping(s.label("committed-offsets", s.committedOffsets(), ops.ListOffsets)),
	}, nil
}

// AllPolled checks the property all-sends-polled: some poll returned each acknowledged message. It is a
// simtest.Judge for workloads that end by polling all logs to their ends, after faults have healed.
func AllPolled(h []history.Op) ([]checker.Result, error) {
	s, err := newStore(h)
	if err != nil {
		return nil, err
	}
	return []checker.Result{s.label("all-sends-polled", s.allPolled(), ops.Send)}, nil
}

// label completes the result of a property that only answers to some kinds of operations can violate.
func (s *store) label(property string, r checker.Result, kinds ...ops.KafkaKind) checker.Result {
	r.Property, r.Checked = property, len(s.ops)
	answered := func(o *op) bool { return o.Outcome == history.OK && slices.Contains(kinds, o.in.Kind) }
	r.Vacuous = r.Verdict == checker.Holds && !slices.ContainsFunc(s.ops, answered)
	return r
}

// skipping declares the witness of a property against skipped messages: polls have returned two of one log.
func (s *store) skipping(r checker.Result) checker.Result {
	r.Witnessed = !r.Vacuous && slices.ContainsFunc(s.keys, func(key string) bool { return len(s.logs[key].polled) > 1 })
	return r
}

func holds(format string, args ...any) checker.Result {
	return checker.Result{Verdict: checker.Holds, Detail: fmt.Sprintf(format, args...)}
}

// violated reports an anomaly in the log of a key. An operation that is named twice is listed once.
func violated(anomaly, key, sentence string, named ...*op) checker.Result {
	r := checker.Result{Verdict: checker.Violated, Key: key, Anomaly: anomaly, Detail: anomaly + ": " + sentence}
	r.Evidence.Anomaly = r.Anomaly
	listed := map[*op]bool{}
	for _, o := range named {
		if !listed[o] {
			r.Ops, listed[o] = append(r.Ops, *o.Op), true
		}
	}
	return r
}
