package wire

// Kinds about the disk. ID is an inode, and Time the wall clock. Those that need more than the plain fields have
// a constructor and accessors below.
//
// The guest holds the page cache. The simulator fills it before Boot, and then follows its changes.
const (
	// Events.
	Entry   Kind = iota + 128 // see NewEntry
	Content                   // ID has Data at the offset N; after Boot, that is bit rot or an evicted page
	Mounted                   // all entries have been sent; ID: the next free inode
	Faults                    // N: DiskFull and its like, as far as they may apply from now on
	Synced                    // N: the token of a Sync; Errno

	// Effects. One that needs space can fail if it has Errno set, and Ask follows.
	Write     // Data at the offset N of ID; Time; or see NewStore
	Truncate  // see NewTruncate; Time
	Allocate  // see NewAllocate
	Punch     // see NewPunch; Time
	Chmod     // see NewChmod
	Touch     // ID was modified at Time
	Create    // see NewCreate; Time
	Link      // see NewLink; Time
	Unlink    // see NewUnlink; Time
	Rename    // see NewRename; Time
	Read      // from ID; Ask follows
	Sync      // see NewSync
	Release   // ID has no name, and is closed
	Mapped    // ID has a shared mapping that is writable
	Bypass    // see NewBypass
	Rewritten // ID is closed for the first time since it was truncated to nothing
	Fill      // appends Data at the offset N of ID, which has just been created; it is durable at once
	Keep      // ID has just been created as a copy, so its name is durable at once
)

// NewEntry says that a name in a directory is a file; the directory of the root is 0. The caller adds the size as N,
// Time, and any Owner as the eight bytes of Data, the lowest first.
func NewEntry(dir int64, name string, file int64, mode uint32) *Message {
	return &Message{Kind: Entry, Peer: Addr(dir), Name: name, ID: file, Local: Addr(mode)}
}

// NewStore is a Write of bytes that the program has stored to a mapping; see IsStore.
func NewStore(file, off int64, data []byte) *Message {
	return &Message{Kind: Write, ID: file, N: off, Data: data, Peer: storeMark}
}

// storeMark is the Peer by which IsStore knows such a Write.
const storeMark = 1

// NewTruncate gives a file the size N, and allocates its last Length bytes.
func NewTruncate(file, size, reserve int64) *Message {
	return &Message{Kind: Truncate, ID: file, N: size, Peer: Addr(reserve)}
}

// NewAllocate reserves space for Length bytes. N is the end of their range.
func NewAllocate(file, off, length int64) *Message {
	return &Message{Kind: Allocate, ID: file, N: off + length, Peer: Addr(length)}
}

// NewPunch makes a hole of Length bytes at the offset N.
func NewPunch(file, off, length int64) *Message {
	return &Message{Kind: Punch, ID: file, N: off, Peer: Addr(length)}
}

// NewChmod gives a file a Mode. N may be its Owner.
func NewChmod(file int64, mode uint32) *Message {
	return &Message{Kind: Chmod, ID: file, Local: Addr(mode)}
}

// NewCreate makes a file with a Mode, and names it in Dir. Data is the target of a symbolic link. N may be its Owner.
func NewCreate(dir int64, name string, file int64, mode uint32, target []byte) *Message {
	return &Message{Kind: Create, Peer: Addr(dir), Name: name, ID: file, Local: Addr(mode), Data: target}
}

// NewLink gives a file another name in Dir.
func NewLink(dir int64, name string, file int64) *Message {
	return &Message{Kind: Link, Peer: Addr(dir), Name: name, ID: file}
}

// NewUnlink removes a name from Dir.
func NewUnlink(dir int64, name string) *Message {
	return &Message{Kind: Unlink, Peer: Addr(dir), Name: name}
}

// NewRename moves the name Data in the directory N to Name in Dir.
func NewRename(oldDir int64, oldName string, dir int64, name string) *Message {
	return &Message{Kind: Rename, N: oldDir, Data: []byte(oldName), Peer: Addr(dir), Name: name}
}

// NewBypass asks what the disk has in place of the clean pages that begin within Length bytes from the offset N.
// Ask follows, and Mailbox.Answer has Content for the first of those that differ; none at the end.
func NewBypass(file, off, length int64) *Message {
	return &Message{Kind: Bypass, ID: file, N: off, Peer: Addr(length)}
}

// SetEvicts makes a Bypass also replace those pages.
func (m *Message) SetEvicts() { m.Local = 1 }

// Evicts reports whether it does.
func (m *Message) Evicts() bool { return m.Local != 0 }

// A SyncDepth tells fsync from fdatasync.
type SyncDepth int

// The depths of fsync, and of fdatasync.
const WithMetadata, DataOnly SyncDepth = 0, 1

// NewSync makes a file durable, or everything for 0. N is a token, which Synced returns.
func NewSync(file, token int64, depth SyncDepth) *Message {
	return &Message{Kind: Sync, ID: file, N: token, Local: Addr(depth)}
}

// Dir is the inode of the directory of Name. It is 0 for the kinds without a name, some of which use Peer otherwise.
func (m *Message) Dir() int64 {
	switch m.Kind {
	case Entry, Create, Link, Unlink, Rename:
		return int64(m.Peer)
	}
	return 0
}

// Mode is that of an Entry, a Create or a Chmod, as in stat(2).
func (m *Message) Mode() uint32 { return uint32(m.Local) }

// Length is that of the range of a Truncate, an Allocate, a Punch or a Bypass.
func (m *Message) Length() int64 { return int64(m.Peer) }

// Depth is that of a Sync.
func (m *Message) Depth() SyncDepth { return SyncDepth(m.Local) }

// WrittenShift is where the answer to a Write that fails has the number of bytes that it did write, above the errno.
const WrittenShift = 8

// CollectStores is the last answer that a guest with mappings gets, to Ask or to the end of a step. It sends its
// stores, and then Idle.
const CollectStores = 1<<32 - 1

// IsStore reports whether a message has bytes that the program has stored to a mapping.
func (m Message) IsStore() bool { return m.Kind == Write && m.Peer == storeMark }

// The bits of Faults.
const (
	DiskFull = 1 << iota
	DiskUnreadable
	DiskDiffers // from some clean pages, as after a failed sync
)

// OfDisk reports whether a kind is about the disk.
func (k Kind) OfDisk() bool { return k >= 128 && k < 192 }

const idMask = 1<<31 - 1

// Owner encodes the user and the group of a file. It is never 0. Only a node with a container image keeps owners on its disk.
func Owner(uid, gid uint32) int64 { return 1<<62 | int64(uid&idMask)<<31 | int64(gid&idMask) }

// OwnerIDs is the inverse of Owner.
func OwnerIDs(owner int64) (uid, gid uint32) {
	return uint32(owner >> 31 & idMask), uint32(owner & idMask)
}
