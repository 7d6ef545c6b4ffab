// Package store has tests that use the files and the code of several modules.
package store

import (
	"os"
	"path/filepath"
	"runtime"
	"sync/atomic"
	"testing"

	"example.com/codec"
	"example.org/shared"
)

func want(t *testing.T, name, content string) {
	t.Helper()
	if got, err := os.ReadFile(name); string(got) != content || err != nil {
		t.Errorf("%s has %q, want %q: %v", name, got, content, err)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestReads(t *testing.T) {
	want(t, "../schema/1.sql", "first\n")
	want(t, "../../shared/shared.txt", "shared\n")
	want(t, "../../replaced/replaced.txt", "replaced\n")
	if names, err := filepath.Glob("../schema/*.sql"); len(names) != 2 {
		t.Errorf("the schema has %v: %v", names, err)
	}
	_, here, _, _ := runtime.Caller(0)
	if dir, _ := os.Getwd(); dir != filepath.Dir(here) {
		t.Errorf("the test is in %s, and runs in %s", here, dir)
	}
	t.Chdir(t.TempDir())
	want(t, filepath.Join(filepath.Dir(here), "testdata", "own.txt"), "own\n")
	want(t, filepath.Join(shared.Dir(), "shared.txt"), "shared\n")
	want(t, filepath.Join(codec.Dir(), "replaced.txt"), "replaced\n")
}

// The test that runs it makes the file, of the bytes from 0 to 250 over and over.
func TestReadsLargeFile(t *testing.T) {
	data, err := os.ReadFile("../large")
	if len(data) != 1<<20 {
		t.Fatalf("read %d bytes: %v", len(data), err)
	}
	for i, b := range data {
		if int(b) != i%251 {
			t.Fatalf("byte %d is %d", i, b)
		}
	}
}

func TestWrites(t *testing.T) {
	if os.Getenv("PATH") != "" {
		t.Skip("it would change the real files")
	}
	if os.Remove("testdata") == nil {
		t.Fatal("a folder was removed although it has a file")
	}
	moved := filepath.Join(t.TempDir(), "moved")
	check(t, os.Rename("testdata", moved))
	want(t, filepath.Join(moved, "own.txt"), "own\n")
	check(t, os.Truncate("../schema/1.sql", 3))
	want(t, "../schema/1.sql", "fir")
	check(t, os.WriteFile("../../shared/shared.txt", []byte("new"), 0o666))
	want(t, "../../shared/shared.txt", "new")
	check(t, os.Remove("../schema/2.sql"))
	if names, err := filepath.Glob("../schema/*"); len(names) != 1 {
		t.Errorf("the schema has %v: %v", names, err)
	}
}

func TestNeedsOuterFile(t *testing.T) { want(t, "../../outside.txt", "outside\n") }

func TestSendsTooLate(t *testing.T) {
	var closed atomic.Bool
	go func() {
		closed.Store(true)
	}()
	codec.Encode()
	if closed.Load() {
		t.Error("the stream is closed")
	}
}
