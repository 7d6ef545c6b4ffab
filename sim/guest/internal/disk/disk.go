// Package disk applies a guest's changes of files to the simulated disk.
package disk

import (
	"slices"

	"distsim/sim"
	"distsim/sim/guest/internal/system/wire"
	"distsim/sim/internal/hosted"
)

// Options choose how the disk behaves.
type Options struct {
	StrictDirs bool              // the sync of a file does not save its name
	Files      map[string]string // that the machine starts with, by path
}

// Disk is the disk as one incarnation uses it.
type Disk struct {
	env      *sim.Env
	tell     func(*wire.Message)
	opt      Options
	newNames bool
}

type synced struct{ token, errno int64 }

func (synced) TypeName() string { return "guest.synced" }

// New returns the disk of a node, and passes its files to tell.
func New(env *sim.Env, _ hosted.Kernel, opt Options, tell func(*wire.Message)) *Disk {
	for _, name := range env.Files() {
		tell(&wire.Message{Kind: wire.File, Name: name})
		for part := range slices.Chunk(env.File(name).Bytes(), wire.MaxData) {
			tell(&wire.Message{Kind: wire.File, Name: name, Data: part})
		}
	}
	for _, path := range slices.Sorted(func(yield func(string) bool) {
		for path := range opt.Files {
			yield(path)
		}
	}) {
		tell(&wire.Message{Kind: wire.Seed, Name: path, Data: []byte(opt.Files[path])})
	}
	return &Disk{env: env, tell: tell, opt: opt}
}

// BeginStep is called before each step of the guest, and may add events.
func (d *Disk) BeginStep() {}

// Handle reports whether a message of the kernel is the disk's.
func (d *Disk) Handle(m sim.Message) bool {
	s, ok := m.(synced)
	if ok {
		d.tell(&wire.Message{Kind: wire.Synced, ID: s.token, Errno: s.errno})
	}
	return ok
}

// Apply carries out an effect, and returns its errno.
func (d *Disk) Apply(m *wire.Message) int64 {
	switch m.Kind {
	case wire.Write:
		_ = d.env.File(m.Name).WriteAt(int(m.N), m.Data)
	case wire.Truncate:
		d.newNames = d.newNames || !d.env.File(m.Name).Exists()
		_ = d.env.File(m.Name).Truncate(int(m.N))
	case wire.Rename:
		d.newNames = true
		d.env.Rename(m.Name, string(m.Data))
	case wire.Remove:
		d.newNames = true
		d.env.Remove(m.Name)
	case wire.Sync:
		done := synced{token: m.ID}
		if m.Name != "" && d.env.File(m.Name).Sync() != nil {
			done.errno = 5
		}
		if m.Name == "" || d.newNames && !d.opt.StrictDirs {
			if d.newNames = false; d.env.SyncDir() != nil {
				done.errno = 5
			}
		}
		d.env.Send(d.env.ID(), done)
	}
	return 0
}
