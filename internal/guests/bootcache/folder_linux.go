package bootcache

import (
	"bufio"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"distsim/internal/atomicfile"
)

// makePrivate reports whether a folder is the user's own, and closes it to others.
func makePrivate(dir string) bool {
	var st syscall.Stat_t
	if syscall.Stat(dir, &st) != nil || int(st.Uid) != os.Geteuid() {
		return false
	}
	return st.Mode&0o077 == 0 || os.Chmod(dir, 0o700) == nil
}

// A Folder has the files of one key. Trouble with any of them only makes it look absent.
type Folder struct {
	cache  Cache
	path   string
	mapped [][]byte
}

// Folder returns that of a key, which need not exist.
func (c Cache) Folder(key []byte) Folder {
	return Folder{cache: c, path: filepath.Join(c.Dir, fmt.Sprintf("%.*x", keySize, sha256.Sum256(key)))}
}

// Names lists the files.
func (f *Folder) Names() []string { return List(f.path) }

// List returns the names in a directory. One that is not readable looks empty.
func List(dir string) (names []string) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

// A file ends with the CRC-32C of its name and its content.
const sumSize = 4

func addToSum(sum uint32, b []byte) uint32 {
	return crc32.Update(sum, crc32.MakeTable(crc32.Castagnoli), b)
}

// Read returns the content of a file until Release, or nil. It removes one that is damaged.
func (f *Folder) Read(name string) []byte {
	path := filepath.Join(f.path, name)
	file, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer file.Close()
	var b []byte
	if info, err := file.Stat(); err == nil && info.Size() > sumSize {
		b, _ = syscall.Mmap(int(file.Fd()), 0, int(info.Size()), syscall.PROT_READ, syscall.MAP_SHARED|syscall.MAP_POPULATE)
	}
	if b == nil {
		f.Discard(name)
		return nil
	}
	f.mapped = append(f.mapped, b)
	content := b[:len(b)-sumSize]
	if addToSum(addToSum(0, []byte(name)), content) != binary.LittleEndian.Uint32(b[len(content):]) {
		f.Discard(name)
		return nil
	}
	_ = os.Chtimes(path, time.Time{}, time.Now()) // at worst it is removed early
	return content
}

// Release frees all that Read has returned.
func (f *Folder) Release() {
	for _, b := range f.mapped {
		_ = syscall.Munmap(b) // it is a whole mapping
	}
	f.mapped = nil
}

// Discard removes a file that cannot be used, and counts it.
func (f *Folder) Discard(name string) {
	if os.Remove(filepath.Join(f.path, name)) == nil {
		f.countDiscard()
	}
}

// DiscardAll removes all files, and counts them as one entry.
func (f *Folder) DiscardAll() {
	if len(f.Names()) == 0 { // another process has discarded them
		return
	}
	_ = os.RemoveAll(f.path) // a later run discards what is left
	f.countDiscard()
}

func (f *Folder) countDiscard() {
	file, err := os.OpenFile(filepath.Join(f.cache.Dir, discardsFile), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	if err != nil {
		return
	}
	defer file.Close()
	_, _ = file.WriteString(".") // trouble with the cache never fails a run
}

// A Writer makes a file, which others see only after Commit. After an error all writes fail.
type Writer struct {
	*bufio.Writer
	sink sink
	name string
}

// A sink is the temporary file behind a Writer.
type sink struct {
	folder *Folder
	file   *atomicfile.File // nil until the first write
	size   int64
	sum    uint32
}

// Create begins a file. Nothing reaches the disk before it has some size.
func (f *Folder) Create(name string) *Writer {
	w := &Writer{sink: sink{folder: f, sum: addToSum(0, []byte(name))}, name: name}
	w.Writer = bufio.NewWriterSize(&w.sink, 256<<10)
	return w
}

var errNoRoom = errors.New("the cache has no room")

func (s *sink) Write(b []byte) (n int, err error) {
	const reserve = 1 << 30 // of the disk, which the cache leaves to others
	f := s.folder
	var disk syscall.Statfs_t
	if s.size+int64(len(b)) > f.cache.Limit/2 || syscall.Statfs(f.cache.Dir, &disk) != nil || disk.Bavail*uint64(disk.Bsize) < reserve {
		return 0, errNoRoom
	}
	if s.file == nil {
		_ = os.Mkdir(f.path, 0o700) // it may exist
		if s.file, err = atomicfile.Create(f.path, "partial-", 0o600); err != nil {
			return 0, err
		}
	}
	s.size += int64(len(b))
	s.sum = addToSum(s.sum, b)
	return s.file.Write(b)
}

// Size is how much has been written.
func (w *Writer) Size() int64 { return w.sink.size + int64(w.Buffered()) }

// Commit reports whether the file is now in the cache. It does not sync: the checksum shows what a power loss has left out.
func (w *Writer) Commit() bool {
	s := &w.sink
	err := w.Flush()
	if err == nil {
		_, err = s.Write(binary.LittleEndian.AppendUint32(nil, s.sum))
	}
	if err != nil || s.file.Commit(filepath.Join(s.folder.path, w.name)) != nil {
		w.Abandon()
		return false
	}
	const trims = 128 // for each limit of bytes written, on average: to list the cache costs more than a small file
	if c := s.folder.cache; s.size >= rand.Int64N(c.Limit/trims+1) {
		c.Trim()
	}
	return true
}

// Abandon removes what has been written.
func (w *Writer) Abandon() {
	if f := w.sink.file; f != nil {
		f.Discard()
	}
}
