// Package bootcache keeps the files of the cache of boots: where they are, who may read them, and how large they may get.
// Any number of processes share them without locks. A file appears whole or not at all, and has a checksum.
package bootcache

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Env is the variable that turns the cache off, or sets its limit.
const Env = "SIM_CHECKPOINTS"

// DefaultLimit is in bytes.
const DefaultLimit = 4 << 30

// A Cache is a folder with a limit. The zero Cache is off.
type Cache struct {
	Dir   string
	Limit int64

	// For tests.
	Eager  bool // a snapshot is saved at every step
	Strict bool // it is an error if one cannot be restored, or if the processes do not repeat a tape
}

// Override, if set, is what Open returns. Only tests set it.
var Override *Cache

// ParseLimit reads a value of Env. The limit of "off" is 0.
func ParseLimit(text string) (int64, error) {
	word := strings.ToLower(strings.TrimSpace(text))
	switch word {
	case "", "on":
		return DefaultLimit, nil
	case "off", "0":
		return 0, nil
	}
	number := strings.TrimRight(word, " gmib")
	shift := map[string]int{"m": 20, "mb": 20, "mib": 20, "g": 30, "gb": 30, "gib": 30}[strings.TrimSpace(word[len(number):])]
	n, err := strconv.ParseFloat(number, 64)
	if size := n * float64(int64(1)<<shift); err == nil && shift != 0 && size >= 1<<20 && size < 1<<60 {
		return int64(size), nil
	}
	return 0, fmt.Errorf("%s is %q; it must be off, or the size of the cache of boots, such as 500MiB or 8GiB", Env, text)
}

// Location is the user's folder, whether or not it exists.
func Location() (string, error) {
	dir, err := os.UserCacheDir()
	dir = filepath.Join(dir, "distsim", "checkpoints")
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		dir = real
	}
	return dir, err
}

// Open returns the user's cache. It is off if Env says so, or if there is no folder that only the user can read.
// The only error is that of ParseLimit.
func Open() (Cache, error) {
	if Override != nil {
		return *Override, nil
	}
	limit, err := ParseLimit(os.Getenv(Env))
	if limit == 0 {
		return Cache{}, err
	}
	dir, err := Location()
	if err != nil || os.MkdirAll(dir, 0o700) != nil || !makePrivate(dir) {
		return Cache{}, nil
	}
	return Cache{Dir: dir, Limit: limit}, nil
}

type file struct {
	path string
	size int64
	used time.Time
}

// resultFile is the name of a file of SaveResult.
const resultFile = "result"

// rank is the time by which Trim orders a file. A result is small and saves minutes, so it outlasts a week of snapshots:
// those of a single command can fill the cache.
func (f file) rank() time.Time {
	if filepath.Base(f.path) == resultFile {
		return f.used.AddDate(0, 0, 7)
	}
	return f.used
}

// folders lists those of keys. The cache may be a link to a folder that has other things too.
func (c Cache) folders() (all []string) {
	entries, _ := os.ReadDir(c.Dir)
	for _, e := range entries {
		if key, err := hex.DecodeString(e.Name()); err == nil && len(key) == keySize && e.IsDir() {
			all = append(all, filepath.Join(c.Dir, e.Name()))
		}
	}
	return all
}

const keySize = 16

// files lists all, also those that are being written, or whose writer was killed.
func (c Cache) files() (all []file, size int64) {
	for _, folder := range c.folders() {
		entries, _ := os.ReadDir(folder) // others may remove files meanwhile
		for _, e := range entries {
			if info, err := e.Info(); err == nil {
				all = append(all, file{filepath.Join(folder, e.Name()), info.Size(), info.ModTime()})
				size += info.Size()
			}
		}
	}
	return all, size
}

// Size is that of all files, in bytes.
func (c Cache) Size() int64 {
	_, size := c.files()
	return size
}

// Trim removes files in the order of their ranks, until the rest is within the limit.
func (c Cache) Trim() {
	all, size := c.files()
	slices.SortFunc(all, func(a, b file) int { return cmp.Or(a.rank().Compare(b.rank()), cmp.Compare(a.path, b.path)) })
	for _, f := range all {
		if size <= c.Limit {
			return
		}
		_ = os.Remove(f.path)               // another process may have
		_ = os.Remove(filepath.Dir(f.path)) // if it is empty now
		size -= f.size
	}
}

// Clear removes everything. Runs that use the cache meanwhile only take longer.
func (c Cache) Clear() (err error) {
	for _, folder := range c.folders() {
		err = errors.Join(err, os.RemoveAll(folder))
	}
	return errors.Join(err, os.RemoveAll(filepath.Join(c.Dir, discardsFile)))
}
