// Package images keeps prepared disks, in memory and between test runs.
package images

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"distsim/internal/atomicfile"
	"distsim/internal/guests/build"
	"distsim/internal/guests/hostfile"
	"distsim/internal/guests/system"
	"distsim/internal/guests/tracee"
	"distsim/internal/guests/tracer"
	"distsim/internal/kernel/volume"
	"distsim/internal/semantics"
)

// version begins each entry, and is a part of its key. Raise it when the format changes, or when code outside
// the tracer and the system layer makes a preparation leave other files.
const version = "distsim image 1\n"

// simulator identifies the code that answers the system calls of a preparation.
var simulator = sync.OnceValue(func() string {
	return codeDigest(semantics.Sources) + codeDigest(system.Sources) + codeDigest(tracer.Sources) + codeDigest(tracee.Sources)
})

// codeDigest covers all files but tests.
func codeDigest(embedded fs.FS) string {
	var all []byte
	_ = fs.WalkDir(embedded, ".", func(name string, _ fs.DirEntry, _ error) error { // it cannot fail
		if code, err := fs.ReadFile(embedded, name); err == nil && !strings.HasSuffix(name, "_test.go") {
			all = append(all, code...)
		}
		return nil
	})
	return fmt.Sprintf("%016x", hostfile.Sum(all))
}

// An Image is a prepared disk.
type Image struct {
	Files  *volume.Image
	Digest uint64
}

// A Recipe says how to make an image.
type Recipe struct {
	Key string // all that the result depends on, except mounted files

	// Run returns a snapshot of the disk, and the digests of the mounted files that it has used, by their paths in the node.
	Run func() (snapshot []byte, used map[string]uint64, err error)

	// Digest is that of a mounted file as it is now.
	Digest func(path string) uint64
}

var made sync.Map // a key and a place → func() (*Image, error)

// Get makes or loads an image once for each process. place tells recipes apart that mount different real files under
// the same paths.
func Get(r Recipe, place string) (*Image, error) {
	once, _ := made.LoadOrStore([2]string{r.Key, place}, sync.OnceValues(func() (*Image, error) {
		folder, unlock, err := build.LockFolder("image", version, simulator(), r.Key)
		if err != nil {
			return nil, err
		}
		defer unlock()
		return r.cached(filepath.Join(folder, "image"))
	}))
	return once.(func() (*Image, error))()
}

// cached loads an entry, or makes it anew if it is missing, damaged or out of date.
func (r Recipe) cached(file string) (*Image, error) {
	if image, err := parse(r.load(file)); err == nil {
		return image, nil
	}
	snapshot, used, err := r.Run()
	if err != nil {
		return nil, err
	}
	if err := store(file, snapshot, used); err != nil {
		fmt.Fprintf(os.Stderr, "guest: cannot cache an image, so the next test prepares it again: %v\n", err)
	}
	return parse(snapshot)
}

func parse(snapshot []byte) (*Image, error) {
	files, err := volume.ParseImage(snapshot)
	if err != nil {
		return nil, err
	}
	return &Image{files, hostfile.Sum(snapshot)}, nil
}

// store writes the version, a line of JSON with the used files, the snapshot, and a checksum of all that.
func store(file string, snapshot []byte, used map[string]uint64) error {
	list, _ := json.Marshal(used) // it has only strings and numbers
	entry := append(fmt.Appendf(nil, "%s%s\n", version, list), snapshot...)
	return atomicfile.Write(file, binary.BigEndian.AppendUint64(entry, hostfile.Sum(entry)), 0o600)
}

// load returns what store was given, or nil unless the entry is good.
func (r Recipe) load(file string) []byte {
	entry, err := os.ReadFile(file)
	end := len(entry) - 8
	if err != nil || end < 0 || binary.BigEndian.Uint64(entry[end:]) != hostfile.Sum(entry[:end]) {
		return nil
	}
	entry, known := bytes.CutPrefix(entry[:end], []byte(version))
	list, snapshot, _ := bytes.Cut(entry, []byte{'\n'})
	var used map[string]uint64
	if !known || json.Unmarshal(list, &used) != nil {
		return nil
	}
	for path, digest := range used {
		if r.Digest(path) != digest {
			return nil
		}
	}
	return snapshot
}
