package hosted

import "distsim/internal/kernel/volume"

// Disk gives a node a file system in place of the flat files of sim.Env. Its syncs, crashes and faults are
// those of the machine's disk. The node must run in a sim.Proc.
type Disk interface {
	// Mount returns the machine's volume, for reading. It comes before the other methods.
	Mount(volume.Options) *volume.Volume

	// ChangeFile makes a change as one effect. The error is sim.ErrNoSpace, only if mayFail is set, or
	// says why the Op is invalid. A write that lacks space may have written its first bytes.
	ChangeFile(op volume.Op, mayFail bool) (written int, err error)

	// SyncFile is sim.File.Sync for an inode, or for volume.Everything. dataOnly is fdatasync.
	SyncFile(number int64, dataOnly bool) error

	// ReadFile returns sim.ErrIO if reads of an inode fail now.
	ReadFile(number int64) error

	// DiskFaults reports whether a rule is in force that can fail ChangeFile, or ReadFile.
	DiskFaults() (full, unreadable bool)

	// EvictPages is [volume.Volume.Evict] for the present.
	EvictPages(inUse func(file int64) bool)

	// Closed reports whether the world is, so that an incarnation ends without a crash.
	Closed() bool
}
