//go:build linux && amd64 && !distsim_guest

package checkpoint

import (
	"crypto/sha256"
	"fmt"
	"io"
	"unsafe"

	"distsim/internal/guests/tracee"
)

// format is the version of the files. It is a part of every key, so no other version reads them.
const format = "distsim checkpoints 1"

const tapeSuffix, snapshotSuffix = ".tape", ".snapshot"

// A position is a hash of the operations of a session so far.
type position uint64

func (p position) after(op tracee.Op, id tracee.ID, in []byte) position {
	var sum [sha256.Size]byte
	h := sha256.New()
	h.Write(tracee.BytesOf(&header{position: p, op: op, id: id}))
	h.Write(in)
	return tracee.As[position](h.Sum(sum[:0]))
}

func (p position) name(suffix string) string { return fmt.Sprintf("%016x%s", uint64(p), suffix) }

// A tape is a row of operations, each as a header, its input and its output.
type tape []byte

type header struct {
	position        position // after the operation
	op              tracee.Op
	id              tracee.ID
	inSize, outSize uint64
	cost            uint32 // in nanoseconds
	_               uint32
}

type entry struct {
	header
	in, out []byte
}

// next returns the first operation, and the others.
func (t tape) next() (e entry, rest tape) {
	e.header = tracee.As[header](t)
	t = t[unsafe.Sizeof(e.header):]
	e.in, t = t[:e.inSize], t[e.inSize:]
	e.out = t[:e.outSize]
	return e, t[e.outSize:]
}

// writeEntry reports whether it has.
func writeEntry(w io.Writer, h header, in, out []byte) bool {
	h.inSize, h.outSize = uint64(len(in)), uint64(len(out))
	for _, part := range [...][]byte{tracee.BytesOf(&h), in, out} {
		if _, err := w.Write(part); err != nil {
			return false
		}
	}
	return true
}
