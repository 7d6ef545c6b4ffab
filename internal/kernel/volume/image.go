package volume

import (
	"encoding/binary"
	"errors"
	"slices"
)

// An Image is what was visible on a volume. It never changes, and shares its bytes with the volumes made from it.
type Image struct {
	entries []imageEntry // in the order of List
	next    int64
}

type imageEntry struct {
	Entry
	extents []extent // with the first name of a file
}

// ownerMark stands in a snapshot in place of the number of a file, before the owner of the latest entry.
const ownerMark = -1

// Snapshot encodes all that is visible, for [ParseImage].
func (v *Volume) Snapshot() []byte {
	b := binary.AppendVarint(make([]byte, 0, v.written+v.written/16), v.next)
	put := func(data []byte, numbers ...int64) {
		for _, n := range append(numbers, int64(len(data))) {
			b = binary.AppendVarint(b, n)
		}
		b = append(b, data...)
	}
	v.List(
		func(e Entry) {
			put([]byte(e.Name), e.File, e.Dir, int64(e.Mode), e.Size, e.Time)
			if e.Owner != 0 {
				b = binary.AppendVarint(binary.AppendVarint(b, ownerMark), e.Owner)
			}
		},
		func(_, off int64, data []byte) { put(data, 0, off) }, // no file has the number 0
	)
	return b
}

// ParseImage decodes a snapshot, which must not change afterwards. The caller protects it with a checksum.
func ParseImage(snapshot []byte) (*Image, error) {
	r := imageReader{rest: snapshot}
	image := &Image{next: r.number()}
	for len(r.rest) > 0 {
		file := r.number()
		if file > 0 || len(image.entries) == 0 {
			e := Entry{File: file, Dir: r.number(), Mode: uint32(r.number()), Size: r.number(), Time: r.number(), Name: string(r.bytes())}
			image.entries = append(image.entries, imageEntry{Entry: e})
			continue
		}
		last := &image.entries[len(image.entries)-1]
		if file == ownerMark {
			last.Owner = r.number()
		} else {
			last.extents = append(last.extents, extent{r.number(), r.bytes()})
		}
	}
	if r.failed || len(image.entries) == 0 || image.entries[0].File != Root {
		return nil, errors.New("a malformed disk image")
	}
	return image, nil
}

// File returns the content of a file in the root directory, and whether there is one.
func (image *Image) File(name string) ([]byte, bool) {
	for _, e := range image.entries {
		if e.Dir == Root && e.Name == name {
			data := make([]byte, e.Size)
			for _, x := range e.extents {
				copy(data[x.off:], x.data)
			}
			return data, true
		}
	}
	return nil, false
}

type imageReader struct {
	rest   []byte
	failed bool
}

func (r *imageReader) number() int64 {
	n, size := binary.Varint(r.rest)
	if size <= 0 {
		*r = imageReader{failed: true}
		return 0
	}
	r.rest = r.rest[size:]
	return n
}

func (r *imageReader) bytes() (b []byte) {
	n := r.number()
	if n < 0 || n > int64(len(r.rest)) {
		*r = imageReader{failed: true}
		return nil
	}
	b, r.rest = r.rest[:n:n], r.rest[n:]
	return b
}

// NewFrom returns a volume on which the files of an image are durable. For nil it is empty.
func NewFrom(image *Image) *Volume {
	if image == nil {
		return New()
	}
	inodes := make(map[int64]*inode, len(image.entries))
	for _, e := range image.entries {
		dir := inodes[e.Dir]
		if inodes[e.File] == nil {
			inodes[e.File] = e.inode(dir)
		}
		if dir != nil {
			dir.setEntry(e.Name, inodes[e.File])
		}
	}
	return &Volume{root: inodes[Root], next: image.next}
}

func (e imageEntry) inode(dir *inode) *inode {
	n := newInode(e.File, e.Mode, e.Time)
	for s := range n.sides {
		f := &n.sides[s]
		f.content, f.parent, f.name = content{e.Size, slices.Clone(e.extents)}, dir, e.Name
		f.owner = e.Owner
	}
	return n
}
