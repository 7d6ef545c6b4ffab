package kafka

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/internal/text/english"
	"distsim/sim/history/ops"
)

func pollsInOrder(batches []*batch) checker.Result {
	for _, b := range batches {
		for i := range b.messages {
			before := b.previous
			if i > 0 {
				before = new(b.at(i - 1))
			}
			if before == nil {
				continue
			}
			if r, bad := b.log.misstep(*before, b.at(i)); bad {
				return r
			}
		}
	}
	return holds("no poll skipped a known message or went back")
}

// misstep reports whether a consumer that got one message must not get the other next.
func (l *log) misstep(before, next sighting) (checker.Result, bool) {
	skipped, skips := l.between(before.Offset, next.Offset)
	if !skips && before.Offset < next.Offset {
		return checker.Result{}, false
	}
	step := fmt.Sprintf("%s right after %v", next.claim(), before.KafkaMessage)
	if before.by != next.by {
		step += fmt.Sprintf(", where %v left off", before.by)
	}
	if skips {
		return violated("poll skip", next.Key, step+", although "+skipped.claim(), next.by, before.by, skipped.by), true
	}
	return violated("nonmonotonic poll", next.Key, step, next.by, before.by), true
}

func pollsStartAtOffset(batches []*batch) checker.Result {
	for _, b := range batches {
		first := b.at(0)
		switch {
		case len(b.poll.in.Offsets) == 0:
			continue
		case !b.requested:
			return violated("wrong start", b.key, first.claim()+", from a key that it did not ask for", b.poll)
		case first.Offset < b.start:
			return violated("wrong start", b.key, first.claim()+", which is before the offset that it asked for", b.poll)
		}
		if skipped, ok := b.log.between(b.start-1, first.Offset); ok {
			return violated("wrong start", b.key, first.claim()+" first, although "+skipped.claim(), b.poll, skipped.by)
		}
	}
	return holds("each poll with offsets started at the first known message from there")
}

func (s *store) noLostWrite(batches []*batch) checker.Result {
	byKey := map[string][]*batch{}
	for _, b := range batches {
		byKey[b.key] = append(byKey[b.key], b)
	}
	unreached := 0
	for _, key := range s.keys {
		unpolled := s.logs[key].unpolled()
		if lost, past, ok := firstPassed(unpolled, byKey[key]); ok {
			return violated("lost write", key, fmt.Sprintf("%s, but no poll returned that message, although %s", lost.claim(), past.claim()), past.by, lost.by)
		}
		unreached += len(unpolled)
	}
	if unreached > 0 {
		return holds("no acknowledged message that polls reached is lost; they did not reach %s", english.Plural(unreached, "message"))
	}
	return holds("every acknowledged message was polled (%s)", english.Thousands(len(s.succeeded(ops.Send))))
}

// firstPassed returns the first of the messages, which are sorted, whose offset a batch accounts for, and the
// furthest message of such a batch. It sorts the batches.
func firstPassed(messages []sighting, batches []*batch) (passed, furthest sighting, ok bool) {
	slices.SortStableFunc(batches, func(a, b *batch) int { return cmp.Compare(a.from(), b.from()) })
	for _, m := range messages {
		for ; len(batches) > 0 && batches[0].from() <= m.Offset; batches = batches[1:] {
			for i, polled := range batches[0].messages {
				if furthest.by == nil || polled.Offset > furthest.Offset {
					furthest = batches[0].at(i)
				}
			}
		}
		if furthest.by != nil && furthest.Offset >= m.Offset {
			return m, furthest, true
		}
	}
	return sighting{}, sighting{}, false
}
