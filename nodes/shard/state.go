package shard

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/nodes/shard/votes"
	"distsim/nodes/wal/record"
	"distsim/sim/history/ops"
)

// State is the state machine of a group: the shards that it holds. Whether a command may touch a
// shard is decided here, when it is applied, as the shard may have gone since it was proposed.
type State struct {
	group    int
	owner    Rule
	held     []*Held       // by first key, then epoch
	latest   map[int]Epoch // by shard ID: the latest one that was served here
	hash     uint64        // sum over held and latest
	changes  uint64        // how often anything but the contents of stores has changed
	all      *uint64       // likewise, of all groups on the server
	executed Executed      // the latest command
	votes    *votes.Table  // transactions whose outcome the group does not know yet
	initial  int64         // of accounts
}

// command is a kind of entry in a group's log. Another kind needs a case in Apply, and member.tell
// sends its result to the client or server that asked.
type command byte

const (
	execute command = iota + 1 // a client's operation
	reshape                    // the group's shards are cut and merged as in the map
	seal                       // the group gives a shard away
	take                       // a piece of a shard that moves here
	drop                       // forget a shard that has moved away
	prepare                    // the group votes on a transaction
	settle                     // the transaction is committed or aborted
)

// Executed is what became of a client's command.
type Executed struct {
	Shard  *Held       // that holds the key; nil: none
	Key    []byte      // of the command's bytes
	Writes bool        // the command may change it
	Result *ops.Result // nil: refused, or a late copy of an operation whose client has gone on
	Late   bool        // the latter
}

// newState is what a group holds by the first map.
func newState(group int, cfg *Config, first *Map, changes *uint64) *State {
	s := &State{group: group, owner: cfg.Owner, latest: map[int]Epoch{}, all: changes, votes: votes.NewTable(), initial: cfg.Initial}
	for _, own := range first.of(group) {
		s.serve(&Held{Shard: own, Store: kv.NewStore()})
	}
	return s
}

// Apply executes a command. Of a client's it tells what became of it (*Executed); of a piece of a
// shard what to answer (*CopyReply); of a seal which shard it has sealed (*Held), if any; of
// a transaction's what it leads to (*Voted).
func (s *State) Apply(_ raft.Index, encoded []byte) any {
	d := record.Decode(encoded[1:])
	var result any
	switch command(encoded[0]) {
	case execute:
		result = s.execute(Epoch(d.Uint()), d.Bytes())
	case reshape:
		s.reshape(readShards(&d))
	case seal:
		result = s.seal(readShards(&d)[0])
	case take:
		result = s.take(readPiece(&d))
	case drop:
		s.drop(readShards(&d)[0])
	case prepare:
		result = s.prepare(&d)
	case settle:
		result = s.settle(&d)
	}
	if !d.End() {
		panic(fmt.Sprintf("shard: cannot decode the command %x", encoded))
	}
	return result
}

func (s *State) execute(asked Epoch, operation []byte) *Executed {
	e := &s.executed
	*e = Executed{}
	e.Key, e.Writes = kv.Touches(operation)
	e.Shard = s.Holds(string(e.Key))
	if e.Shard == nil || !s.owner(e.Shard, asked) || s.votes.Locked(string(e.Key)) {
		return e
	}
	e.Result = e.Shard.Store.Apply(0, operation).(*ops.Result)
	e.Late = e.Result == nil
	s.hash -= e.Shard.sum
	e.Shard.weigh()
	s.hash += e.Shard.sum
	return e
}

// Holds is the latest shard with a key that the group has, or had, all of; nil: there is none.
func (s *State) Holds(key string) (latest *Held) {
	for _, h := range s.held {
		if h.Status != Arriving && h.has(key) && (latest == nil || h.Epoch > latest.Epoch) {
			latest = h
		}
	}
	return latest
}

// find is a shard that the group holds at an epoch; nil: it does not.
func (s *State) find(id int, epoch Epoch) *Held {
	for _, h := range s.held {
		if h.ID == id && h.Epoch == epoch {
			return h
		}
	}
	return nil
}

// Changes counts what has changed but the contents of the stores. Of two members of a group, the
// one with more changes is ahead.
func (s *State) Changes() uint64 { return s.changes }

// Hash fingerprints the state.
func (s *State) Hash() uint64 { return s.hash ^ s.votes.Hash() }

// serve begins to own a shard.
func (s *State) serve(h *Held) {
	h.Status, h.Group, h.To = Serving, s.group, 0
	s.hash += uint64(h.Epoch-s.latest[h.ID]) * uint64(h.ID) * 0xd1342543de82ef95
	s.latest[h.ID] = h.Epoch
	s.put(h)
}

// put enters a shard that is new here or has changed.
func (s *State) put(h *Held) {
	if !slices.Contains(s.held, h) {
		s.held = append(s.held, h)
	}
	s.hash -= h.sum
	h.fingerprint()
	s.hash += h.sum
	s.changed()
	slices.SortStableFunc(s.held, func(a, b *Held) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Epoch, b.Epoch))
	})
}

// forget removes the shards that a condition holds for.
func (s *State) forget(gone func(*Held) bool) {
	s.held = slices.DeleteFunc(s.held, func(h *Held) bool {
		if !gone(h) {
			return false
		}
		s.hash -= h.sum
		s.changed()
		return true
	})
}

func (s *State) changed() { s.changes, *s.all = s.changes+1, *s.all+1 }

// Snapshot captures all shards and encodes them later.
func (s *State) Snapshot() (encode func() []byte) {
	var shards [][]byte
	var stores []func() []byte
	for _, h := range s.held {
		shards, stores = append(shards, h.append(nil)), append(stores, h.Store.Snapshot())
	}
	latest, changes, votes := maps.Clone(s.latest), s.changes, s.votes.Append(nil)
	return func() []byte {
		b := record.AppendInt(record.AppendUint(votes, changes), len(shards))
		for i := range shards {
			b = record.AppendBytes(append(b, shards[i]...), stores[i]())
		}
		b = record.AppendInt(b, len(latest))
		for _, id := range slices.Sorted(maps.Keys(latest)) {
			b = record.AppendUint(record.AppendInt(b, id), uint64(latest[id]))
		}
		return b
	}
}

// Restore replaces the state by a snapshot's.
func (s *State) Restore(snapshot []byte) error {
	d := record.Decode(snapshot)
	fresh := &State{group: s.group, owner: s.owner, latest: map[int]Epoch{}, all: s.all, votes: votes.Read(&d), initial: s.initial}
	changes := d.Uint()
	for range d.Count() {
		h := readHeld(&d)
		if err := h.Store.Restore(d.Bytes()); err != nil {
			return err
		}
		fresh.put(h)
	}
	for range d.Count() {
		id, epoch := d.Int(), Epoch(d.Uint())
		fresh.latest[id] = epoch
		fresh.hash += uint64(epoch) * uint64(id) * 0xd1342543de82ef95
	}
	if !d.End() {
		return fmt.Errorf("shard: cannot decode a snapshot")
	}
	fresh.changes = changes
	*s = *fresh
	return nil
}
