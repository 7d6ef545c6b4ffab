// Package wal is a write-ahead log with group commit. A disk error ends the process.
package wal

import (
	"io"
	"log"
	"os"
	"path/filepath"
	"sync"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/lines"
)

// A Log is safe for concurrent use.
type Log struct {
	mu      sync.Mutex
	idle    sync.Cond
	path    string
	file    *os.File
	chain   lines.Chain
	written int // records appended since Open
	synced  int // how many of them are durable
	syncing bool
}

// Open replays the log, cuts off a torn tail and makes the rest durable.
func Open[R any](path string, apply func(R)) *Log {
	dir := filepath.Dir(path)
	Must(os.MkdirAll(dir, 0o755))
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	Must(err)
	data, err := io.ReadAll(f)
	Must(err)
	size, chain := lines.Replay(data, apply)
	log.Printf("recovered %d of %d bytes of %s", size, len(data), path)
	if size < len(data) && !bug.On("torn-append") {
		Must(f.Truncate(int64(size)))
	}
	Must(f.Sync())
	SyncDir(dir)
	SyncDir(filepath.Dir(dir))
	l := &Log{path: path, file: f, chain: chain}
	l.idle.L = &l.mu
	return l
}

// Append writes a record. It is durable after the next Sync.
func (l *Log) Append(record any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	_, err := l.file.Write(l.chain.Encode(record))
	Must(err)
	l.written++
}

// Sync returns when all records appended before the call are durable.
// Concurrent callers share an fsync.
func (l *Log) Sync() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for need := l.written; l.synced < need; {
		if l.syncing {
			l.idle.Wait()
			continue
		}
		l.syncing = true
		covered, f := l.written, l.file
		l.mu.Unlock()
		Must(f.Sync())
		l.mu.Lock()
		if bug.On("group-commit") {
			covered = l.written
		}
		l.synced, l.syncing = covered, false
		l.idle.Broadcast()
	}
}

// Compact atomically replaces the log with a snapshot of all its records.
func (l *Log) Compact(snapshot any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for l.syncing {
		l.idle.Wait()
	}
	f, err := os.OpenFile(l.path+".tmp", os.O_WRONLY|os.O_CREATE|os.O_TRUNC|os.O_APPEND, 0o644)
	Must(err)
	l.chain = 0
	_, err = f.Write(l.chain.Encode(snapshot))
	Must(err)
	Must(f.Sync())
	Must(os.Rename(l.path+".tmp", l.path))
	SyncDir(filepath.Dir(l.path))
	l.file.Close()
	l.file, l.synced = f, l.written
	log.Printf("compacted %s", l.path)
}

// SyncDir makes the names in a directory durable.
func SyncDir(dir string) {
	d, err := os.Open(dir)
	Must(err)
	defer d.Close()
	Must(d.Sync())
}

// Must ends the process if err is not nil.
func Must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
