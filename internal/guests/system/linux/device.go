//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// A device is one of the files in /dev.
type device struct {
	s    *system
	kind deviceKind
}

type deviceKind int

const (
	devNull deviceKind = iota
	devStdout
	devStderr
	devAssertions
	devZero
	devRandom
	devHistory // wire.HistoryStream
)

// takesRecords reports a device whose writes the simulator parses.
func (v device) takesRecords() bool { return v.kind == devAssertions || v.kind == devHistory }

// initRecords lets programs truncate and sync the devices for records, which they take for files. Before v0.8.0
// the Go SDK of Antithesis discards all records if it cannot truncate its device.
func (s *system) initRecords() {
	for _, trap := range [...]int{syscall.SYS_FTRUNCATE, syscall.SYS_FSYNC, syscall.SYS_FDATASYNC} {
		ofFiles := s.calls[trap]
		s.onDescriptor(trap, func(d *description, c *call) (int, errno) {
			if v, ok := d.resource.(device); ok && v.takesRecords() {
				return 0, 0
			}
			return ofFiles(c)
		})
	}
}

// deviceAt returns the device that has a path.
func (s *system) deviceAt(path string) (d device, ok bool) {
	switch path {
	case "/dev/null", "/dev/stdin":
		return device{s, devNull}, true
	case "/dev/stdout":
		return device{s, devStdout}, true
	case "/dev/stderr":
		return device{s, devStderr}, true
	case wire.AssertionDevice:
		return device{s, devAssertions}, true
	case "/dev/zero":
		return device{s, devZero}, true
	case "/dev/random", "/dev/urandom":
		return device{s, devRandom}, true
	}
	return device{}, false
}

func (v device) read(_ *description, b []byte) (int, errno) {
	switch v.kind {
	case devZero:
		clear(b)
		return len(b), 0
	case devRandom:
		return fillRandom(b)
	}
	return 0, 0
}

func (v device) write(_ *description, b []byte) (int, errno) {
	if v.kind != devStdout && v.kind != devStderr && !v.takesRecords() {
		return len(b), 0
	}
	if v.kind == devStdout {
		v.s.markError()
	}
	var writer uint64
	if v.takesRecords() {
		_, writer = hooks.Runtime.Current()
	}
	for rest := b; len(rest) > 0; {
		n := min(len(rest), wire.MaxData)
		v.s.emit(&wire.Message{Kind: wire.Log, ID: int64(v.kind), N: int64(writer), Data: rest[:n]})
		rest = rest[n:]
	}
	return len(b), 0
}

// stat shows the two logs as pipes, so that programs do not take them for terminals.
func (v device) stat(st *syscall.Stat_t) {
	*st = syscall.Stat_t{Mode: syscall.S_IFCHR | 0o666, Nlink: 1, Ino: uint64(v.kind) + 1}
	if v.kind == devStdout || v.kind == devStderr {
		st.Mode = syscall.S_IFIFO | 0o600
	}
}

func (device) close(*description) {}

func fillRandom(b []byte) (int, errno) {
	var word uint64
	for i := range b {
		if i%8 == 0 {
			word = hooks.Runtime.Random()
		}
		b[i], word = byte(word), word>>8
	}
	return len(b), 0
}
