package kafka

import (
	"fmt"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func (s *store) oneMessagePerOffset() checker.Result {
	for _, key := range s.keys {
		seen := s.logs[key].seen
		for i := 1; i < len(seen); i++ {
			if seen[i-1].Offset == seen[i].Offset {
				return contradiction("inconsistent offsets", seen[i-1], seen[i])
			}
		}
	}
	return holds("sends and polls agree on the message at each offset")
}

func (s *store) noDuplicate() checker.Result {
	for _, key := range s.keys {
		first := map[string]sighting{}
		for _, m := range s.logs[key].seen {
			if other, ok := first[m.Message]; ok {
				return contradiction("duplicate message", other, m)
			}
			first[m.Message] = m
		}
	}
	return holds("no message has two offsets")
}

// contradiction reports two sightings that exclude each other. The one that completed later is the culprit.
func contradiction(anomaly string, a, b sighting) checker.Result {
	if b.by.Returned < a.by.Returned {
		a, b = b, a
	}
	sentence := fmt.Sprintf("%s, although %s", b.claim(), a.claim())
	if a.by == b.by {
		sentence = fmt.Sprintf("%v returned both %v and %v", a.by, a.KafkaMessage, b.KafkaMessage)
	}
	return violated(anomaly, a.Key, sentence, b.by, a.by)
}

func (s *store) onlySent() checker.Result {
	polls := s.succeeded(ops.Poll)
	for _, poll := range polls {
		for _, m := range poll.out.Messages {
			switch seen, send := (sighting{m, poll}), s.logs[m.Key].sends[m.Message]; {
			case send == nil:
				return violated("phantom value", m.Key, seen.claim()+", which was never sent to that key", poll)
			case send.Outcome == history.Failed:
				return violated("aborted read", m.Key, fmt.Sprintf("%s, although %v failed", seen.claim(), send), poll, send)
			case poll.Returned < send.Invoked:
				return violated("read from the future", m.Key, fmt.Sprintf("%s before %v began", seen.claim(), send), poll, send)
			}
		}
	}
	return holds("%s returned only messages that were sent", english.Plural(len(polls), "poll"))
}

// unpolled returns the acknowledged messages of a log that no poll returned, by offset.
func (l *log) unpolled() (list []sighting) {
	for _, m := range l.seen {
		if !l.polled[m.Message] {
			list = append(list, m)
		}
	}
	return list
}

func (s *store) allPolled() checker.Result {
	var unseen []sighting
	for _, key := range s.keys {
		unseen = append(unseen, s.logs[key].unpolled()...)
	}
	if len(unseen) == 0 {
		return holds("every acknowledged message was polled (%s)", english.Thousands(len(s.succeeded(ops.Send))))
	}
	sentence := unseen[0].claim() + ", but no poll returned that message"
	if len(unseen) > 1 {
		sentence += fmt.Sprintf(" (%s messages are unseen)", english.Thousands(len(unseen)))
	}
	return violated("unseen message", unseen[0].Key, sentence, unseen[0].by)
}

// sendsInOrder includes a send of unknown outcome if a poll reveals its offset. Like Jepsen, it forgets the
// sends to a key when the process is assigned only other keys.
func (s *store) sendsInOrder() checker.Result {
	processes := positions{}
	for _, o := range s.ops {
		last := processes.follow(o)
		if o.in.Kind != ops.Send {
			continue
		}
		offset, known := s.logs[o.in.Key].offsets[o.in.Message]
		if !known {
			continue
		}
		if before, ok := last[o.in.Key]; ok && offset <= before.Offset {
			return violated("nonmonotonic send", o.in.Key, fmt.Sprintf("the message of %v is at offset %d, although earlier in the same process %s",
				o, offset, before.claim()), o, before.by)
		}
		last[o.in.Key] = sighting{ops.KafkaMessage{Key: o.in.Key, Offset: offset, Message: o.in.Message}, o}
	}
	return holds("the sends of each process to each key have increasing offsets")
}
