//go:build linux && amd64 && !distsim_guest

// Package checkpoint lets a tracer skip what the real processes of a node have done in an earlier run.
//
// Those are a function of the operations of package tracee. A tape has operations with their outputs. While a tracer
// asks for what a tape has, no real process exists. At the first difference they are restored from the latest snapshot on
// the way, and the operations since then are performed for real. So the cache finds the common beginnings of runs by itself.
//
// A position is a hash of all operations so far. Each key has a folder, in which POSITION.tape begins with the operation
// that leads there, and POSITION.snapshot has the processes at that position.
//
// # Design
//
// The cache of boots records what the tracer does to real processes. Those own no socket, signal mask or writable file, so
// they are a function of eleven operations, such as "run to the next stop" and "write memory". While a run repeats recorded
// operations, the simulator and the tracer work as ever, but no real process exists. At the first difference the tracer
// restores the latest snapshot, and performs the rest for real. So no state of the simulator is ever copied, and files
// serve all workers and later commands, which `fork` could not. If an operation then gives another result, the run starts
// again without the cache.
package checkpoint

import (
	"bytes"
	"io"
	"time"

	"distsim/internal/guests/bootcache"
	"distsim/internal/guests/tracee"
)

// A Machine is a tracee.Machine.
type Machine interface {
	Perform(op tracee.Op, id tracee.ID, in []byte) []byte
	Save(w io.Writer) error
	Restore(snapshot []byte) error
}

// Operations that leave the machine as it is.
const (
	dependOn tracee.Op = -1 - iota
	inspect
)

// A Session is one incarnation's use of the cache.
type Session struct {
	machine  Machine
	folder   bootcache.Folder
	differs  func()
	cache    bootcache.Cache
	position position

	playing bool
	played  []tape // each up to where it was left
	rest    tape   // of the last one
	marked  int    // how many operations were played before Mark; -1: it has not come
	count   int    // of those

	recording bool
	writer    *bootcache.Writer // nil: no operation has been recorded since the last file
	firstTape bool              // no earlier one leads to that of the writer
	unsaved   time.Duration     // the cost of the operations since the latest snapshot
	size      int               // of that
	stepSaves int               // how many snapshots Step has made

	ticksLeft int // of the operation that is being caught up; 0: none is
}

// Open begins a session for a machine without processes. The key is all else on which those depend. If the real processes
// do not repeat a tape, differs is called, and must not return.
func Open(m Machine, cache bootcache.Cache, key []byte, records bool, differs func()) *Session {
	s := &Session{machine: m, differs: differs, cache: cache, marked: -1}
	if cache.Dir != "" {
		s.folder = cache.Folder(append([]byte(format), key...))
		s.playing, s.recording = true, records
	}
	return s
}

// Perform is that of the machine.
func (s *Session) Perform(op tracee.Op, id tracee.ID, in []byte) []byte {
	if out, found := s.play(op, id, in); found {
		return out
	}
	if !s.recording {
		return s.machine.Perform(op, id, in)
	}
	began := time.Now()
	out := s.machine.Perform(op, id, in)
	s.record(op, id, in, out, time.Since(began))
	return out
}

// DependOn makes what follows depend on something that no operation shows, such as the version of a mapped file.
func (s *Session) DependOn(input []byte) {
	if _, found := s.play(dependOn, 0, input); !found {
		s.record(dependOn, 0, input, nil, 0)
	}
}

// Inspect returns what a function reads from the real machine. That must follow from the operations so far and a question.
func (s *Session) Inspect(question []byte, look func() []byte) []byte {
	answer, found := s.play(inspect, 0, question)
	if !found {
		answer = look()
		s.record(inspect, 0, question, answer, 0)
	}
	return answer
}

// play returns the output of an operation if a tape has it. Otherwise the real processes exist afterwards.
func (s *Session) play(op tracee.Op, id tracee.ID, in []byte) (out []byte, found bool) {
	if !s.playing {
		return nil, false
	}
	matches := func(t tape) bool {
		if len(t) == 0 {
			return false
		}
		e, _ := t.next()
		return e.op == op && e.id == id && bytes.Equal(e.in, in)
	}
	if !matches(s.rest) {
		branch := tape(s.folder.Read(s.position.after(op, id, in).name(tapeSuffix)))
		s.leaveTape()
		if !matches(branch) {
			s.catchUp()
			return nil, false
		}
		s.played, s.rest = append(s.played, branch), branch
	}
	var e entry
	e, s.rest = s.rest.next()
	s.position = e.position
	s.count++
	return e.out, true
}

// leaveTape cuts off what has not been played of the last one.
func (s *Session) leaveTape() {
	if n := len(s.played); n > 0 {
		last := s.played[n-1]
		s.played[n-1] = last[:len(last)-len(s.rest)]
	}
	s.rest = nil
}

func (s *Session) record(op tracee.Op, id tracee.ID, in, out []byte, cost time.Duration) {
	const longest = 256 << 20 // of a tape, so that the limit of the cache holds
	if !s.recording {
		return
	}
	first := s.position == 0
	s.position = s.position.after(op, id, in)
	if s.writer == nil {
		s.writer, s.firstTape = s.folder.Create(s.position.name(tapeSuffix)), first
	}
	cost = min(cost, time.Second)
	s.unsaved += cost
	if !writeEntry(s.writer, header{position: s.position, op: op, id: id, cost: uint32(cost)}, in, out) {
		s.Abandon()
	} else if s.writer.Size() > longest {
		s.endTape()
	}
}

func (s *Session) endTape() {
	if s.writer != nil {
		s.writer.Commit()
		s.writer = nil
	}
}

// worthSaving reports whether some operations cost clearly more than a snapshot of their result.
func (s *Session) worthSaving(cost time.Duration) bool {
	const least, perMegabyte = 40 * time.Millisecond, time.Millisecond
	return cost >= least+time.Duration(s.size>>20)*perMegabyte
}

// save writes a snapshot, and reports whether it has.
func (s *Session) save(at position) bool {
	w := s.folder.Create(at.name(snapshotSuffix))
	if s.machine.Save(w) != nil {
		w.Abandon()
		return false
	}
	s.size, s.unsaved = int(w.Size()), 0
	return w.Commit()
}

// Step begins one, after the processes have waited for some time. Runs tend to differ first after a long wait, so after much
// work that is a place for a snapshot. The distance between them grows, or one long run would evict all boots from the cache.
func (s *Session) Step(waited time.Duration) {
	const long, much = 20 * time.Millisecond, 500 * time.Millisecond
	unsaved := s.unsaved >> max(s.stepSaves-1, 0)
	due := waited >= long && unsaved >= much && s.worthSaving(unsaved/8)
	if s.recording && !s.playing && (due || s.cache.Eager && s.unsaved > 0) {
		s.endTape()
		if s.save(s.position) {
			s.stepSaves++
		} else {
			s.unsaved /= 2 // it is tried again later
		}
	}
}

// Mark says that many runs part here.
func (s *Session) Mark() {
	switch {
	case s.playing:
		s.marked = s.count
	case s.recording && s.worthSaving(s.unsaved):
		s.endTape()
		s.save(s.position)
	}
}

// StopRecording keeps what has been recorded, unless that is so cheap that no run would gain.
func (s *Session) StopRecording() {
	const least = 10 * time.Millisecond
	if s.firstTape && s.size == 0 && s.unsaved < least && !s.cache.Eager {
		s.Abandon()
	}
	s.endTape()
	s.recording = false
}

// Abandon ends the recording without its latest part, which another run might not repeat.
func (s *Session) Abandon() {
	if s.writer != nil {
		s.writer.Abandon()
		s.writer = nil
	}
	s.recording = false
}

// Leave goes on without the cache.
func (s *Session) Leave() {
	s.StopRecording()
	if s.playing {
		s.leaveTape()
		s.catchUp()
	}
}

// Close ends the session.
func (s *Session) Close() { s.StopRecording() }
