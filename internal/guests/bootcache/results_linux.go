package bootcache

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strings"
	"syscall"
	"time"
)

// resultFormat is the version of resultFile, and a part of its key. That file has each input as its aspect, its path, a NUL
// and its fingerprint; then a NUL, and the data.
const resultFormat = "distsim result 1"

// Writable reports whether the cache is on, and can get new entries.
func (c Cache) Writable() bool {
	const writeAndSearch = 3
	return syscall.Access(c.Dir, writeAndSearch) == nil
}

func (c Cache) resultFolder(key string) Folder {
	var kernel syscall.Utsname
	_ = syscall.Uname(&kernel) // it cannot fail
	return c.Folder(fmt.Append(nil, resultFormat, kernel.Release, kernel.Version, key))
}

// SaveResult keeps data that follows from a key and some inputs, in place of any earlier result for that key.
func (c Cache) SaveResult(key string, data []byte, inputs Inputs) {
	var entry []byte
	for in, seen := range inputs {
		if seen == Unstable {
			return
		}
		entry = fmt.Appendf(entry, "%c%s\x00", in.Aspect, in.Path)
		entry = binary.LittleEndian.AppendUint64(entry, uint64(seen))
	}
	folder := c.resultFolder(key)
	w := folder.Create(resultFile)
	fmt.Fprintf(w, "%s\x00%s", entry, data)
	w.Commit()
}

// LoadResult returns the data for a key, if none of its inputs has changed.
func (c Cache) LoadResult(key string) (data []byte, ok bool) {
	const fingerprintSize = 8
	folder := c.resultFolder(key)
	defer folder.Release()
	entry := folder.Read(resultFile)
	for {
		name, rest, found := bytes.Cut(entry, []byte{0})
		if len(name) == 0 {
			return bytes.Clone(rest), found
		}
		in := Input{Aspect(name[0]), string(name[1:])}
		if len(rest) < fingerprintSize || in.current() != Fingerprint(binary.LittleEndian.Uint64(rest)) {
			return nil, false
		}
		entry = rest[fingerprintSize:]
	}
}

func (in Input) current() Fingerprint {
	if in.Aspect == Listing {
		return OfListing(List(in.Path))
	}
	st := Status(in.Path)
	if in.Aspect == Type {
		return OfType(&st)
	}
	return OfContent(&st)
}

// Status does not follow a symbolic link. It is zero for a path that cannot be reached.
func Status(path string) (st syscall.Stat_t) {
	_ = syscall.Lstat(path, &st) // a failure leaves it zero
	return st
}

// OfType is the fingerprint of the aspect Type.
func OfType(st *syscall.Stat_t) Fingerprint {
	kind := st.Mode & syscall.S_IFMT
	if kind == syscall.S_IFLNK {
		return OfContent(st)
	}
	return highestBit | Fingerprint(kind)
}

// OfContent is the fingerprint of the aspect Content. It relies on the change time, which programs cannot set. That advances
// in ticks, so a file that has changed in the current one is Unstable.
func OfContent(st *syscall.Stat_t) Fingerprint {
	tick := 20 * time.Millisecond
	if st.Ctim.Nsec == 0 { // its file system keeps only seconds
		tick += 2 * time.Second
	}
	if time.Since(time.Unix(st.Ctim.Unix())) < tick {
		return Unstable
	}
	return fingerprintOf(fmt.Append(nil, st.Dev, st.Ino, st.Mode, st.Size, st.Mtim.Nano(), st.Ctim.Nano()))
}

// OfListing is the fingerprint of the aspect Listing.
func OfListing(names []string) Fingerprint { return fingerprintOf([]byte(strings.Join(names, "/"))) }

const highestBit = 1 << 63

func fingerprintOf(b []byte) Fingerprint {
	sum := sha256.Sum256(b)
	return highestBit | Fingerprint(binary.LittleEndian.Uint64(sum[:]))
}
