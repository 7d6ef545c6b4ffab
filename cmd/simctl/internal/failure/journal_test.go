package failure

import (
	"os"
	"path/filepath"
	"testing"

	"distsim/internal/files"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
)

func TestAFinishedJournalRemovesOnlyTheFoldersThatItMade(t *testing.T) {
	root := t.TempDir()
	dir := filepath.Join(root, "a", "b", "c")
	j := &journal{dir: dir, path: filepath.Join(dir, "x.journal"), made: files.Missing(dir)}
	if err := files.WriteInto(dir, "x.journal", files.Verified, nil); err != nil {
		t.Fatal(err)
	}
	j.close(false)
	if left, err := os.ReadDir(root); err != nil || len(left) > 0 {
		t.Errorf("got %v, %v; want an empty folder", left, err)
	}
}

func TestTheJournalOfAShardNamesItsSeeds(t *testing.T) {
	for shard, want := range map[hunt.Shard]string{{}: "2-4", {Index: 2, Count: 4}: "2, 6, 10"} {
		j := &journal{from: 2, finds: &Finds{Hunt: &engine.Hunt{}}, last: engine.HuntState{Ran: 3}}
		j.finds.Hunt.Simctl.Shard = shard
		if got := j.covered(); got != want {
			t.Errorf("shard %q has covered %s, want %s", shard, got, want)
		}
	}
}
