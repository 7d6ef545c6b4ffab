// Pebble2 runs the workload on Pebble v2.
package main

import (
	"context"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/objstorage/objstorageprovider"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"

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
	f, err := vfs.Default.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, err
	}
	return sstable.NewWriter(objstorageprovider.NewFileWritable(f), sstable.WriterOptions{TableFormat: d.TableFormat()}), nil
}

func (d db) Ingest(path string) error            { return d.DB.Ingest(context.Background(), []string{path}) }
func (d db) Compact(from, to []byte) error       { return d.DB.Compact(context.Background(), from, to, true) }
func (d db) Checkpoint(dir string) error         { return d.DB.Checkpoint(dir, pebble.WithFlushedWAL()) }
func (d db) NewIter() (workload.Iterator, error) { return d.DB.NewIter(nil) }
