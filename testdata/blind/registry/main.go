// Registry stores artifacts. A client uploads a blob, which is named by its
// digest, and then points a tag at it. A collector removes old blobs that have
// no tag; a client that was too slow to set its tag is told so.
package main

import (
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"sync"
	"time"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
	"example.com/blind/internal/wal"
)

const (
	grace    = 500 * time.Millisecond // how long a blob may wait for its tag
	interval = 250 * time.Millisecond // between two collections
)

// A Tag points at a blob.
type Tag struct{ Name, Digest string }

// An Artifact is a tag's digest, which is empty for an unknown tag, and its blob.
type Artifact struct {
	Digest  string
	Content []byte
}

type registry struct {
	blobs, uploads string // directories

	mu       sync.Mutex
	log      *wal.Log
	tags     map[string]string
	uploaded map[string]time.Time
}

func main() {
	dir := flag.String("data", "/data", "data directory")
	flag.Parse()
	r := open(*dir)
	go func() {
		for range time.Tick(interval) {
			r.collect()
		}
	}()
	rpc.Handle("upload", r.upload)
	rpc.Handle("tag", r.tag)
	rpc.Handle("pull", r.pull)
	rpc.Serve()
}

func open(dir string) *registry {
	r := &registry{
		blobs:    filepath.Join(dir, "blobs"),
		uploads:  filepath.Join(dir, "uploads"),
		tags:     map[string]string{},
		uploaded: map[string]time.Time{},
	}
	wal.Must(os.RemoveAll(r.uploads))
	wal.Must(os.MkdirAll(r.uploads, 0o755))
	wal.Must(os.MkdirAll(r.blobs, 0o755))
	wal.SyncDir(r.blobs)
	r.log = wal.Open(filepath.Join(dir, "tags.log"), func(t Tag) { r.tags[t.Name] = t.Digest })
	files, err := os.ReadDir(r.blobs)
	wal.Must(err)
	for _, f := range files {
		r.uploaded[f.Name()] = time.Now()
	}
	return r
}

func digestOf(content []byte) string { return fmt.Sprintf("%.12x", sha256.Sum256(content)) }

func (r *registry) upload(content []byte) (string, error) {
	f, err := os.CreateTemp(r.uploads, "blob")
	wal.Must(err)
	_, err = f.Write(content)
	wal.Must(err)
	if !bug.On("rename-unsynced") {
		wal.Must(f.Sync())
	}
	wal.Must(f.Close())
	digest := digestOf(content)
	r.mu.Lock()
	defer r.mu.Unlock()
	wal.Must(os.Rename(f.Name(), filepath.Join(r.blobs, digest)))
	wal.SyncDir(r.blobs)
	r.uploaded[digest] = time.Now()
	return digest, nil
}

// tag sets a tag. It returns false if the blob does not exist.
func (r *registry) tag(t Tag) (bool, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, ok := r.uploaded[t.Digest]; !ok {
		return false, nil
	}
	r.log.Append(t)
	r.log.Sync()
	r.tags[t.Name] = t.Digest
	return true, nil
}

func (r *registry) pull(name string) (Artifact, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	digest := r.tags[name]
	if digest == "" {
		return Artifact{}, nil
	}
	content, err := os.ReadFile(filepath.Join(r.blobs, digest))
	if errors.Is(err, fs.ErrNotExist) {
		log.Printf("blob %s of %s is missing", digest, name)
		err = nil
	}
	return Artifact{digest, content}, err
}

// tagged returns the blobs that have a tag. The caller holds the lock.
func (r *registry) tagged() map[string]bool {
	live := map[string]bool{}
	for _, digest := range r.tags {
		live[digest] = true
	}
	return live
}

// collect marks and sweeps. It takes the lock for one blob at a time, so that
// it does not hold up requests.
func (r *registry) collect() {
	r.mu.Lock()
	live := r.tagged()
	r.mu.Unlock()
	files, err := os.ReadDir(r.blobs)
	wal.Must(err)
	for _, f := range files {
		if !live[f.Name()] && r.sweep(f.Name()) {
			wal.SyncDir(r.blobs)
		}
	}
}

func (r *registry) sweep(digest string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.uploaded[digest]) < grace {
		return false
	}
	if !bug.On("stale-mark") && r.tagged()[digest] {
		return false
	}
	wal.Must(os.Remove(filepath.Join(r.blobs, digest)))
	delete(r.uploaded, digest)
	log.Printf("collected %s", digest)
	return true
}
