package failure

import (
	"os"
	"path/filepath"
	"testing"

	"distsim/cmd/simctl/internal/files"
)

func TestAFinishedJournalRemovesOnlyTheFoldersThatItMade(t *testing.T) {
	root := t.TempDir()
	dir := filepath.Join(root, "a", "b", "c")
	j := &journal{dir: dir, path: filepath.Join(dir, "x.journal"), made: files.Missing(dir)}
	if err := files.WriteInto(dir, "x.journal", nil); err != nil {
		t.Fatal(err)
	}
	j.close(false)
	if left, err := os.ReadDir(root); err != nil || len(left) > 0 {
		t.Errorf("got %v, %v; want an empty folder", left, err)
	}
}
