// Package atomicfile writes a file whole or not at all: a reader sees the old file or the new one.
// It writes under a temporary name in the same folder, and then renames the file.
package atomicfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"

	"distsim/internal/child"
)

// Write is os.WriteFile in one step. It syncs the content first, so that a power loss leaves no empty file.
func Write(path string, data []byte, perm fs.FileMode) error {
	f, err := Create(filepath.Dir(path), ".distsim-", perm)
	if err != nil {
		return err
	}
	defer f.Discard()
	if _, err := f.Write(data); err != nil {
		return err
	}
	if err := f.Sync(); err != nil {
		return err
	}
	return f.Commit(path)
}

// A File is being written under its temporary name. Commit or Discard must follow; [child.Shutdown] also removes it.
type File struct{ *os.File }

// created counts the files, so that no name is used twice.
var created atomic.Uint64

// Create begins a file in a folder. Its temporary name is the prefix and PID-NUMBER, by which the caller can recognize
// what a killed process has left. The umask applies to perm.
func Create(dir, prefix string, perm fs.FileMode) (*File, error) {
	for {
		f, name := &File{}, filepath.Join(dir, fmt.Sprintf("%s%d-%d", prefix, os.Getpid(), created.Add(1)))
		_, err := child.Create(func() (_ string, err error) {
			f.File, err = os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_EXCL, perm)
			return name, err
		})
		if err == nil {
			return f, nil
		}
		if !errors.Is(err, fs.ErrExist) {
			return nil, err
		}
	}
}

// Commit closes the file, and puts it in the place of path. It does not sync. After an error the file is discarded.
func (f *File) Commit(path string) error {
	defer f.Discard()
	if err := f.Close(); err != nil {
		return err
	}
	return os.Rename(f.Name(), path)
}

// Discard closes and removes the file, unless it has been committed.
func (f *File) Discard() {
	f.Close()
	child.Remove(f.Name())
}
