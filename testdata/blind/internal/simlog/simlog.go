// Package simlog is a log on the simulated disk.
package simlog

import (
	"distsim/sim"

	"example.com/blind/internal/lines"
)

const name = "log"

// A Log appends records to the node's log file.
type Log struct{ chain lines.Chain }

// Open replays the whole log, cuts off a torn tail and makes the rest durable.
func Open[R any](env *sim.Env, apply func(R)) *Log {
	f := env.File(name)
	size, chain := lines.Replay(f.Bytes(), apply)
	if size < f.Size() {
		check(env, f.Truncate(size))
	}
	l := &Log{chain}
	if !f.Exists() {
		l.Append(env, struct{}{}) // creates the file; the empty record has no effect
	}
	l.Sync(env)
	env.SyncDir()
	return l
}

// Append writes a record without syncing it.
func (l *Log) Append(env *sim.Env, record any) {
	check(env, env.File(name).Append(l.chain.Encode(record)))
}

// Sync holds back later messages until all records are durable.
func (l *Log) Sync(env *sim.Env) { check(env, env.File(name).Sync()) }

func check(env *sim.Env, err error) {
	if err != nil {
		env.Fatal("log: %v", err)
	}
}
