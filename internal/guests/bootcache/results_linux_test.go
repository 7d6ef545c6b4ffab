package bootcache

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

func TestAFileIsUnstableWithinATickOfItsChange(t *testing.T) {
	for age, want := range map[int64]bool{0: true, 5: false} {
		st := syscall.Stat_t{Ctim: syscall.NsecToTimespec((time.Now().Unix() - age) * 1e9)}
		if got := OfContent(&st) == Unstable; got != want {
			t.Errorf("after %d s: unstable is %v, want %v", age, got, want)
		}
	}
}

func TestSnapshotsEvictOnlyAnOldResult(t *testing.T) {
	for days, want := range map[int]bool{1: true, 8: false} {
		cache := Cache{Dir: t.TempDir(), Limit: DefaultLimit}
		cache.SaveResult("key", []byte("baseline"), nil)
		used := time.Now().AddDate(0, 0, -days)
		must(t, os.Chtimes(filepath.Join(cache.resultFolder("key").path, resultFile), used, used))
		folder := cache.Folder(nil)
		put(&folder, "snapshot", make([]byte, 1000))
		cache.Limit = cache.Size() - 1
		cache.Trim()
		if _, kept := cache.LoadResult("key"); kept != want {
			t.Errorf("after %d days the result is kept: %v, want %v", days, kept, want)
		}
	}
}
