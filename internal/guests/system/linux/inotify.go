//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"

	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// An inotifier is an instance of inotify(7). It reports what the node's own programs do to its files.
type inotifier struct {
	readiness
	s       *system
	watches []*fileWatch
	lastID  int32
	queue   []fileEvent
}

type fileWatch struct {
	owner *inotifier
	node  *inode
	id    int32
	mask  uint32
}

type fileEvent struct {
	id           int32
	mask, cookie uint32
	name         string
}

const maxQueuedEvents = 16384 // the default of Linux

func (s *system) initWatches() {
	s.calls[syscall.SYS_INOTIFY_INIT1] = s.inotifyInit
	s.onInotifier(syscall.SYS_INOTIFY_ADD_WATCH, (*inotifier).add)
	s.onInotifier(syscall.SYS_INOTIFY_RM_WATCH, (*inotifier).remove)
}

// lacksInotify reports whether saved plans expect its calls to be refused.
func (s *system) lacksInotify() bool { return !s.rules.Has(semantics.Inotify) && !s.hasImage }

func (s *system) onInotifier(trap int, h func(*inotifier, *call) (int, errno)) {
	s.calls[trap] = func(c *call) (int, errno) {
		if s.lacksInotify() {
			return s.refuse(callName(c.Trap), syscall.ENOSYS)
		}
		d := s.description(c.fd(0))
		if d == nil {
			return 0, syscall.EBADF
		}
		if in, ok := d.resource.(*inotifier); ok {
			return h(in, c)
		}
		return 0, syscall.EINVAL
	}
}

func (s *system) inotifyInit(c *call) (int, errno) {
	flags := c.int32(0)
	switch {
	case s.lacksInotify():
		return s.refuse(callName(syscall.SYS_INOTIFY_INIT1), syscall.ENOSYS)
	case flags&^(syscall.O_NONBLOCK|syscall.O_CLOEXEC) != 0:
		return 0, syscall.EINVAL
	}
	return s.install(&inotifier{s: s}, syscall.O_RDONLY|flags&syscall.O_NONBLOCK)
}

func (in *inotifier) add(c *call) (int, errno) {
	const maskCreate = 0x1000_0000
	pathname, mask := c.text(1), uint32(c.Args[2])
	if mask == 0 || mask&maskCreate != 0 && mask&syscall.IN_MASK_ADD != 0 {
		return 0, syscall.EINVAL
	}
	n, e := in.s.existing(atCwd, pathname, int(when(mask&syscall.IN_DONT_FOLLOW != 0, atNoFollow)))
	if e != 0 {
		return 0, e
	}
	if mask&syscall.IN_ONLYDIR != 0 && !n.isDir() {
		return 0, syscall.ENOTDIR
	}
	in.s.noteUse(n, wire.SoughtChanges)
	i := slices.IndexFunc(n.watches, func(w *fileWatch) bool { return w.owner == in })
	switch {
	case i < 0:
		in.lastID++
		w := &fileWatch{owner: in, node: n, id: in.lastID, mask: mask}
		in.watches, n.watches = append(in.watches, w), append(n.watches, w)
		return int(w.id), 0
	case mask&maskCreate != 0:
		return 0, syscall.EEXIST
	case mask&syscall.IN_MASK_ADD != 0:
		n.watches[i].mask |= mask
	default:
		n.watches[i].mask = mask
	}
	return int(n.watches[i].id), 0
}

func (in *inotifier) remove(c *call) (int, errno) {
	id := int32(c.int32(1))
	i := slices.IndexFunc(in.watches, func(w *fileWatch) bool { return w.id == id })
	if i < 0 {
		return 0, syscall.EINVAL
	}
	in.watches[i].end()
	return 0, 0
}

func (w *fileWatch) end() {
	is := func(other *fileWatch) bool { return other == w }
	w.owner.watches = slices.DeleteFunc(w.owner.watches, is)
	w.node.watches = slices.DeleteFunc(w.node.watches, is)
	w.owner.post(fileEvent{id: w.id, mask: syscall.IN_IGNORED})
}

// post drops an event that equals the latest unread one, as Linux does.
func (in *inotifier) post(e fileEvent) {
	if len(in.queue) >= maxQueuedEvents {
		e = fileEvent{id: -1, mask: syscall.IN_Q_OVERFLOW}
	}
	if len(in.queue) == 0 || in.queue[len(in.queue)-1] != e {
		in.queue = append(in.queue, e)
		in.readable.signal()
	}
}

// report passes an event to the watches of an inode that ask for it.
func (n *inode) report(e fileEvent) {
	if len(n.watches) == 0 {
		return
	}
	for _, w := range slices.Clone(n.watches) {
		if w.mask&e.mask&syscall.IN_ALL_EVENTS == 0 {
			continue
		}
		e.id = w.id
		w.owner.post(e)
		if w.mask&syscall.IN_ONESHOT != 0 {
			w.end()
		}
	}
}

func (n *inode) eventFlags() uint32 { return uint32(when(n.isDir(), 1)) * syscall.IN_ISDIR }

// notify reports what has happened to an inode, also to the directory of its latest name.
func (n *inode) notify(mask uint32) {
	mask |= n.eventFlags()
	if n.parent != nil && n.parent != n {
		n.parent.report(fileEvent{mask: mask, name: n.name})
	}
	n.report(fileEvent{mask: mask})
}

func (n *inode) notifySelf(mask uint32) { n.report(fileEvent{mask: mask}) }

// notify reports to a directory what has happened to the name of an inode.
func (l *location) notify(n *inode, mask, cookie uint32) {
	l.dir.report(fileEvent{mask: mask | n.eventFlags(), cookie: cookie, name: l.name})
}

// endWatches follows the end of an inode.
func (n *inode) endWatches() {
	n.notifySelf(syscall.IN_DELETE_SELF)
	for len(n.watches) > 0 {
		n.watches[0].end()
	}
}

// encode pads the name with at least one zero.
func (e fileEvent) encode() []byte {
	const header = syscall.SizeofInotifyEvent
	size := 0
	if e.name != "" {
		size = (len(e.name) + header) / header * header
	}
	b := make([]byte, header+size)
	copy(b, bytesOf(&[...]uint32{uint32(e.id), e.mask, e.cookie, uint32(size)}))
	copy(b[header:], e.name)
	return b
}

func (in *inotifier) read(d *description, b []byte) (int, errno) {
	return in.s.blocker(d).retry(&in.readable, func() (n int, _ errno) {
		if len(in.queue) == 0 {
			return 0, syscall.EAGAIN
		}
		for ; len(in.queue) > 0; in.queue = in.queue[1:] {
			next := in.queue[0].encode()
			if len(next) > len(b)-n {
				break
			}
			n += copy(b[n:], next)
		}
		if n == 0 {
			return 0, syscall.EINVAL
		}
		return n, 0
	})
}

func (in *inotifier) unread() (size int) {
	for _, e := range in.queue {
		size += len(e.encode())
	}
	return size
}

func (in *inotifier) close(*description) {
	for len(in.watches) > 0 {
		in.watches[0].end()
	}
}

func (in *inotifier) events() uint16                       { return when(len(in.queue) > 0, pollIn) }
func (*inotifier) write(*description, []byte) (int, errno) { return 0, syscall.EBADF }
func (*inotifier) stat(st *syscall.Stat_t)                 { *st = syscall.Stat_t{Mode: 0o600, Nlink: 1} }
