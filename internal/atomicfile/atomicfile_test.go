package atomicfile

import (
	"os"
	"path/filepath"
	"testing"
)

func TestAFileChangesOnlyWhenItIsCommitted(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "file")
	check := func(when, want string, files int) {
		t.Helper()
		got, _ := os.ReadFile(path)
		if entries, _ := os.ReadDir(dir); string(got) != want || len(entries) != files {
			t.Errorf("%s: got %q and the files %v, want %q and %d", when, got, entries, want, files)
		}
	}
	begin := func() *File {
		f, err := Create(dir, "partial-", 0o600)
		if err == nil {
			_, err = f.WriteString("new")
		}
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	if err := Write(path, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	discarded, failed, committed := begin(), begin(), begin()
	check("while writing", "old", 4)
	discarded.Discard()
	if failed.Commit(filepath.Join(dir, "missing", "file")) == nil {
		t.Error("a commit into a missing folder has no error")
	}
	check("after a discard and an error", "old", 2)
	if err := committed.Commit(path); err != nil {
		t.Fatal(err)
	}
	committed.Discard()
	check("after a commit", "new", 1)
}
