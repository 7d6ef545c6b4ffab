package tracer

import (
	"time"

	"distsim/internal/guests/bootcache"
	"distsim/internal/guests/rootfs"
)

// Env is the variable that makes an executable a tracer. It holds a Config as JSON.
const Env = "DISTSIM_TRACER"

// UserID is that of every process of a node without an Image, and of its group. PostgreSQL and others refuse to run as root.
const UserID = 1000

// OwnFolder is where a node sees the files of its test.
const OwnFolder = "/opt/guest"

// A Config describes one incarnation. The tracer's own arguments are the path of the program in the node's tree,
// its arguments from argv[1] on, and its whole environment, so that they need not be valid UTF-8.
type Config struct {
	Args   int // how many of the tracer's arguments come before the environment
	Mounts []Mount
	Layer  map[string]bool // by mount point: whether the node can change its own copy of what is mounted there and below
	Seed   uint64
	Hang   time.Duration // the CPU time for which a thread may compute without waiting; negative: no limit
	Log    string        // a real folder for a log of all system calls; "": none
	Probe  bool          // only try what tracing needs, and print what this machine refuses

	Processor  Processor
	ExactPaths bool // the real path of a mounted interpreter does not find it

	Dir    string   // the working directory in the node's tree; "": its root
	Beside []string // a command that starts beside the program, but not as its child; nil: none
	Health Health

	Image    *Image   // nil: the node has only Mounts
	Volumes  []Volume // by path
	Memory   []string // the paths of empty folders in memory
	ReadOnly []string // the paths of volumes that the node cannot change
	Folders  []string // the paths of further volumes, which are plain folders of the disk

	Tracks bool // it sends wire.Looked

	Cache   bootcache.Cache
	Records Recording
	Prelude *Prelude // nil: it has none
}

// An Image is the root folder of a node, and says how its programs start. They are then looked up in PATH.
type Image struct {
	Tree    rootfs.Tree
	Covered []string // the paths at which mounts hide it
	User    rootfs.User
	Init    bool // the first process does not have the id 1
}

// Health is a health check, which runs once for each wire.CheckHealth.
type Health struct {
	Command []string // nil: there is none
	Timeout time.Duration
	AtBoot  bool // it also runs from the boot until it first succeeds, and logs its results
}

// The lines that the log gets for each health check. The second goes on with the reason.
const Healthy, Unhealthy = "distsim: the health check succeeds", "distsim: the health check fails: "

// A Volume is a writable folder.
type Volume struct {
	Path   string
	Tree   *rootfs.Tree // nil: it is empty
	Source rootfs.Entry // the folder of that tree which it shows
	Shared bool         // other nodes have it too
}

// A Recording says which part of an incarnation is added to the cache. Any part may be taken from there.
type Recording int

// The values of Recording.
const (
	RecordNothing Recording = iota
	RecordShared            // up to wire.Reseed, or the end of the prelude
	RecordAll
)

// A Prelude is the start of a program, which is the same in many runs. It ends when the program first turns to another
// node, accepts a connection or syncs a file.
type Prelude struct {
	Seed uint64 // from then on
	Lag  int64  // of the wall clock in wire.Clock until then, in nanoseconds
}

// A Processor is the real one, and says what programs see of it.
type Processor struct {
	Name   string // with a digest of its features
	Fixed  bool   // the tracer answers cpuid, the same on every machine
	Faults bool   // it makes that instruction fault; only a test has Fixed without this
}

// A Mount shows a real file, folder or symbolic link in the node's tree, for reading. Links are resolved in that tree.
// Where the disk has a directory of the same path, the program sees the entries of both.
type Mount struct {
	Path string // clean and absolute; parents that the disk lacks are read-only
	Real string
}
