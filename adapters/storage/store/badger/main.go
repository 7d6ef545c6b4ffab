//go:build linux

// Badger runs the workload on github.com/dgraph-io/badger.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/dgraph-io/badger/v4"

	"distsim/adapters/storage/store/workload"
)

var (
	removeEmpty = flag.Bool("remove-empty", true, "remove empty logs before Open")
	small       = flag.Bool("small", true, "false: use the default sizes, which map more than 2 GiB")
)

func main() { workload.Main(open) }

type store struct{ *badger.DB }

func open() (workload.Store, error) {
	if *removeEmpty {
		if err := removeEmptyLogs(); err != nil {
			return nil, err
		}
	}
	opt := badger.DefaultOptions("/data").WithSyncWrites(*workload.Sync).WithLoggingLevel(badger.WARNING)
	if *small { // so that a few commits fill memtables, use the value log, and start compactions
		opt = opt.WithMemTableSize(64 << 10).WithValueThreshold(8 << 10).WithValueLogFileSize(1 << 20).
			WithBlockCacheSize(1 << 20).WithNumLevelZeroTables(2)
	}
	db, err := badger.Open(opt)
	return store{db}, err
}

// removeEmptyLogs works around a bug: Open fails if a crash has left a log with the size 0.
// https://github.com/dgraph-io/badger/issues/2207
func removeEmptyLogs() error {
	paths, err := filepath.Glob("/data/*")
	for _, path := range paths {
		if info, e := os.Stat(path); e == nil && info.Size() == 0 && slices.Contains([]string{".mem", ".vlog"}, filepath.Ext(path)) {
			err = errors.Join(err, os.Remove(path))
		}
	}
	return err
}

var countKey, recordPrefix = []byte("count"), []byte("record ")

func (s store) Commit(n int, record []byte) error {
	return s.Update(func(tx *badger.Txn) error {
		return errors.Join(tx.Set(fmt.Appendf(nil, "%s%06d", recordPrefix, n), record), tx.Set(countKey, fmt.Append(nil, n)))
	})
}

func (s store) Load() (count int, records [][]byte, err error) {
	err = s.View(func(tx *badger.Txn) error {
		it := tx.NewIterator(badger.IteratorOptions{})
		defer it.Close()
		for it.Rewind(); it.Valid(); it.Next() {
			value, err := it.Item().ValueCopy(nil)
			if err == nil && it.ValidForPrefix(recordPrefix) {
				records = append(records, value)
			} else if err == nil {
				count, err = strconv.Atoi(string(value))
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	return count, records, err
}
