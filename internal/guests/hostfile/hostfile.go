// Package hostfile identifies the content of the real files that native programs read.
package hostfile

import (
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"sync"
)

// A version is a file as long as it is not modified.
type version struct {
	path        string
	size, mtime int64
}

var digests sync.Map // version → func() (uint64, error)

// Digest is a checksum of a file's bytes, or of the names in a directory. It is 0 for what cannot be read. It detects
// accidental changes only. A process reads each version of a file once.
func Digest(path string) uint64 {
	info, err := os.Stat(path)
	if err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return 0
	}
	v := version{path, info.Size(), info.ModTime().UnixNano()}
	once, _ := digests.LoadOrStore(v, sync.OnceValues(func() (uint64, error) { return read(path, info) }))
	sum, err := once.(func() (uint64, error))()
	if err != nil {
		digests.Delete(v)
		return 0
	}
	return sum
}

func read(path string, info fs.FileInfo) (uint64, error) {
	sum := empty
	if info.IsDir() {
		entries, err := os.ReadDir(path)
		for _, e := range entries {
			fmt.Fprint(&sum, e.Name(), "/")
		}
		return uint64(sum), err
	}
	f, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	_, err = io.Copy(&sum, f)
	return uint64(sum), err
}

// Sum is the Digest of a file with this content.
func Sum(content []byte) uint64 { return uint64(empty.add(content)) }

// A checksum is two CRCs, both of which processors compute at gigabytes a second. Libraries can have 100 MB.
type checksum uint64

const empty checksum = 1

func (c checksum) add(b []byte) checksum {
	return checksum(crc32.Update(uint32(c>>32), crc32.IEEETable, b))<<32 | checksum(crc32.Update(uint32(c), crc32.MakeTable(crc32.Castagnoli), b))
}

func (c *checksum) Write(b []byte) (int, error) {
	*c = c.add(b)
	return len(b), nil
}
