package build

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// unusedFor is after how long a folder of the cache is removed.
const unusedFor = 5 * 24 * time.Hour

// cacheRoot holds overlays and executables between runs, so that the go command can skip what is up to date.
var cacheRoot = sync.OnceValues(func() (string, error) {
	root, err := cacheIn(os.UserCacheDir())
	if err != nil { // as in a container, whose user may have no home
		root, err = cacheIn(privateFolder(filepath.Join(os.TempDir(), fmt.Sprint("user-", os.Getuid()))))
	}
	if err != nil {
		return "", fmt.Errorf("there is no cache folder; set XDG_CACHE_HOME to one that is writable: %w", err)
	}
	trim(root, time.Now().Add(-unusedFor))
	return root, nil
})

// cacheIn makes the cache in a folder, unless finding that has failed.
func cacheIn(folder string, err error) (string, error) {
	if err != nil {
		return "", err
	}
	root := filepath.Join(folder, "distsim", "guests")
	if err := os.MkdirAll(root, 0o700); err != nil {
		return "", err
	}
	return root, checkWritable(root)
}

// privateFolder makes a folder in a place that other users share. One that they have made could hold their programs.
func privateFolder(folder string) (string, error) {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return "", err
	}
	info, err := os.Lstat(folder)
	if err == nil && (!info.IsDir() || !isOwn(info) || info.Mode()&0o022 != 0) {
		err = fmt.Errorf("other users control %s", folder)
	}
	return folder, err
}

// trim removes what was last used before a time, as far as it can.
func trim(root string, before time.Time) {
	entries, _ := os.ReadDir(root)
	for _, e := range entries {
		if info, err := e.Info(); err == nil && info.ModTime().Before(before) {
			_ = os.RemoveAll(filepath.Join(root, e.Name()))
		}
	}
}

// lockFolder returns the folder of the cache that a key selects. Other processes wait for it until unlock.
func lockFolder(kind string, key ...string) (folder string, unlock func(), err error) {
	root, err := cacheRoot()
	if err != nil {
		return "", nil, err
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", key))
	folder = filepath.Join(root, fmt.Sprintf("%s-%x", kind, sum[:10]))
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return "", nil, err
	}
	_ = os.Chtimes(folder, time.Time{}, time.Now()) // at worst it is trimmed early
	f, err := os.Open(folder)
	if err != nil {
		return "", nil, err
	}
	if err := lock(f); err != nil {
		f.Close()
		return "", nil, fmt.Errorf("lock %s: %w", folder, err)
	}
	return folder, func() { f.Close() }, nil
}

// LockFolder lets other packages keep their results in the cache.
func LockFolder(kind string, key ...string) (folder string, unlock func(), err error) {
	return lockFolder(kind, key...)
}
