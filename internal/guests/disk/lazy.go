package disk

import (
	"encoding/binary"
	"iter"
	"slices"

	"distsim/internal/guests/system/wire"
	"distsim/internal/kernel/volume"
)

// list tells the guest of all files, and returns the next free inode. If lazy, the content of regular files waits for Load.
func (d *Disk) list(lazy bool) (next int64) {
	withheld := false // the content of the latest entry
	return d.volume.List(func(e volume.Entry) {
		m := wire.NewEntry(e.Dir, e.Name, e.File, e.Mode)
		m.N, m.Time = e.Size, e.Time
		if e.Owner != 0 {
			m.Data = binary.LittleEndian.AppendUint64(nil, uint64(e.Owner))
		}
		if withheld = lazy && e.Mode&volume.TypeMask == volume.Regular; withheld {
			m.Errno = 1
		}
		d.tell(m)
	}, func(file, off int64, data []byte) {
		if !withheld {
			d.tellContent(file, off, data)
		}
	})
}

// Load answers wire.Load.
func (d *Disk) Load(file, from int64) []byte { return d.batch(file, d.volume.Extents(file, from)) }

// Bypass answers wire.Bypass.
func (d *Disk) Bypass(m *wire.Message) []byte {
	return d.batch(m.ID, d.volume.Bypass(m.ID, m.N, m.N+m.Length(), m.Evicts()))
}

// batch has as much of some content as fits into an answer. It is good until the next call.
func (d *Disk) batch(file int64, content iter.Seq2[int64, []byte]) []byte {
	const size = len(wire.Mailbox{}.Answer)
	if d.loaded == nil {
		d.loaded = make([]byte, 0, size)
	}
	batch := d.loaded
	for off, data := range content {
		for part := range slices.Chunk(data, size/8) {
			m := wire.Message{Kind: wire.Content, ID: file, N: off, Data: part}
			if !wire.Fits(batch, &m) {
				return batch
			}
			batch, off = wire.Append(batch, &m), off+int64(len(part))
		}
	}
	return batch
}
