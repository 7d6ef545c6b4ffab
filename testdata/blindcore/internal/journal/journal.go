// Package journal keeps JSON records in a write-ahead log.
package journal

import (
	"encoding/json"

	"distsim/nodes/wal"
	"distsim/sim"
)

// Notices that a node sends itself; they arrive when the disk is done.
type (
	synced    struct{ End int }
	rewritten struct{}
)

// Journal is a durable sequence of records of type R.
type Journal[R any] struct {
	env       *sim.Env
	log       wal.Log
	apply     func(R)
	rewriting bool
}

// Open replays the records through apply. After false, the process ends.
func (j *Journal[R]) Open(env *sim.Env, apply func(R)) bool {
	j.env, j.apply = env, apply
	mended, ok := j.log.Open(env, "log", func(payload []byte) error {
		var r R
		if err := json.Unmarshal(payload, &r); err != nil {
			return err
		}
		apply(r)
		return nil
	})
	if ok && mended {
		j.notify()
	}
	return ok
}

// Write logs and applies a record. Later messages leave once it is durable.
func (j *Journal[R]) Write(r R) {
	j.log.Append(j.frame(r))
	j.log.Sync()
	j.notify()
	j.apply(r)
}

// WriteLazily logs and applies a record, which becomes durable with the next Write.
func (j *Journal[R]) WriteLazily(r R) {
	j.log.Append(j.frame(r))
	j.apply(r)
}

// Compact starts to replace all records so far by r, unless a compaction is under way.
func (j *Journal[R]) Compact(r R) {
	if !j.rewriting && j.log.Rewrite(j.frame(r)) {
		j.rewriting = true
		j.env.Send(j.env.ID(), rewritten{})
	}
}

// Handle takes the journal's own notices, and ignores other messages.
func (j *Journal[R]) Handle(m sim.Message) {
	switch m := m.(type) {
	case synced:
		j.log.Marked(m.End)
	case rewritten:
		j.rewriting = false
		if j.log.Replace() {
			j.notify()
		}
	}
}

func (j *Journal[R]) notify() { j.env.Send(j.env.ID(), synced{j.log.End()}) }

func (j *Journal[R]) frame(r R) []byte {
	b, err := json.Marshal(r)
	if err != nil {
		panic(err)
	}
	return append(j.log.Begin(), b...)
}
