package kafka

import (
	"maps"
	"math"
	"slices"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// batch is what one poll returned from one log.
type batch struct {
	poll     *op
	key      string
	log      *log
	messages []ops.KafkaMessage // at least one

	start     int64     // the offset that the poll asked for, if requested
	requested bool      // the poll has an offset for the key
	previous  *sighting // the last message of the poll that this one continues, or nil
}

func (b *batch) at(i int) sighting { return sighting{b.messages[i], b.poll} }

// from is the lowest offset that the batch accounts for. Without a requested offset it is the beginning of the
// log, because a consumer starts there or where some consumer left off.
func (b *batch) from() int64 {
	if b.requested {
		return b.start
	}
	return math.MinInt64
}

// positions holds the last message of each process in each log.
type positions map[int]map[string]sighting

// follow returns the positions of the process of an operation, without those that the operation gives up.
func (p positions) follow(o *op) map[string]sighting {
	if p[o.Process] == nil {
		p[o.Process] = map[string]sighting{}
	}
	if o.in.Kind == ops.AssignKeys || o.in.Kind == ops.Subscribe {
		maps.DeleteFunc(p[o.Process], func(key string, _ sighting) bool { return o.in.Rewind || !slices.Contains(o.in.Keys, key) })
	}
	return p[o.Process]
}

// batches returns those of all polls, by invocation, and links each to the one that it continues.
func (s *store) batches() (all []*batch) {
	processes, inGroup := positions{}, map[int]bool{}
	for _, o := range s.ops {
		last := processes.follow(o)
		switch o.in.Kind {
		case ops.AssignKeys, ops.Subscribe:
			if inGroup[o.Process] {
				clear(last)
			}
			inGroup[o.Process] = o.in.Kind == ops.Subscribe
		case ops.Poll:
			if o.Outcome == history.Unknown { // it may have moved the consumer
				clear(last)
			}
			for _, b := range s.batchesOf(o) {
				if before, ok := last[b.key]; ok && !inGroup[o.Process] && b.continues(before) {
					b.previous = &before
				}
				last[b.key] = b.at(len(b.messages) - 1)
				all = append(all, b)
			}
		}
	}
	return all
}

// continues reports whether the poll asks for what follows a message.
func (b *batch) continues(before sighting) bool {
	return len(b.poll.in.Offsets) == 0 || b.requested && b.start-1 == before.Offset
}

// batchesOf divides the messages of a poll by key.
func (s *store) batchesOf(poll *op) (list []*batch) {
	byKey := map[string]*batch{}
	for _, m := range poll.out.Messages {
		if byKey[m.Key] == nil {
			byKey[m.Key] = &batch{poll: poll, key: m.Key, log: s.logs[m.Key]}
			list = append(list, byKey[m.Key])
		}
		byKey[m.Key].messages = append(byKey[m.Key].messages, m)
	}
	for _, o := range poll.in.Offsets {
		if b := byKey[o.Key]; b != nil {
			b.start, b.requested = o.Offset, true
		}
	}
	return list
}
