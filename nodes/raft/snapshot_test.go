package raft_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/nodes/raft/invariant"
	"distsim/nodes/raft/members"
	"distsim/sim"
)

// One test per claim of §7 and figure 13.

const encoding = 10 * time.Millisecond // how long a snapshot takes to encode

// compacts makes n1 a follower of n2 that takes a snapshot every three entries and has applied a, b, c
// and d.
func compacts(t *testing.T) *bench {
	b := newBenchOf(t, 3, raft.Config{SnapshotEvery: 3, Trailing: -1, SnapshotTime: encoding})
	b.says(2, &raft.Append{Term: 1, Entries: entries(1, 1, "a", "b", "c", "d"), Commit: 4})
	b.forget()
	return b
}

// piece is a part of the snapshot "x,y,z" of the entries up to 8, of term 2.
func piece(from, to int) *raft.InstallSnapshot {
	group := members.Config{Voters: []sim.NodeID{sim.Server(1), sim.Server(2), sim.Server(3)}}
	return &raft.InstallSnapshot{Term: 2, Last: 8, LastTerm: 2, Members: group.Encode(), Size: 5, Offset: from, Data: []byte("x,y,z")[from:to]}
}

func TestSnapshotTakesThePlaceOfTheLog(t *testing.T) {
	b := compacts(t)
	b.want("log.first", "1", "applied", "4", "snapshot", "0", "snapshot.saving", "4")
	b.says(2, &raft.Append{Term: 1, PrevIndex: 4, PrevTerm: 1, Entries: entries(5, 1, "e"), Commit: 5}) // while it is encoded
	b.run(encoding + 4*diskTime)
	b.want("log.first", "5", "log.last", "5", "applied", "5", "snapshot", "4", "snapshot.saving", "0")
	b.w.Crash(sim.Server(1), sim.LoseAll)
	b.w.Restart(sim.Server(1))
	b.run(0)
	b.want("log.first", "5", "log.last", "5", "applied", "4")
	if want := []string{"a", "b", "c", "d"}; !slices.Equal(b.tape.applied, want) {
		t.Errorf("restored %q, want %q: the state when the snapshot began", b.tape.applied, want)
	}
}

// Lost, repeated and reordered pieces do no harm, and a follower says what it needs.
func TestPiecesInAnyOrder(t *testing.T) {
	b := newBenchOf(t, 3, raft.Config{SnapshotEvery: 100})
	for _, c := range []struct {
		m    *raft.InstallSnapshot
		have int
	}{{piece(2, 4), 0}, {piece(0, 2), 2}, {piece(0, 2), 2}, {piece(4, 5), 2}, {piece(1, 4), 4}, {piece(0, 2), 4}, {piece(4, 4), 4}} {
		b.says(2, c.m)
		if r := answer[*raft.InstallSnapshotReply](b, 2); r.Offset != c.have || r.Last != 8 {
			t.Errorf("after bytes %d to %d: has %d of the snapshot up to %d, want %d", c.m.Offset, c.m.Offset+len(c.m.Data), r.Offset, r.Last, c.have)
		}
	}
	b.want("snapshot.receiving", "8 (4 bytes)")
	b.says(2, piece(4, 5))
	b.run(4 * diskTime)
	b.want("applied", "8", "commit", "8", "log.last", "8", "log.lastTerm", "2", "snapshot", "8", "snapshot.receiving", "")
	if r := answer[*raft.AppendReply](b, 2); !r.Accepted || r.Match != 8 || !slices.Equal(b.tape.applied, []string{"x", "y", "z"}) {
		t.Errorf("answers %+v with the state %q", r, b.tape.applied)
	}
	b.says(2, piece(0, 2)) // late
	if r := answer[*raft.AppendReply](b, 2); r.Match != 8 {
		t.Errorf("a late piece is answered with %+v", r)
	}
}

// Step 6: a log that has the snapshot's last entry keeps what follows it.
func TestSnapshotLeavesTheSuffix(t *testing.T) {
	b := newBench(t, 3)
	b.says(2, &raft.Append{Term: 2, Entries: entries(1, 2, "a", "b", "c", "d", "e", "f", "g", "h", "i"), Commit: 3})
	b.forget()
	b.says(2, piece(0, 5))
	b.want("log.last", "9", "applied", "8")
	if r := answer[*raft.AppendReply](b, 2); r.Match != 8 || b.tape.applied[7] != "h" {
		t.Errorf("answers %+v, applied %q", r, b.tape.applied)
	}
}

// Step 7: a log that does not is of no use.
func TestSnapshotReplacesAConflictingLog(t *testing.T) {
	b := newBench(t, 3)
	b.says(2, &raft.Append{Term: 1, Entries: entries(1, 1, "a", "b", "c", "d", "e", "f", "g", "h", "i")})
	b.says(2, piece(0, 5))
	b.run(4 * diskTime)
	b.want("log.last", "8", "log.lastTerm", "2", "applied", "8")
	b.w.Crash(sim.Server(1), sim.LoseAll)
	b.w.Restart(sim.Server(1))
	b.run(0)
	b.want("log.last", "8", "log.lastTerm", "2", "applied", "8")
}

// A leader sends a snapshot to a follower that needs compacted entries, and then what follows it.
func TestLeaderSendsItsSnapshot(t *testing.T) {
	b := newBenchOf(t, 3, raft.Config{SnapshotEvery: 3, Trailing: -1, SnapshotChunk: 2, SnapshotTime: time.Millisecond})
	b.elect()
	for _, c := range []string{"a", "b", "c"} {
		b.n1.Propose([]byte(c))
	}
	b.run(3 * diskTime)
	b.says(2, &raft.AppendReply{Term: 1, Accepted: true, Match: 4})
	b.run(6 * diskTime)
	b.want("log.first", "5")
	b.n1.Propose([]byte("d"))
	b.forget()
	b.says(3, &raft.AppendReply{Term: 1, Refused: 0, Conflict: 1}) // says nothing new
	b.run(heartbeat)
	var got []byte
	for len(got) < 5 {
		m := answer[*raft.InstallSnapshot](b, 3)
		if m.Offset != len(got) || m.Last != 4 || m.LastTerm != 1 || len(m.Data) > 2 {
			t.Fatalf("with %d bytes, n3 gets %v", len(got), m.Summary())
		}
		got = append(got, m.Data...)
		reply := &raft.InstallSnapshotReply{Term: 1, Last: 4, Offset: len(got)}
		b.says(3, reply)
		b.says(3, reply) // a copy starts no second stream
	}
	if string(got) != "a,b,c" {
		t.Errorf("the snapshot is %q", got)
	}
	b.want("snapshot.sending", "4 to n3")
	b.forget()
	b.says(3, &raft.AppendReply{Term: 1, Accepted: true, Match: 4})
	b.want("snapshot.sending", "")
	if m := heard[*raft.Append](b, 3)[0]; m.PrevIndex != 4 || len(m.Entries) != 1 {
		t.Errorf("after the snapshot, n3 gets %v", m.Summary())
	}
}

// A leader keeps some entries behind its snapshot: a follower that lacks no others gets them instead.
func TestFollowerALittleBehindGetsEntries(t *testing.T) {
	b := newBenchOf(t, 3, raft.Config{SnapshotEvery: 6, Trailing: 2, SnapshotTime: time.Millisecond})
	b.elect()
	for _, c := range []string{"a", "b", "c", "d", "e"} {
		b.n1.Propose([]byte(c))
	}
	b.run(3 * diskTime)
	b.says(2, &raft.AppendReply{Term: 1, Accepted: true, Match: 6})
	b.run(6 * diskTime)
	b.want("log.first", "5", "applied", "6")
	b.says(3, &raft.AppendReply{Term: 1, Accepted: true, Match: 4})
	b.forget()
	b.run(heartbeat)
	if m := heard[*raft.Append](b, 3); len(m) != 1 || m[0].PrevIndex != 4 || len(m[0].Entries) != 2 {
		t.Errorf("with 4 of 6 entries, n3 gets %v, want entries 5 and 6", m)
	}
	b.w.Crash(sim.Server(1), sim.LoseAll)
	b.w.Restart(sim.Server(1))
	b.run(0)
	b.want("log.first", "7", "applied", "6")
}

// A disk without space for a snapshot costs a snapshot, not the node.
func TestFullDiskKeepsTheLog(t *testing.T) {
	b := compacts(t)
	end := b.w.DisturbDisk(sim.Server(1), sim.DiskRule{Full: true, File: "log.next"})
	b.run(encoding + 4*diskTime)
	b.want("log.first", "1", "log.last", "4")
	end()
	b.says(2, &raft.Append{Term: 1, PrevIndex: 4, PrevTerm: 1, Entries: entries(5, 1, "e"), Commit: 5})
	b.run(encoding + 4*diskTime)
	b.want("log.first", "6", "applied", "5")
}

// What a node remembers of its log and its states does not grow with the run.
func TestMemoryIsBounded(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1, Disk: sim.DiskConfig{Sync: sim.Fixed(100 * time.Microsecond)}, Invariants: kv.Invariants()})
	defer w.Close()
	var s *kv.Server
	id := w.AddServer(func() sim.Node {
		s = kv.NewServer(raft.Config{SnapshotEvery: 50, SnapshotTime: time.Millisecond})
		return s
	})
	w.AddClient(kv.Client{Ops: 2000, Keys: 3, Mix: kv.Mix{Put: 1}}.Node)
	w.RunUntil(sim.Time(time.Minute))
	var now invariant.State
	s.Raft().Group("").Observe(&now)
	if now.Applied < 2000 || now.Applied-now.Compacted > 150 || now.Kept != now.Compacted+50 {
		t.Errorf("applied %d entries, of which %d are compacted, and knows the states from %d on", now.Applied, now.Compacted, now.Kept)
	}
	if size := len(w.Durable(id, "raft/log")); size > 10_000 {
		t.Errorf("the file has %d bytes", size)
	}
	for _, v := range w.Violations() {
		t.Error(v)
	}
}

// keptUntil is a keeper whose state on disk ends with entry 2.
type keptUntil struct{ *tape }

func (k keptUntil) Kept() raft.Index { return 2 }

// Of a snapshot and what the state machine has kept itself, the later one counts.
func TestSnapshotOfAKeeper(t *testing.T) {
	b := compacts(t)
	b.run(encoding + 4*diskTime)
	k := keptUntil{&tape{}}
	b.w.AddBuild(sim.Server(1), "keeper", func() sim.Node { return raft.New(raft.Config{}, k, nil) })
	b.w.Crash(sim.Server(1), sim.LoseAll)
	b.w.Upgrade(sim.Server(1), "keeper")
	b.w.Restart(sim.Server(1))
	if b.run(0); fmt.Sprint(k.applied) != "[a b c d]" {
		t.Errorf("the state is %q", k.applied)
	}
}
