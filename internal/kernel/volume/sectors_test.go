package volume

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// outcomes crashes a file of many rigs after some writes, and lists what is left: a letter for each sector, 0 for zeros.
func outcomes(model uint64, safeAppend bool, old string, writes ...Op) string {
	seen := map[string]bool{}
	for seed := range uint64(300) {
		r := withFile(seed, old)
		r.safeAppend = safeAppend
		for _, op := range writes {
			r.try(op)
		}
		r.crash(model)
		f, letters := &r.inodes[2].sides[visible], ""
		for at := int64(0); at < f.size; at += sector {
			letters += string(max(f.at(min(at+sector, f.size)-1), '0'))
		}
		seen[letters] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(seen)), " ")
}

func write(off int64, letter string, n int) Op {
	return Op{Kind: Write, File: 2, Off: off, Data: bytes.Repeat([]byte(letter), n)}
}

func TestWhatACrashLeavesOfWrites(t *testing.T) {
	one, three := strings.Repeat("o", sector), strings.Repeat("o", 3*sector)
	for _, c := range []struct {
		name        string
		model       uint64
		old         string
		writes      []Op
		plain, safe string
	}{
		{"overwrite", sectors, three, []Op{write(0, "N", 3*sector)}, "NNN NNo NoN Noo oNN oNo ooN ooo", "NNN NNo NoN Noo oNN oNo ooN ooo"},
		{"short append", sectors, "ooo", []Op{write(3, "N", 1)}, "0 N o", "N o"},
		{"long append", sectors, one, []Op{write(sector, "N", 2*sector)}, "o o00 o0N oN oN0 oNN", "o oN oNN"},
		{"torn append", tornTail, one, []Op{write(sector, "N", 2*sector)}, "oN oN0 oNN", "oN oNN"},
		{"two appends", subset, one, []Op{write(sector, "A", sector), write(2*sector, "B", sector)}, "o o0B oA oAB", "o oA oAB"},
		{"write after a hole", subset, one, []Op{write(2*sector, "N", sector)}, "o o0N", "o o0N"},
	} {
		for i, want := range []string{c.plain, c.safe} {
			if got := outcomes(c.model, i == 1, c.old, c.writes...); got != want {
				t.Errorf("%s, SafeAppend %v: got %q, want %q", c.name, i == 1, got, want)
			}
		}
	}
}

func TestCrashSaysWhichBytesItErased(t *testing.T) {
	for _, c := range []struct {
		write Op
		kept  []int64
		want  string
	}{
		{write(0, "N", 4*sector), []int64{0, 2 * sector}, `bytes 512-1023 and 1536-2047 of "f" (other unsynced bytes survived)`},
		{write(0, "N", 4*sector), nil, `1 write to "f"`},
		{write(0, "N", 12*sector), []int64{512, 1536, 2560, 3584, 4608}, `bytes 0-511, 1024-1535, 2048-2559 and 3 more ranges of "f" (other unsynced bytes survived)`},
		{write(12*sector, "N", 4), []int64{-1}, `bytes 6144-6147 of "f" (it has grown to 6148 bytes, with zeros for the lost ones)`},
	} {
		r := withFile(0, strings.Repeat("o", 12*sector))
		r.try(c.write)
		r.KeepSectors(func(_ int, off int64) bool { return slices.Contains(c.kept, off) }, r.Int64N)
		if got, want := r.powerOff(), c.want+": no fsync followed"; got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestWhichSyncsSaveOtherMetadata(t *testing.T) {
	const other = 3
	for _, c := range []struct {
		name             string
		op               Op
		fsync, fdatasync bool
	}{
		{"no change", Op{}, false, false},
		{"an overwrite", write(0, "N", 1), true, false},
		{"an append", write(3*block, "N", 1), true, true},
		{"a write next to stored bytes", write(100, "N", 1), true, false},
		{"a write into a hole", write(block-1, "N", 2), true, true},
		{"a new size", Op{Kind: Truncate, File: 2, Off: 1}, true, true},
		{"reserved space", Op{Kind: Allocate, File: 2, Off: 9 * block, Reserve: block}, true, true},
		{"a new mode", Op{Kind: Chmod, File: 2, Mode: 0o400}, true, false},
		{"a new name", Op{Kind: Link, File: 2, Dir: Root, Name: "g"}, true, false},
	} {
		for i, want := range []bool{c.fsync, c.fdatasync} {
			r := withFile(2, "old")
			r.try(write(3*block-1, "o", 1))
			r.try(Op{Kind: Create, File: other, Dir: Root, Name: "old", Mode: Regular})
			r.sync(Everything)
			r.try(Op{Kind: Rename, OldDir: Root, OldName: "old", Dir: Root, Name: "new"})
			r.try(Op{Kind: Chmod, File: other, Mode: 0o600})
			r.try(c.op)
			r.syncAs(2, i == 1)
			r.powerOff()
			got := fmt.Sprint(r.Durable("new") != nil, r.inodes[other].sides[visible].mode&permMask == 0o600)
			if got != fmt.Sprint(want, want) {
				t.Errorf("a sync after %s, data only %v: saved the rename and the mode of another file: %s, want %v", c.name, i == 1, got, want)
			}
		}
	}
}

func TestSyncThatAKillCutsOffSavesNothingLater(t *testing.T) {
	r := withFile(0, "old")
	r.try(write(0, "N", 3))
	r.Sync(2, false).Issue(r.syncs + 1)
	r.Kill(r.syncs)
	r.syncs++
	r.Mount(Options{Strict: true})
	if r.sync(Root); string(r.Durable("f")) != "old" {
		t.Errorf("got %q after the sync of a directory, want the old bytes", r.Durable("f"))
	}
	if r.sync(2); string(r.Durable("f")) != "NNN" {
		t.Errorf("got %q after the sync of the file, want the new bytes", r.Durable("f"))
	}
}

func TestCrashSaysWhoseSyncHadNotFinished(t *testing.T) {
	const other = 3
	for synced, want := range map[int64]string{
		Root:  ": its fsync had not finished",
		other: ": its fsync had not finished",
		2:     ": only the fsync of another file would have saved it, and that had not finished",
	} {
		r := withFile(2, "old")
		r.try(Op{Kind: Create, File: other, Dir: Root, Name: "new", Mode: Regular})
		r.try(write(3, "N", block))
		r.Sync(synced, false).Issue(1000)
		got := r.powerOff()
		if _, ofNew, _ := strings.Cut(got, `"new"`); !strings.HasPrefix(ofNew, want) {
			t.Errorf("during a sync of inode %d: got %s, want %q for the new file", synced, got, want)
		}
	}
}
