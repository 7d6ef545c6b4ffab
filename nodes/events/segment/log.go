package segment

import (
	"errors"
	"fmt"

	"distsim/sim"
	"distsim/sim/history/ops"
)

// Log is the segments of a store, oldest first. The zero Log has none and writes none.
type Log struct {
	env     *sim.Env // nil: it was not opened
	files   []*Index
	writing *Index // under the name fresh; nil: none
}

// Written is the message that a machine sends itself when the segment being written is durable.
type Written struct{}

// fresh is the name of a segment that is being written.
const fresh = "segment.new"

func nameOf(n int) string { return fmt.Sprintf("segment-%d", n) }

// Open finds the segments on the disk, and has the index of each adopted. It ends at the first that
// is missing, damaged or does not follow the one before.
func (l *Log) Open(env *sim.Env, adopt func(*Index)) {
	*l = Log{env: env}
	for {
		file, err := env.File(nameOf(len(l.files) + 1)).Read()
		if err != nil || file == nil {
			return
		}
		x, ok := readIndex(file)
		if !ok || x.after != l.entry() || x.first != l.Last()+1 {
			env.Logf("%s is damaged or out of date: replaying the log after event %d", nameOf(len(l.files)+1), l.Last())
			return
		}
		l.files = append(l.files, x)
		adopt(x)
	}
}

// Opened reports whether there is a disk to write to.
func (l *Log) Opened() bool { return l.env != nil }

// Write starts to write what follows the last segment. When that is durable the machine gets the
// message Written; until then nothing else may be written. If the disk refuses, Write reports false
// and can be tried again.
func (l *Log) Write(s Segment) bool {
	b, x := s.encode(l.Last() + 1)
	f := l.env.File(fresh)
	err := errors.Join(f.Truncate(0), f.WriteAt(0, b))
	if err == nil {
		err = f.Sync()
	}
	if err != nil {
		l.env.Logf("cannot write a segment: %v", err)
		return false
	}
	l.writing = x
	l.env.Send(l.env.ID(), Written{})
	return true
}

// Rename gives the segment that is durable its name. If a crash loses the name, the replicated log
// still has the events.
func (l *Log) Rename() {
	l.env.Rename(fresh, nameOf(len(l.files)+1))
	l.env.SyncDir()
	l.files, l.writing = append(l.files, l.writing), nil
}

// Last is the position of the latest event in a segment, 0 if there is none.
func (l *Log) Last() int64 {
	if len(l.files) == 0 {
		return 0
	}
	return l.files[len(l.files)-1].last()
}

// entry is the log entry with which the segments end.
func (l *Log) entry() uint64 {
	if len(l.files) == 0 {
		return 0
	}
	return l.files[len(l.files)-1].Entry
}

// Event reads the event at a position up to Last. If the disk cannot be read or the event is
// damaged, the process ends.
func (l *Log) Event(position int64) ops.Event {
	n := len(l.files)
	for l.files[n-1].first > position {
		n--
	}
	e, ok := l.files[n-1].event(l.env.File(nameOf(n)).Bytes(), position)
	if !ok {
		l.env.Remove(nameOf(n))
		l.env.Fatal("%s is damaged at event %d; a restart replays the log", nameOf(n), position)
	}
	return e
}
