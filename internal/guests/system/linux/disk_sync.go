//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/wire"
)

// A pendingSync is a goroutine that waits for the disk.
type pendingSync struct {
	waiter
	done    bool
	outcome errno
}

func (s *system) initSyncs() {
	s.onFile(syscall.SYS_FSYNC, syscall.EINVAL, func(f *openFile, _ *call) (int, errno) {
		return 0, s.sync(f.node, wire.WithMetadata)
	})
	s.onFile(syscall.SYS_FDATASYNC, syscall.EINVAL, func(f *openFile, _ *call) (int, errno) {
		return 0, s.sync(f.node, wire.DataOnly)
	})
	s.onFile(sysSyncfs, 0, func(*openFile, *call) (int, errno) { return 0, s.syncAll() })
	s.calls[syscall.SYS_SYNC] = func(*call) (int, errno) {
		s.syncAll() // sync(2) cannot report an error
		return 0, 0
	}
	s.onFile(syscall.SYS_SYNC_FILE_RANGE, syscall.ESPIPE, syncFileRange)
}

// syncFileRange saves no metadata and does not flush the disk's cache, so it makes nothing durable.
func syncFileRange(_ *openFile, c *call) (int, errno) {
	const waitBefore, write, waitAfter = 1, 2, 4
	offset := c.int(1)
	nbytes := c.int(2)
	flags := c.int32(3)
	if offset < 0 || nbytes < 0 || flags&^(waitBefore|write|waitAfter) != 0 {
		return 0, syscall.EINVAL
	}
	return 0, 0
}

// sync makes a file or a directory durable. Only the calling goroutine waits.
func (s *system) sync(n *inode, depth wire.SyncDepth) errno {
	s.writeBack(n, 0, n.size)
	return s.awaitSync(n.number, depth)
}

func (s *system) syncAll() errno {
	s.flushDisk()
	return s.awaitSync(0, wire.WithMetadata)
}

func (s *system) awaitSync(number int64, depth wire.SyncDepth) errno {
	if number >= firstVolatile {
		return 0
	}
	p := new(pendingSync)
	s.syncToken++
	s.syncs[s.syncToken] = p
	s.emit(wire.NewSync(number, s.syncToken, depth))
	for !p.done {
		s.wait(&p.waiter, 0)
	}
	return p.outcome
}

func (s *system) onSynced(token int64, outcome errno) {
	p := s.syncs[token]
	delete(s.syncs, token)
	p.done, p.outcome = true, outcome
	p.wake()
}
