package images

import (
	"fmt"
	"path/filepath"
	"sync"

	"distsim/internal/atomicfile"
	"distsim/internal/guests/build"
	"distsim/internal/guests/hostfile"
	"distsim/internal/kernel/volume"
)

var extracted sync.Map // a key, a place and a name → func() (string, error)

// File is like [Get], but keeps only one file of the image's root folder, and returns its real path. Nodes that mount
// it share its pages, whereas each boot would copy it from a disk.
func File(r Recipe, place, name string) (string, error) {
	once, _ := extracted.LoadOrStore([3]string{r.Key, place, name}, sync.OnceValues(func() (string, error) {
		folder, unlock, err := build.LockFolder("file", version, simulator(), r.Key, place, name)
		if err != nil {
			return "", err
		}
		defer unlock()
		file := filepath.Join(folder, name)
		return file, r.cachedFile(file)
	}))
	return once.(func() (string, error))()
}

// cachedFile makes a file anew if it is missing, damaged or out of date. An entry beside it has its digest.
func (r Recipe) cachedFile(file string) error {
	entry := file + ".entry"
	if string(r.load(entry)) == fmt.Sprint(hostfile.Digest(file)) {
		return nil
	}
	snapshot, used, err := r.Run()
	if err != nil {
		return err
	}
	image, err := volume.ParseImage(snapshot)
	if err != nil {
		return err
	}
	content, ok := image.File(filepath.Base(file))
	if !ok {
		return fmt.Errorf("the program has not written /%s", filepath.Base(file))
	}
	if err := atomicfile.Write(file, content, 0o600); err != nil {
		return err
	}
	return store(entry, fmt.Append(nil, hostfile.Sum(content)), used)
}
