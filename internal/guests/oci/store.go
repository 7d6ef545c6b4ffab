package oci

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/gofrs/flock"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"

	"distsim/internal/atomicfile"
)

// storeLimit is the size beyond which the files that no process uses are removed, the least recently used first.
const storeLimit = 16 << 30

// The kinds of files. Each name has the version of the format, a kind and a digest.
const (
	version = "v1-"

	indexKind, packKind, aliasKind, nameKind, partialKind = "index-", "pack-", "alias-", "name-", "partial-"
)

// A store is a folder that only the user can read. Any number of processes share it. A file appears whole or not at all,
// and ends with a summary, the offset of that, and a checksum of both.
type store string

const trailerSize = 8 + 4

// Location is the user's folder of images, whether or not it exists.
func Location() (string, error) {
	dir, err := os.UserCacheDir()
	return filepath.Join(dir, "distsim", "containers"), err
}

func openStore() (store, error) {
	dir, err := Location()
	if err == nil {
		err = os.MkdirAll(dir, 0o700)
	}
	if err == nil {
		err = os.Chmod(dir, 0o700)
	}
	if err != nil {
		return "", fmt.Errorf("there is no cache folder to unpack it into (%w); set XDG_CACHE_HOME", err)
	}
	return store(dir), nil
}

func (s store) path(kind, digest string) string { return filepath.Join(string(s), version+kind+digest) }

// write makes a file. fill writes its content, leaves the offset after that, and returns the summary.
func (s store) write(kind, digest string, fill func(*os.File) (summary []byte, err error)) error {
	f, err := atomicfile.Create(string(s), version+partialKind, 0o600)
	if err != nil {
		return err
	}
	defer f.Discard()
	summary, err := fill(f.File)
	if err != nil {
		return err
	}
	at, err := f.Seek(0, io.SeekCurrent)
	if err != nil {
		return err
	}
	end := binary.BigEndian.AppendUint64(summary, uint64(at))
	_, err = f.Write(binary.BigEndian.AppendUint32(end, crc32.ChecksumIEEE(end)))
	if err = errors.Join(err, f.Sync()); err != nil { // no checksum covers the content
		return err
	}
	final := s.path(kind, digest)
	if _, valid := summaryOf(final); valid { // another process was faster, and may hold it
		return nil
	}
	return f.Commit(final)
}

func summaryOf(file string) (summary []byte, valid bool) {
	const most = 2 * maxNameBytes
	f, err := os.Open(file)
	if err != nil {
		return nil, false
	}
	defer f.Close()
	var trailer [trailerSize]byte
	end, err := f.Seek(-trailerSize, io.SeekEnd)
	if _, failed := io.ReadFull(f, trailer[:]); err != nil || failed != nil {
		return nil, false
	}
	at := binary.BigEndian.Uint64(trailer[:])
	if at > uint64(end) || uint64(end)-at > most {
		return nil, false
	}
	covered := make([]byte, uint64(end)-at+8)
	if _, err := f.ReadAt(covered, int64(at)); err != nil {
		return nil, false
	}
	return covered[:len(covered)-8], crc32.ChecksumIEEE(covered) == binary.BigEndian.Uint32(trailer[8:])
}

var held sync.Map // a path → *flock.Flock

// hold returns the summary of a valid file, and protects that from eviction until this process ends.
func (s store) hold(kind, digest string) (summary []byte, valid bool) {
	file := s.path(kind, digest)
	lock := flock.New(file, flock.SetFlag(os.O_RDONLY))
	if err := lock.RLock(); errors.Is(err, fs.ErrNotExist) { // without locks it is only not protected
		return nil, false
	}
	summary, valid = summaryOf(file)
	if !valid {
		lock.Close()
		return nil, false
	}
	if earlier, was := held.Swap(file, lock); was {
		earlier.(*flock.Flock).Close()
	}
	s.noteUse(file)
	return summary, true
}

// noteUse dates a file of its own, since the cache of boots takes a pack with other times for another one.
func (store) noteUse(file string) { _ = os.WriteFile(file+usedSuffix, []byte{'\n'}, 0o600) } // at worst it is evicted early

const usedSuffix = ".used"

// alias remembers the digest of the configuration for the id of a tool or a registry. With containerd, Docker's is that of a manifest.
func (s store) alias(toolID, id string) {
	if toolID != "" && toolID != id {
		_ = s.write(aliasKind, toolID, func(*os.File) ([]byte, error) { return []byte(id), nil }) // or else it is saved again
	}
}

func (s store) idOf(toolID string) string {
	if id, ok := s.hold(aliasKind, toolID); ok {
		return string(id)
	}
	return toolID
}

func nameKey(ref name.Reference) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(ref.Name()))) }

// rememberName replaces the digest of the manifest that a registry has given for a name.
func (s store) rememberName(ref name.Reference, digest string) {
	_ = os.Remove(s.path(nameKind, nameKey(ref)))                                                      // it need not exist
	_ = s.write(nameKind, nameKey(ref), func(*os.File) ([]byte, error) { return []byte(digest), nil }) // or else it is pulled again
}

// manifestOf returns the digest in a name, or else the remembered one, and reports whether the store has that image.
func (s store) manifestOf(ref name.Reference) (digest v1.Hash, isCached bool) {
	text := ref.Identifier()
	if _, isTag := ref.(name.Tag); isTag {
		hex, _ := s.hold(nameKind, nameKey(ref))
		text = "sha256:" + string(hex)
	}
	digest, err := v1.NewHash(text)
	if err == nil {
		_, isCached = s.load(s.idOf(digest.Hex))
	}
	return digest, isCached
}

type storedFile struct {
	path string
	size int64
	used time.Time
}

// files lists all, also those that are being written, or whose writer was killed.
func (s store) files() (all []storedFile, size int64) {
	entries, _ := os.ReadDir(string(s)) // it need not exist
	for _, e := range entries {
		info, err := e.Info()
		if err != nil || !strings.HasPrefix(e.Name(), version) || strings.HasSuffix(e.Name(), usedSuffix) {
			continue
		}
		f := storedFile{filepath.Join(string(s), e.Name()), info.Size(), info.ModTime()}
		if used, err := os.Stat(f.path + usedSuffix); err == nil {
			f.used = used.ModTime()
		}
		all = append(all, f)
		size += f.size
	}
	return all, size
}

// trim removes files that no process holds until the rest is within a limit, and those of writers that were killed.
func (s store) trim(limit int64) {
	const longestPause = 10 * time.Minute // of a writer
	all, size := s.files()
	slices.SortFunc(all, func(a, b storedFile) int { return a.used.Compare(b.used) })
	for _, f := range all {
		due := size > limit
		if strings.HasPrefix(filepath.Base(f.path), version+partialKind) {
			due = time.Since(f.used) > longestPause
		}
		if due && evict(f.path) {
			size -= f.size
		}
	}
}

func evict(file string) (removed bool) {
	lock := flock.New(file, flock.SetFlag(os.O_RDONLY))
	defer lock.Close()
	if free, err := lock.TryLock(); !free && err == nil {
		return false
	}
	_ = os.Remove(file + usedSuffix) // it need not exist
	return os.Remove(file) == nil
}

// Size is that of the unpacked images in a folder, in bytes.
func Size(dir string) int64 {
	_, size := store(dir).files()
	return size
}

// Clear removes the images of a folder that no command is using.
func Clear(dir string) { store(dir).trim(-1) }
