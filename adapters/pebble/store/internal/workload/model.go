package workload

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
)

// A model is what a database holds after some batches. Each batch is a function of a random seed, and stores that
// seed under its number. So the database itself says which batches it should be the result of.
type model struct {
	batches int
	data    map[string]string
}

// A Write is one entry of a batch.
type Write struct {
	kind       kind
	key, value string // the value of deleteRange is the end of the range
}

type kind int

const (
	set   kind = iota
	merge      // appends, and so reveals a batch that is replayed twice
	deleteKey
	deleteRange
)

// asTable is the bit of a seed whose batch fits a table: it only sets keys, in ascending order.
const asTable = 1

// next returns the batch of a seed, and applies it to the model.
func (m *model) next(seed uint64) []Write {
	m.batches++
	r := rand.New(rand.NewPCG(seed, 0))
	writes := []Write{{set, seedKey(m.batches), fmt.Sprint(seed)}}
	for k := r.IntN(40); k < 50; k += 1 + r.IntN(25) {
		w := Write{key: fmt.Sprintf("key/%02d", k), value: strings.Repeat(fmt.Sprintf("%08x", r.Uint32()), 1<<r.IntN(9))}
		switch n := r.IntN(50); {
		case n == 0:
			w.value = strings.Repeat(w.value, 20) // up to 40 KiB: more than a block of the log, or a small memtable
		case seed&asTable != 0:
		case n < 3:
			w.kind, w.value = deleteRange, fmt.Sprintf("key/%02d", k+1+r.IntN(10))
		case n < 10:
			w.kind = deleteKey
		case n < 20:
			w.kind = merge
		}
		writes = append(writes, w)
	}
	for _, w := range writes {
		m.apply(w)
	}
	return writes
}

func seedKey(batch int) string { return fmt.Sprintf("batch/%05d", batch) }

func (m *model) apply(w Write) {
	switch w.kind {
	case set:
		m.data[w.key] = w.value
	case merge:
		m.data[w.key] += w.value
	case deleteKey:
		delete(m.data, w.key)
	case deleteRange:
		maps.DeleteFunc(m.data, func(key, _ string) bool { return w.key <= key && key < w.value })
	}
}

// replay applies the batches whose seeds were found, up to the first gap.
func replay(found map[string]string) *model {
	m := &model{data: map[string]string{}}
	for {
		seed, err := strconv.ParseUint(found[seedKey(m.batches+1)], 10, 64)
		if err != nil {
			return m
		}
		m.next(seed)
	}
}

// differs returns the first key that is missing, extra or wrong, or "". No value is empty.
func (m *model) differs(found map[string]string) string {
	for _, key := range slices.Concat(slices.Sorted(maps.Keys(found)), slices.Sorted(maps.Keys(m.data))) {
		if found[key] != m.data[key] {
			return key
		}
	}
	return ""
}

// Batch is a *pebble.Batch, and O is pebble.WriteOptions.
type Batch[O any] interface {
	Set(key, value []byte, _ *O) error
	Merge(key, value []byte, _ *O) error
	Delete(key []byte, _ *O) error
	DeleteRange(from, to []byte, _ *O) error
	Commit(*O) error
	io.Closer
}

// Table is an *sstable.Writer.
type Table interface {
	Set(key, value []byte) error
	io.Closer
}

// Iterator is a *pebble.Iterator.
type Iterator interface {
	First() bool
	Valid() bool
	Next() bool
	Key() []byte
	Value() []byte
	io.Closer
}

// Commit fills a batch, commits it and closes it.
func Commit[O any](b Batch[O], writes []Write, options *O) error {
	for _, w := range writes {
		var err error
		switch key, value := []byte(w.key), []byte(w.value); w.kind {
		case set:
			err = b.Set(key, value, nil)
		case merge:
			err = b.Merge(key, value, nil)
		case deleteKey:
			err = b.Delete(key, nil)
		case deleteRange:
			err = b.DeleteRange(key, value, nil)
		}
		if err != nil {
			return err
		}
	}
	return errors.Join(b.Commit(options), b.Close())
}
