package wire

// Kinds about the disk. ID is an inode, Peer the inode of a directory, and Local a mode as in stat(2).
// Time is the wall clock.
//
// The guest holds the page cache. The simulator fills it before Boot, and then follows its changes.
const (
	// Events.
	Entry   Kind = iota + 128 // Name in Peer is ID; Local; N: the size; Time. The root has no Peer
	Content                   // ID has Data at the offset N; after Boot, that is bit rot or an evicted page
	Mounted                   // all entries have been sent; ID: the next free inode
	Faults                    // N: DiskFull and DiskUnreadable, as far as they may apply from now on
	Synced                    // N: as in Sync; Errno

	// Effects. One that needs space can fail if it has Errno set, and Ask follows.
	Write    // Data at the offset N of ID; Time; Peer: 1 for stores to a mapping
	Truncate // ID to the size N; Time; Peer: as in Allocate
	Allocate // space for the Peer bytes of ID before the offset N
	Punch    // a hole in ID at the offset N; Peer: its length; Time
	Chmod    // ID to Local
	Touch    // ID was modified at Time
	Create   // ID with Local as Name in Peer; Data: the target of a symbolic link; Time
	Link     // ID as Name in Peer; Time
	Unlink   // Name in Peer; Time
	Rename   // the name Data in the directory N to Name in Peer; Time
	Read     // from ID; Ask follows
	Sync     // ID, or everything for 0; N: a token; Local: 1 for fdatasync
	Release  // ID has no name, and is closed
	Mapped   // ID has a shared mapping that is writable
)

// WrittenShift is where the answer to a Write that fails has the number of bytes that it did write, above the errno.
const WrittenShift = 8

// CollectStores is the last answer that a guest with mappings gets, to Ask or to the end of a step. It sends its
// stores, and then Idle.
const CollectStores = 1<<32 - 1

// IsStore reports whether a message has bytes that the program has stored to a mapping.
func (m Message) IsStore() bool { return m.Kind == Write && m.Peer != 0 }

// The bits of Faults.
const (
	DiskFull = 1 << iota
	DiskUnreadable
)

// OfDisk reports whether a kind is about the disk.
func (k Kind) OfDisk() bool { return k >= 128 && k < 192 }
