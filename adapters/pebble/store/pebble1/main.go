// Pebble1 runs the workload on Pebble v1, which has other import paths and signatures.
package main

import (
	"github.com/cockroachdb/pebble"
	"github.com/cockroachdb/pebble/objstorage/objstorageprovider"
	"github.com/cockroachdb/pebble/sstable"
	"github.com/cockroachdb/pebble/vfs"

	"distsim/adapters/pebble/store/internal/workload"
)

func main() { workload.Run(open) }

type db struct{ *pebble.DB }

func open(dir, options string, newestFormat bool) (workload.DB, error) {
	var o pebble.Options
	if newestFormat {
		o.FormatMajorVersion = pebble.FormatNewest
	}
	if err := o.Parse(options, nil); err != nil {
		return nil, err
	}
	d, err := pebble.Open(dir, &o)
	return db{d}, err
}

func (d db) Commit(writes []workload.Write, sync bool) error {
	return workload.Commit(d.NewBatch(), writes, &pebble.WriteOptions{Sync: sync})
}

func (d db) NewTable(path string) (workload.Table, error) {
	f, err := vfs.Default.Create(path)
	if err != nil {
		return nil, err
	}
	return sstable.NewWriter(objstorageprovider.NewFileWritable(f), sstable.WriterOptions{TableFormat: d.FormatMajorVersion().MaxTableFormat()}), nil
}

func (d db) Ingest(path string) error            { return d.DB.Ingest([]string{path}) }
func (d db) Compact(from, to []byte) error       { return d.DB.Compact(from, to, true) }
func (d db) Checkpoint(dir string) error         { return d.DB.Checkpoint(dir, pebble.WithFlushedWAL()) }
func (d db) NewIter() (workload.Iterator, error) { return d.DB.NewIter(nil) }
