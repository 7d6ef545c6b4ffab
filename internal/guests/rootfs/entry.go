package rootfs

import (
	"encoding/binary"
	"errors"
)

// The types in a mode, as Linux numbers them.
const (
	TypeMask  = 0o170000
	Directory = 0o040000
	Regular   = 0o100000
	Symlink   = 0o120000
	FIFO      = 0o010000
)

// PageSize divides the offset of each file in its pack, so that it can be mapped. Zeros follow it to the end of its last page.
const PageSize = 4096

// An Entry is a name in a directory. In the list of a layer, its Name is a clean absolute path, and a hard link has
// only that and a Target.
type Entry struct {
	Name   string
	Target string // of a symbolic link

	Mode, UID, GID int64
	Time           int64 // in seconds

	At, Size int64 // of a file's content in its pack, or of a directory's record in the index
	Layer    int64 // of that pack

	Number int64 // from 1; hard links have the same
	Links  int64
}

// Is reports whether the entry has a type.
func (e Entry) Is(kind int64) bool { return e.Mode&TypeMask == kind }

func (e *Entry) numbers() [9]*int64 {
	return [...]*int64{&e.Mode, &e.UID, &e.GID, &e.Time, &e.At, &e.Size, &e.Layer, &e.Number, &e.Links}
}

func (e *Entry) texts() [2]*string { return [...]*string{&e.Name, &e.Target} }

// Append encodes an entry. Names need not be UTF-8.
func Append(b []byte, e Entry) []byte {
	for _, n := range e.numbers() {
		b = binary.AppendUvarint(b, uint64(*n))
	}
	for _, text := range e.texts() {
		b = binary.AppendUvarint(b, uint64(len(*text)))
		b = append(b, *text...)
	}
	return b
}

var errMalformed = errors.New("its list of files is malformed")

// Decode is the inverse of a sequence of Append.
func Decode(b []byte) (entries []Entry, err error) {
	all, at := string(b), 0
	number := func() int64 {
		n, size := binary.Uvarint(b[at:])
		if size <= 0 || int64(n) < 0 {
			err = errMalformed
			return 0
		}
		at += size
		return int64(n)
	}
	for at < len(b) {
		var e Entry
		for _, n := range e.numbers() {
			*n = number()
		}
		for _, text := range e.texts() {
			size := number()
			if err != nil || size > int64(len(b)-at) {
				return nil, errMalformed
			}
			*text = all[at : at+int(size)]
			at += int(size)
		}
		entries = append(entries, e)
	}
	return entries, nil
}
