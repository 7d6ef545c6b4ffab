//go:build linux && amd64 && !distsim_guest

package checkpoint

import (
	"bytes"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/internal/guests/tracee"
)

// entries numbers the operations that have been played, from 0.
func (s *Session) entries() iter.Seq2[int, entry] {
	return func(yield func(int, entry) bool) {
		i := 0
		for _, t := range s.played {
			for ; len(t) > 0; i++ {
				var e entry
				if e, t = t.next(); !yield(i, e) {
					return
				}
			}
		}
	}
}

// catchUp ends the playing of tapes, and brings the real processes to the position.
func (s *Session) catchUp() {
	s.playing = false
	done, at := s.restore()
	saveAt := s.placeOfSnapshot(done, s.marked, 0)
	if saveAt < 0 { // the next run may leave the tape a little earlier
		saveAt = s.placeOfSnapshot(done, s.count, 10*time.Millisecond)
	}
	for i, e := range s.entries() {
		if i < done {
			continue
		}
		if i == saveAt {
			s.save(at)
		}
		if e.op > 0 {
			s.repeat(e)
		}
		at = e.position
		s.unsaved += time.Duration(e.cost)
	}
	s.played = nil
	s.folder.Release()
}

// restore uses the latest intact snapshot on the way, and returns how many operations lead to its position.
func (s *Session) restore() (done int, at position) {
	if len(s.played) == 0 {
		return 0, 0
	}
	saved := map[position]bool{}
	for _, name := range s.folder.Names() {
		if digits, is := strings.CutSuffix(name, snapshotSuffix); is {
			n, _ := strconv.ParseUint(digits, 16, 64) // another name matches no position
			saved[position(n)] = true
		}
	}
	type candidate struct {
		done int
		at   position
	}
	var all []candidate
	for i, e := range s.entries() {
		if saved[e.position] {
			all = append(all, candidate{i + 1, e.position})
		}
	}
	for _, c := range slices.Backward(all) {
		name := c.at.name(snapshotSuffix)
		if snapshot := s.folder.Read(name); snapshot != nil && s.machine.Restore(snapshot) == nil {
			s.size = len(snapshot)
			return c.done, c.at
		}
		s.folder.Discard(name)
		if s.cache.Strict {
			s.differs()
		}
	}
	return 0, 0
}

// placeOfSnapshot is the operation before which one is worth saving, or -1. It lies at least some cost before an end.
func (s *Session) placeOfSnapshot(done, end int, margin time.Duration) (place int) {
	var total, cost, before time.Duration
	for i, e := range s.entries() {
		if done <= i && i < end {
			total += time.Duration(e.cost)
		}
	}
	for i, e := range s.entries() {
		if i < done {
			continue
		}
		if i >= end || cost > total-margin {
			break
		}
		if e.op == tracee.Run { // a snapshot cannot come everywhere
			place, before = i, cost
		}
		cost += time.Duration(e.cost)
	}
	if !s.worthSaving(before) {
		return -1
	}
	return place
}

// repeat performs an operation of a tape.
func (s *Session) repeat(e entry) {
	const patience = 10 * time.Second // beyond its cost on the tape
	s.ticksLeft = int((patience + 10*time.Duration(e.cost)) / tracee.TickTime)
	if !bytes.Equal(s.machine.Perform(e.op, e.id, e.in), e.out) {
		s.Discard()
		s.differs()
	}
	s.ticksLeft = 0
}

// CatchesUp reports whether the machine is performing an operation of a tape.
func (s *Session) CatchesUp() bool { return s.ticksLeft > 0 }

// Tick is tracee.Machine.Tick for such an operation.
func (s *Session) Tick() bool {
	s.ticksLeft--
	return s.ticksLeft > 1
}

// Discard removes all that the cache has for the key.
func (s *Session) Discard() {
	s.Abandon()
	s.folder.DiscardAll()
}
