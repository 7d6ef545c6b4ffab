// Package workload commits random batches to a Pebble database, and checks what it holds after each Open.
package workload

import (
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"time"

	"github.com/antithesishq/antithesis-sdk-go/assert"
)

var (
	batches  = flag.Int("batches", 150, "how many the database holds in the end")
	memtable = flag.Int("memtable", 32<<10, "its size in bytes")
	newest   = flag.Bool("newest", true, "use the newest format instead of the default")
	sync     = flag.Bool("sync", true, "false: acknowledge writes without Sync")
	early    = flag.Bool("early-checkpoint", false, "also take checkpoints between Open and the first flush")
)

// A DB hides the differences between the major versions of Pebble.
type DB interface {
	Commit(writes []Write, sync bool) error
	NewTable(path string) (Table, error)
	Ingest(path string) error
	Compact(from, to []byte) error
	Checkpoint(dir string) error
	NewIter() (Iterator, error)
	Flush() error
	io.Closer
}

// An Opener opens a database with options in the syntax of an OPTIONS file.
type Opener func(dir, options string, newestFormat bool) (DB, error)

const dataDir = "/data"

// options are so small that a run has flushes, compactions, recycled logs and several manifests.
const options = `
[Options]
  mem_table_size=%d
  max_manifest_file_size=256
  l0_compaction_threshold=2
  lbase_max_bytes=16384
  max_concurrent_compactions=2
[Level "0"]
  block_size=1024
  target_file_size=8192
`

type store struct {
	DB
	*model  // of all that was committed
	opener  Opener
	flushed bool // since Open
}

// Run is the main function of the program.
func Run(open Opener) {
	flag.Parse()
	s := &store{opener: open}
	s.DB, s.model = s.open(dataDir)
	fmt.Printf("recovered %d batches\n", s.batches)
	for s.batches < *batches {
		time.Sleep(rand.N(4 * time.Millisecond))
		s.step()
	}
	s.commit(true)
	s.reopen()
	fmt.Printf("finished %d batches\n", s.batches)
	time.Sleep(24 * time.Hour)
}

func (s *store) step() {
	switch n := rand.N(100); {
	case n < 1:
		s.reopen()
	case n < 3:
		check("Compact", s.Compact([]byte("a"), []byte("z")))
	case n < 6 && (s.flushed || *early):
		s.checkpoint()
	case n < 7:
		check("Flush", s.Flush())
		s.flushed = true
		fmt.Printf("synced %d batches by Flush\n", s.batches)
	case n < 12:
		s.commit(true) // a table does not go through the log, and so could overtake batches that are not synced
		s.ingest()
	default:
		s.commit(rand.N(2) == 0)
	}
}

// commit applies the next batch. Its sync covers those before it, since they are in the same log or a closed one.
func (s *store) commit(acknowledge bool) {
	check("Commit", s.Commit(s.next(rand.Uint64()&^asTable), acknowledge && *sync))
	if acknowledge {
		fmt.Printf("synced %d batches\n", s.batches)
	}
}

// ingest adds the next batch as a table.
func (s *store) ingest() {
	path := fmt.Sprintf("/tmp/%x.sst", rand.Uint64())
	table, err := s.NewTable(path)
	check("Ingest", err)
	for _, w := range s.next(rand.Uint64() | asTable) {
		check("Ingest", table.Set([]byte(w.key), []byte(w.value)))
	}
	check("Ingest", table.Close()) // which syncs it
	check("Ingest", s.Ingest(path))
	fmt.Printf("synced %d batches, the last by Ingest\n", s.batches)
}

func (s *store) checkpoint() {
	dir := fmt.Sprintf("/tmp/%x", rand.Uint64())
	fmt.Println("taking the checkpoint", dir)
	check("Checkpoint", s.Checkpoint(dir))
	db, found := s.open(dir)
	assert.Always(found.batches == s.batches, "a checkpoint has every batch", map[string]any{"found": found.batches, "committed": s.batches})
	check("Close", db.Close())
	check("RemoveAll", os.RemoveAll(dir))
}

func (s *store) reopen() {
	check("Close", s.Close())
	s.DB, s.model = s.open(dataDir)
	s.flushed = false
	fmt.Printf("recovered %d batches after Close\n", s.batches)
}

// open opens a database, and checks that it holds exactly the result of its first batches.
func (s *store) open(dir string) (DB, *model) {
	db, err := s.opener(dir, fmt.Sprintf(options, *memtable), *newest)
	if dir != dataDir {
		check("Open of a checkpoint", err)
	}
	check("Open", err)
	found := map[string]string{}
	it, err := db.NewIter()
	check("NewIter", err)
	for it.First(); it.Valid(); it.Next() {
		found[string(it.Key())] = string(it.Value())
	}
	check("NewIter", it.Close())
	m := replay(found)
	key := m.differs(found)
	assert.Always(key == "", "a database holds a prefix of whole batches", map[string]any{"dir": dir, "batches": m.batches, "wrong key": key})
	return db, m
}

// check asserts that a call succeeds: no fault makes the disk return an error.
func check(call string, err error) {
	if err != nil {
		assert.Unreachable(call+" fails", map[string]any{"error": err.Error()})
		panic(err)
	}
}
