package images

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"distsim/internal/kernel/volume"
)

func TestAnEntryIsUsedOnlyWhileItIsGood(t *testing.T) {
	file, runs, library := filepath.Join(t.TempDir(), "image"), 0, uint64(1)
	r := Recipe{
		Digest: func(string) uint64 { return library },
		Run: func() ([]byte, map[string]uint64, error) {
			runs++
			v := volume.New()
			v.Mount(volume.Options{Files: map[string]string{"/data/f": "content"}})
			return v.Snapshot(), map[string]uint64{"/lib/libc.so": library}, nil
		},
	}
	var digest uint64
	get := func(after string, want int) {
		t.Helper()
		for range 2 {
			image, err := r.cached(file)
			if err != nil || runs != want || digest != 0 && image.Digest != digest {
				t.Fatalf("after %s: got %v, %v in %d runs, want the same image in %d", after, image, err, runs, want)
			}
			if got := volume.NewFrom(image.Files).Durable("data/f"); string(got) != "content" {
				t.Fatalf("after %s: the file has %q", after, got)
			}
			digest = image.Digest
		}
	}
	get("nothing", 1)
	library++
	get("a change of a library", 2)
	entry, _ := os.ReadFile(file)
	entry[len(entry)-10] ^= 1
	for i, damaged := range [][]byte{entry, entry[:len(entry)/2], nil} {
		if err := os.WriteFile(file, damaged, 0o600); err != nil {
			t.Fatal(err)
		}
		get("damage", 3+i)
	}
}

func TestAnotherSimulatorPreparesAgain(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	defer func(old func() string) { simulator = old }(simulator)
	runs := 0
	r := Recipe{Key: t.TempDir(), Run: func() ([]byte, map[string]uint64, error) {
		runs++
		return volume.New().Snapshot(), nil, nil
	}}
	for _, c := range []struct {
		code, test string
		runs       int
	}{{"old", "old", 1}, {"old", "new", 1}, {"new", "new", 2}} {
		sources := fstest.MapFS{"linux/a.go": {Data: []byte(c.code)}, "linux/a_test.go": {Data: []byte(c.test)}}
		simulator = func() string { return codeDigest(sources) }
		made.Clear()
		if _, err := Get(r, ""); err != nil || runs != c.runs {
			t.Errorf("%+v: got %v after %d runs", c, err, runs)
		}
	}
}
