package volume

import (
	"strings"
	"testing"
)

// Random changes, syncs, evictions and crashes keep the counts equal to what a search of all blocks finds.
func TestSpaceIsCountedByBlocks(t *testing.T) {
	const blocks, limit = 12, 5 * block
	for seed := range uint64(40) {
		r, reserved := withFile(seed, ""), [blocks]bool{}
		for range 200 {
			r.maxUnsynced = limit
			from := r.Int64N(blocks*block - 1)
			to := from + 1 + r.Int64N(min(blocks*block-from, 3*block))
			switch r.IntN(12) {
			case 0:
				r.try(Op{Kind: Allocate, File: 2, Off: to, Reserve: to - from})
				mark(reserved[from/block:(to+block-1)/block], true)
			case 1, 2:
				r.try(Op{Kind: Punch, File: 2, Off: from, Len: to - from})
				mark(reserved[min((from+block-1)/block, to/block):to/block], false)
			case 3:
				mark(reserved[(from+block-1)/block:], false)
				r.try(Op{Kind: Truncate, File: 2, Off: blocks * block})
				r.try(Op{Kind: Truncate, File: 2, Off: from})
			case 4:
				r.sync(2)
			case 5:
				s := r.Sync(2, false)
				s.EvictLater(func(int64) int64 { return 0 })
				s.Lose()
				r.Evict(0, func(int64) bool { return false })
			case 6:
				r.crash(sectors)
			default:
				r.try(write(from, "x", int(to-from)))
			}
			r.checkSpace(t, reserved[:], limit)
		}
	}
}

func mark(blocks []bool, value bool) {
	for i := range blocks {
		blocks[i] = value
	}
}

func (r *rig) checkSpace(t *testing.T, reserved []bool, limit int64) {
	n, written := r.inodes[2], make([]bool, len(reserved))
	for _, e := range n.sides[visible].extents {
		mark(written[e.off/block:(e.end()+block-1)/block], true)
	}
	var size, weight int64
	for i := range int64(len(written)) {
		if written[i] {
			size += block
		}
		if got := n.unallocated(i*block+7, (i+1)*block) > i*block+7; got != (written[i] || reserved[i]) {
			t.Fatalf("block %d is allocated: %v, but written: %v, reserved: %v", i, got, written[i], reserved[i])
		}
	}
	for _, c := range r.journal {
		weight += c.weight()
	}
	if r.written != size || r.unsynced != weight || weight > limit {
		t.Fatalf("counted %d written and %d unsynced bytes, want %d and %d, at most %d", r.written, r.unsynced, size, weight, limit)
	}
}

func TestWriteBackSkipsWhatAFailedSyncLost(t *testing.T) {
	r := withFile(0, "ooo")
	r.try(write(0, "L", 1))
	r.Sync(2, false).Lose()
	r.maxUnsynced = 1
	r.try(write(3, "N", 1))
	if got, want := string(r.Durable("f")), "oooN"; got != want {
		t.Errorf("the disk has %q, want %q", got, want)
	}
}

func TestOnlyCleanPagesAreEvicted(t *testing.T) {
	r := withFile(0, strings.Repeat("o", 2*block))
	r.try(write(0, "N", 3*block))
	s := r.Sync(2, false)
	s.EvictLater(func(int64) int64 { return 1 })
	s.Lose()
	r.try(write(block+1, "A", 1))
	for now, want := range []string{"NNN", "oN\x00"} {
		r.Evict(int64(now), func(int64) bool { return false })
		if f := &r.inodes[2].sides[visible]; string([]byte{f.at(0), f.at(block), f.at(2 * block)}) != want || f.size != 3*block {
			t.Errorf("at %d the pages begin with %q, %q and %q, want %q", now, f.at(0), f.at(block), f.at(2*block), want)
		}
	}
}
