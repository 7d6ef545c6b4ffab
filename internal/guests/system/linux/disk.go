//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/wire"
)

// disk is the guest's file system. All of it is in memory, like a page cache. Each change also goes to the
// simulator, which decides what survives a crash, and evicts pages after a failed sync.
type disk struct {
	root, cwd    *inode
	devices      *inode           // /dev
	inodes       map[int64]*inode // by number
	nextInode    int64
	nextVolatile int64
	user, group  uint32 // own the new files
	hasImage     bool   // it is a container with users of its own, so the disk keeps owners
	hasShared    bool   // see disk_shared.go
	umask        uint32
	faults       int64 // see wire.Faults

	syncs     map[int64]*pendingSync // by token
	syncToken int64
	mappings  []*mapping // oldest first

	lastCookie uint32 // of a rename, for inotify

	findsTouched bool // see eachTouched
}

func (s *system) initDisk() {
	s.inodes = map[int64]*inode{}
	s.syncs = map[int64]*pendingSync{}
	s.umask = 0o022
	s.initFiles()
	s.initNames()
	s.initDirectories()
	s.initAttributes()
	s.initSyncs()
	s.initMappings()
	s.initWatches()
	s.onFile(syscall.SYS_FLOCK, 0, (*openFile).flock)
}

// bootDisk adds the devices, which are not on the disk.
func (s *system) bootDisk() {
	s.cwd = s.root
	s.devices = s.root.lookup("dev")
	s.devices.entries = nil
	for _, name := range [...]string{"antithesis", "null", "random", "stderr", "stdin", "stdout", "urandom", "zero"} {
		var st syscall.Stat_t
		d, _ := s.deviceAt("/dev/" + name)
		d.stat(&st)
		s.devices.attach(name, &inode{number: int64(st.Ino), mode: st.Mode, device: &d})
	}
}

func (s *system) diskEvent(m *wire.Message) {
	switch m.Kind {
	case wire.Entry:
		s.loadEntry(m)
	case wire.Content:
		if n := s.inodes[m.ID]; n != nil && !n.absent {
			n.store(int(m.N), m.Data)
		}
	case wire.Mounted:
		s.nextInode = m.ID
	case wire.Faults:
		s.faults = m.N
	case wire.Synced:
		s.onSynced(m.N, errno(m.Errno))
	}
}

func (s *system) loadEntry(m *wire.Message) {
	n := s.inodes[m.ID]
	if n == nil {
		n = s.newInode(m.ID, m.Mode(), m.Time)
		n.size, n.absent = int(m.N), m.Errno != 0 && m.N > 0
		if owner, ok := load[int64](m.Data); ok {
			n.uid, n.gid = wire.OwnerIDs(owner)
			n.owned = true
		}
	}
	if m.Dir() == 0 {
		s.root = n
		n.parent = n
		n.links = 1
		return
	}
	s.inodes[m.Dir()].attach(m.Name, n)
}

// fetch gets the pages of a file that the simulator has held back at boot.
func (s *system) fetch(n *inode) {
	for next := 0; n.absent; {
		next = s.askContent(&wire.Message{Kind: wire.Load, ID: n.number, N: int64(next)}, n.pages.write)
		n.absent = next > 0 && next < n.size
	}
}

// askContent passes on the Content that answers a request, and returns where it ends; 0 if there is none.
func (s *system) askContent(request *wire.Message, take func(off int, b []byte)) (end int) {
	s.emit(request)
	s.box.AnswerLen = 0
	s.ask()
	var m wire.Message
	for rest, ok := wire.Next(s.box.Answer[:s.box.AnswerLen], &m); ok; rest, ok = wire.Next(rest, &m) {
		take(int(m.N), m.Data)
		end = int(m.N) + len(m.Data)
	}
	return end
}

// aboutVolatile reports whether an effect concerns an inode that is not on the disk.
func aboutVolatile(m *wire.Message) bool {
	return m.Kind.OfDisk() && (m.ID >= firstVolatile || m.Dir() >= firstVolatile)
}

// record sends the simulator a change that cannot fail.
func (s *system) record(m *wire.Message) {
	m.Time = wallClock()
	s.emit(m)
}

// request sends the simulator a change that may need space. It costs a round trip only while the disk is full.
func (s *system) request(m *wire.Message) errno {
	if s.faults&wire.DiskFull == 0 || aboutVolatile(m) {
		s.record(m)
		return 0
	}
	m.Errno = 1
	s.record(m)
	return s.ask()
}

// readError returns EIO if a fault keeps a file from being read.
func (s *system) readError(n *inode) errno {
	if s.faults&wire.DiskUnreadable == 0 || n.isVolatile() {
		return 0
	}
	s.emit(&wire.Message{Kind: wire.Read, ID: n.number})
	return s.ask()
}
