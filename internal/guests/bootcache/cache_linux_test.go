package bootcache

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func put(f *Folder, name string, content []byte) bool {
	w := f.Create(name)
	_, _ = w.Write(content) // Commit fails too
	return w.Commit()
}

func TestLimits(t *testing.T) {
	for text, want := range map[string]int64{
		"": DefaultLimit, "on": DefaultLimit, "off": 0, " OFF\r": 0, "0": 0, "8GiB": 8 << 30, "8 gb": 8 << 30, "1.5G": 3 << 29, "500MiB": 500 << 20,
	} {
		if got, err := ParseLimit(text); got != want || err != nil {
			t.Errorf("%q: got %d and the error %v, want %d", text, got, err, want)
		}
	}
	for _, text := range []string{"8", "no", "-1G", "GiB", "1e30G", "NaNG", "8ib", "1kB"} {
		if _, err := ParseLimit(text); err == nil || !strings.Contains(err.Error(), "such as 500MiB") {
			t.Errorf("%q: got the error %v", text, err)
		}
	}
}

func TestOnlyTheOwnerCanRead(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv(Env, "")
	dir, err := Location()
	must(t, err)
	must(t, os.MkdirAll(dir, 0o755))
	cache, err := Open()
	must(t, err)
	folder := cache.Folder(nil)
	put(&folder, "a", []byte("password"))
	for _, path := range []string{dir, folder.path, filepath.Join(folder.path, "a")} {
		if info, err := os.Stat(path); err != nil || info.Mode()&0o077 != 0 {
			t.Errorf("%s: got %v and the error %v", path, info, err)
		}
	}
	t.Setenv(Env, "off")
	if cache, err := Open(); cache != (Cache{}) || err != nil {
		t.Errorf("off: got %v and the error %v", cache, err)
	}
}

func TestAFileIsWholeOrAbsent(t *testing.T) {
	content := bytes.Repeat([]byte("content"), 100_000)
	for name, damage := range map[string]func([]byte) []byte{
		"intact":    nil,
		"flipped":   func(b []byte) []byte { return slices.Replace(b, 1000, 1001, ^b[1000]) },
		"truncated": func(b []byte) []byte { return b[:len(b)/2] },
		"zeros":     func(b []byte) []byte { return make([]byte, len(b)) },
		"empty":     func([]byte) []byte { return nil },
	} {
		folder := Cache{Dir: t.TempDir(), Limit: DefaultLimit}.Folder(nil)
		unfinished := folder.Create("a")
		_, err := unfinished.Write(content)
		must(t, err)
		if folder.Read("a") != nil || !put(&folder, "a", content) {
			t.Fatal("a file that is being written can be read, or keeps another from being written")
		}
		unfinished.Abandon()
		want, files := content, 1
		if path := filepath.Join(folder.path, "a"); damage != nil {
			stored, err := os.ReadFile(path)
			must(t, err)
			must(t, os.WriteFile(path, damage(stored), 0o600))
			want, files = nil, 0
		}
		if got := folder.Read("a"); !bytes.Equal(got, want) || len(folder.Names()) != files {
			t.Errorf("%s: got %d bytes and the files %q, want %d bytes and %d files", name, len(got), folder.Names(), len(want), files)
		}
		folder.Release()
	}
}

func TestTheLeastRecentlyUsedFilesGo(t *testing.T) {
	cache := Cache{Dir: t.TempDir(), Limit: 1 << 20}
	folder, third := cache.Folder(nil), make([]byte, 340_000)
	defer folder.Release()
	for i, name := range []string{"read", "unread", "newer"} {
		put(&folder, name, third)
		must(t, os.Chtimes(filepath.Join(folder.path, name), time.Time{}, time.Unix(int64(1+i), 0)))
	}
	folder.Read("read")
	put(&folder, "newest", third)
	if put(&folder, "huge", make([]byte, 600_000)) {
		t.Error("a file may take more than half of the cache")
	}
	if got, want := folder.Names(), []string{"newer", "newest", "read"}; !slices.Equal(got, want) || cache.Size() > cache.Limit {
		t.Errorf("got %q with %d bytes, want %q", got, cache.Size(), want)
	}
	must(t, cache.Clear())
	if cache.Size() != 0 {
		t.Errorf("after Clear the cache has %d bytes", cache.Size())
	}
}

func TestALinkedFolderIsClearedOfNothingElse(t *testing.T) {
	home, elsewhere := t.TempDir(), t.TempDir()
	t.Setenv("XDG_CACHE_HOME", home)
	t.Setenv(Env, "")
	must(t, os.MkdirAll(elsewhere+"/photos/2025", 0o700))
	must(t, os.Mkdir(home+"/distsim", 0o700))
	must(t, os.Symlink(elsewhere, home+"/distsim/checkpoints"))
	cache, err := Open()
	must(t, err)
	folder := cache.Folder(nil)
	put(&folder, "a", []byte("password"))
	size := cache.Size()
	must(t, cache.Clear())
	if left, _ := filepath.Glob(elsewhere + "/*/*"); size == 0 || !slices.Equal(left, []string{elsewhere + "/photos/2025"}) {
		t.Errorf("the cache had %d bytes, and Clear has left %q", size, left)
	}
}
