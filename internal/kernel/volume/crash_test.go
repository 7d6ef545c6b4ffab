package volume

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// A rig is a mounted volume whose syncs finish at once.
type rig struct {
	*Volume
	*rand.Rand
	syncs uint64
}

func newRig(seed uint64, strict bool) *rig {
	r := &rig{Volume: New(), Rand: rand.New(rand.NewPCG(seed, 0))}
	r.Mount(Options{Strict: strict})
	return r
}

func (r *rig) try(op Op) {
	if c, err := r.Prepare(op); err == nil {
		r.Do(c)
	}
}

func (r *rig) sync(number int64) { r.syncAs(number, false) }

func (r *rig) syncAs(number int64, dataOnly bool) {
	r.syncs++
	r.Sync(number, dataOnly).Issue(r.syncs)
	r.Finish(r.syncs)
}

// What a crash keeps.
const (
	tornTail = iota
	subset
	sectors
	models
)

// crash returns the words for what it has erased.
func (r *rig) crash(model uint64) string {
	switch model {
	case subset:
		r.KeepSubset(func(int) bool { return r.IntN(2) == 0 }, r.Int64N)
	case sectors:
		r.KeepSectors(func(int, int64) bool { return r.IntN(2) == 0 }, r.Int64N)
	default:
		n := r.IntN(r.Unsynced() + 1)
		r.KeepPrefix(n)
		r.Tear(n, r.Int64N)
	}
	return r.powerOff()
}

func (r *rig) powerOff() string {
	erased := strings.Join(r.Erased(GuestCalls), "; ")
	r.PowerOff()
	r.Mount(Options{Strict: r.strict, SafeAppend: r.safeAppend})
	return erased
}

// changeName tries a random change.
func (r *rig) changeName() {
	number, name := func() int64 { return 1 + r.Int64N(r.next-1) }, func() string { return "abc"[r.IntN(3):][:1] }
	op := Op{Kind: []Kind{Create, Link, Unlink, Rename, Rename, Rename}[r.IntN(6)], File: number(), Dir: number(), Name: name()}
	if op.Kind == Create {
		op.File, op.Mode = r.next, []uint32{Regular, Directory}[r.IntN(2)]
	}
	op.OldDir, op.OldName = number(), name()
	r.try(op)
}

// names describes a side, and fails unless it is a tree.
func (r *rig) names(t *testing.T, s side) (text string, reached map[int64]bool) {
	reached = map[int64]bool{}
	r.walk(s, func(dir *inode, name string, n *inode) {
		if n.is(Directory) && reached[n.number] {
			t.Fatalf("directory %d has two names", n.number)
		}
		reached[n.number] = true
		text += fmt.Sprintln(dir.number, name, n.number)
	})
	return text, reached
}

func TestNamesSurviveInOrderByDefault(t *testing.T) {
	for seed := range uint64(100) {
		r, states := newRig(seed, false), []string{""}
		for range 150 {
			r.changeName()
			now, _ := r.names(t, visible)
			if states = append(states, now); r.IntN(60) == 0 {
				n := r.inodes[1+r.Int64N(r.next-1)]
				if r.syncAs(n.number, r.IntN(2) == 0); n.is(Directory) {
					states = []string{now}
				}
			}
		}
		r.crash(seed % models)
		if got, _ := r.names(t, visible); !slices.Contains(states, got) {
			t.Fatalf("seed %d: these names never existed together since the last sync of a directory:\n%s", seed, got)
		}
	}
}

func TestStrictCrashLosesNothingThatWasOnlyMoved(t *testing.T) {
	for seed := range uint64(200) {
		r := newRig(seed, true)
		for range 60 {
			r.changeName()
		}
		r.sync(Everything)
		_, before := r.names(t, durable)
		for range 300 {
			if r.changeName(); r.IntN(60) == 0 {
				dir := r.inodes[1+r.Int64N(r.next-1)]
				if r.sync(dir.number); !maps.Equal(dir.sides[visible].entries, dir.sides[durable].entries) {
					t.Fatalf("seed %d: the sync of directory %d has not saved its entries", seed, dir.number)
				}
			}
		}
		_, still := r.names(t, visible)
		r.crash(seed % models)
		_, after := r.names(t, visible)
		for n := range r.next {
			if before[n] && still[n] && !after[n] {
				t.Fatalf("seed %d: inode %d was durable and never removed, but is lost", seed, n)
			}
		}
	}
}

func TestLostSyncsLeaveATree(t *testing.T) {
	for seed := range uint64(100) {
		r := newRig(seed, seed%2 == 0)
		for range 400 {
			switch r.changeName(); r.IntN(20) {
			case 0:
				r.Sync(1+r.Int64N(r.next-1), false).Lose()
			case 1:
				r.sync(1 + r.Int64N(r.next-1))
			}
		}
		r.crash(subset)
		r.names(t, visible)
	}
}

// withFile has a durable file f, whose number is 2.
func withFile(seed uint64, text string) *rig {
	r := newRig(seed, seed%4 < 2)
	r.try(Op{Kind: Create, File: 2, Dir: Root, Name: "f", Mode: Regular})
	r.try(Op{Kind: Write, File: 2, Data: []byte(text)})
	r.sync(Everything)
	return r
}

func TestCrashLeavesEachSectorAsItOnceWas(t *testing.T) {
	const size = 4 * sector
	mixed := 0
	for seed := range uint64(200) {
		now := bytes.Repeat([]byte("."), size)
		r, versions := withFile(seed, string(now)), [][]byte{bytes.Clone(now)}
		for i := range byte(6) {
			off := r.IntN(size)
			data := bytes.Repeat([]byte{'a' + i}, 1+r.IntN(min(size-off, 900)))
			r.try(Op{Kind: Write, File: 2, Off: int64(off), Data: data})
			copy(now[off:], data)
			versions = append(versions, bytes.Clone(now))
		}
		r.crash(seed % models)
		got := r.Durable("f")
		for at := 0; at < size; at += sector {
			if !slices.ContainsFunc(versions, func(v []byte) bool { return bytes.Equal(v[at:at+sector], got[at:at+sector]) }) {
				t.Fatalf("seed %d: the sector at %d never held %s", seed, at, got[at:at+sector])
			}
		}
		if !slices.ContainsFunc(versions, func(v []byte) bool { return bytes.Equal(v, got) }) {
			mixed++
		}
	}
	if mixed < 20 {
		t.Errorf("%d of 200 crashes left sectors of different ages, want at least 20", mixed)
	}
}

func TestWriteDoesNotOutliveTheTruncationBeforeIt(t *testing.T) {
	for name, frees := range map[string]Op{"truncation": {Kind: Truncate, File: 2}, "hole": {Kind: Punch, File: 2, Len: block}} {
		seen := map[string]bool{}
		for seed := range uint64(60) {
			r := withFile(seed, "old text")
			r.try(frees)
			r.try(Op{Kind: Write, File: 2, Data: []byte("new")})
			r.crash(subset)
			seen[string(r.Durable("f"))] = true
		}
		if got, want := strings.Join(slices.Sorted(maps.Keys(seen)), "|"), "|new|old text"; got != want {
			t.Errorf("outcomes after a %s: got %q, want %q", name, got, want)
		}
	}
}

func TestRemovedFileLeavesTheJournal(t *testing.T) {
	r := withFile(0, "")
	r.try(Op{Kind: Write, File: 2, Data: []byte("never synced")})
	r.try(Op{Kind: Unlink, Dir: Root, Name: "f"})
	r.sync(Root)
	if r.sync(Root); r.Dirty() {
		t.Errorf("%d changes are left, want none", r.Unsynced())
	}
}

func TestPathsFitIntoPlans(t *testing.T) {
	r := newRig(0, false)
	for name, want := range map[string]string{"directory": "./directory", "a\xff": "a?", strings.Repeat("é", 120): "…" + strings.Repeat("é", 98)} {
		if c, err := r.Prepare(Op{Kind: Create, File: 2, Dir: Root, Name: name, Mode: Regular}); err != nil || c.Path != want {
			t.Errorf("%q: got %q and %v, want %q", name, c.Path, err, want)
		}
	}
}
