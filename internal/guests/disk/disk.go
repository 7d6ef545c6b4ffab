// Package disk connects a guest's page cache to the simulated disk.
package disk

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"distsim/internal/advice"
	"distsim/internal/evidence"
	"distsim/internal/guests/system/wire"
	"distsim/internal/kernel/hosted"
	"distsim/internal/kernel/volume"
	"distsim/internal/semantics"
	"distsim/sim"
)

// Options choose how the disk behaves.
type Options struct {
	Lag int64 // of the times of the files that are made at the boot, in nanoseconds

	StrictDirs bool              // the sync of a file does not save its name
	SafeAppend bool              // a crash leaves no zeros in place of appended data
	Files      map[string]string // that the machine has at each boot, by clean absolute path
	Dirs       []string          // likewise, beside the usual ones
	Image      *volume.Image     // what a new disk holds; nil: nothing
	Lazy       bool              // the guest asks for the content of files
	Layered    bool              // the guest has a lower layer of files
	Rules      semantics.Rules

	// See volume.Options.
	Renew  bool
	Keep   []string
	Grafts map[string]*volume.Image

	MaxDisk, MaxUnsynced int64 // see guest.Program
}

const defaultMaxDisk, defaultMaxUnsynced = 1 << 30, 64 << 20

// directories exist at each boot.
var directories = []string{"/dev", "/etc", "/tmp"}

// CheckFile says why one of Options.Files cannot exist, or returns nil.
func CheckFile(name string, files map[string]string) error {
	switch {
	case slices.Contains(directories, name):
		return errors.New("which is a directory")
	case strings.HasPrefix(name, "/dev/"):
		return errors.New("which lies among the devices")
	}
	for ; name != "/"; name = path.Dir(name) {
		if base := path.Base(name); len(base) > 255 || strings.Contains(base, "\x00") {
			return errors.New("of which a part has a NUL byte or more than 255 bytes")
		}
		if _, isFile := files[path.Dir(name)]; isFile {
			return fmt.Errorf("which lies below the file %s", path.Dir(name))
		}
	}
	return nil
}

// Disk is the disk as one incarnation uses it.
type Disk struct {
	env    *sim.Env
	kernel hosted.Kernel
	volume *volume.Volume
	tell   func(*wire.Message)
	faults int64   // as the guest knows them
	broken bool    // the guest has sent an invalid effect, or exceeded the limit
	limit  int64   // of what the files store
	mapped []int64 // the files that the guest has mapped for writing
	loaded []byte  // the buffer of Load and Bypass
	syncs  int     // under way

	rules semantics.Rules
}

// The errors of Linux.
const eio, einval, enospc = 5, 22, 28

// synced is a message to oneself, which arrives when the syncs before it are done.
type synced struct{ token, errno int64 }

func (synced) TypeName() string { return "guest.synced" }

// New mounts the disk of a node, and passes its files to tell.
func New(env *sim.Env, kernel hosted.Kernel, opt Options, tell func(*wire.Message)) *Disk {
	d := &Disk{env: env, kernel: kernel, tell: tell, limit: cmp.Or(opt.MaxDisk, defaultMaxDisk), rules: opt.Rules}
	d.volume = kernel.Mount(volume.Options{
		FileSystem: kernel.Account().FileSystem, Layered: opt.Layered, Writeback: opt.Rules.Has(semantics.Writeback),
		Strict: opt.StrictDirs, SafeAppend: opt.SafeAppend, MaxUnsynced: cmp.Or(opt.MaxUnsynced, defaultMaxUnsynced),
		Dirs: slices.Concat(directories, opt.Dirs), Files: opt.Files, Image: opt.Image, Time: env.Now() - opt.Lag,
		Renew: opt.Renew, Keep: opt.Keep, Grafts: opt.Grafts,
	})
	next := d.list(opt.Lazy)
	tell(&wire.Message{Kind: wire.Mounted, ID: next})
	d.BeginStep()
	return d
}

// Snapshot encodes the files as they are now.
func (d *Disk) Snapshot() []byte { return d.volume.Snapshot() }

// Subtree copies one as it is now; nil if there is none.
func (d *Disk) Subtree(path string) *volume.Image { return d.volume.Subtree(path) }

func (d *Disk) tellContent(file, off int64, data []byte) {
	for part := range slices.Chunk(data, wire.MaxData) {
		d.tell(&wire.Message{Kind: wire.Content, ID: file, N: off, Data: part})
		off += int64(len(part))
	}
}

// BeginStep tells the guest what faults have done since its last step. A rule that begins within a step, while
// the node is paused, applies from the next: the guest already takes the rest of its batch for done.
func (d *Disk) BeginStep() {
	d.kernel.EvictPages(d.isMapped)
	d.volume.Changed(d.tellContent)
	var faults int64
	full, unreadable := d.kernel.DiskFaults()
	if full {
		faults |= wire.DiskFull
	}
	if unreadable {
		faults |= wire.DiskUnreadable
	}
	if d.volume.MayDiffer() && d.rules.Has(semantics.UncachedReads) {
		faults |= wire.DiskDiffers
	}
	if faults != d.faults {
		d.faults = faults
		d.tell(&wire.Message{Kind: wire.Faults, N: faults})
	}
}

// Handle reports whether a message of the kernel is the disk's.
func (d *Disk) Handle(m sim.Message) bool {
	s, ok := m.(synced)
	if ok {
		d.syncs--
		d.tell(&wire.Message{Kind: wire.Synced, N: s.token, Errno: s.errno})
	}
	return ok
}

// Syncing reports whether the guest waits for a sync.
func (d *Disk) Syncing() bool { return d.syncs > 0 }

// Apply carries out an effect, and returns its errno. An invalid one fails the run.
func (d *Disk) Apply(m *wire.Message) int64 {
	switch {
	case d.broken:
		return einval
	case m.Kind == wire.Read:
		return d.errno(d.kernel.ReadFile(m.ID))
	case m.Kind == wire.Sync:
		d.syncs++
		d.env.Send(d.env.ID(), synced{m.N, d.errno(d.kernel.SyncFile(m.ID, m.Depth() == wire.DataOnly))})
		return 0
	case m.Kind == wire.Release:
		d.volume.Release(m.ID)
		return 0
	case m.Kind == wire.Rewritten:
		d.volume.Rewritten(m.ID)
		return 0
	case m.Kind == wire.Keep && d.volume.Keep(m.ID):
		return 0
	case m.Kind == wire.Fill && d.volume.Fill(m.ID, m.N, m.Data):
		d.checkLimit()
		return 0
	case m.Kind == wire.Mapped:
		if !d.isMapped(m.ID) {
			d.mapped = append(d.mapped, m.ID)
		}
		return 0
	case m.Kind < wire.Write || m.Kind > wire.Rename:
		return d.errno(fmt.Errorf("an effect of kind %d", m.Kind))
	}
	written, err := d.kernel.ChangeFile(operation(m), m.Errno != 0)
	d.checkLimit()
	if err != nil {
		return d.errno(err) | int64(written)<<wire.WrittenShift
	}
	return 0
}

// Changes is the absolute path of what an effect is about to change, with a slash after a directory; "" if it changes nothing.
// A whiteout stands for the name that it hides.
func (d *Disk) Changes(m *wire.Message) string {
	if m.Kind < wire.Write || m.Kind > wire.Rename {
		return ""
	}
	name, _ := d.volume.SyncPath(cmp.Or(m.Dir(), m.ID))
	name = path.Join("/", name, strings.TrimPrefix(m.Name, volume.Whiteout))
	if m.Kind == wire.Create && m.Mode()&volume.TypeMask == volume.Directory {
		name += "/"
	}
	return name
}

// checkLimit stops the run before the files use up the real memory.
func (d *Disk) checkLimit() {
	if d.volume.Stored() <= d.limit {
		return
	}
	d.broken = true
	largest := ""
	if path, size := d.volume.Largest(); size > 0 {
		largest = fmt.Sprintf(" (%q has %d)", path, size)
	}
	who := d.kernel.Account().Audience
	d.kernel.Abort(fmt.Sprintf("the files of %v have outgrown %s%s; they are kept in memory, so write less%s",
		d.env.ID(), advice.DiskLimit.With(who, d.limit), largest, advice.RaiseDiskLimit.After(", ", who)))
}

func (d *Disk) isMapped(file int64) bool { return slices.Contains(d.mapped, file) }

// HasMappings reports whether the guest may have stores that it has not sent.
func (d *Disk) HasMappings() bool { return len(d.mapped) > 0 }

// ApplyLast makes the changes of a process that a crash has just ended. They are no effects, and meet no fault.
func (d *Disk) ApplyLast(changes []wire.Message) {
	for i := range changes {
		if c, err := d.volume.Prepare(operation(&changes[i])); err == nil {
			d.volume.Do(c)
		}
	}
}

var kinds = [...]volume.Kind{
	wire.Write: volume.Write, wire.Truncate: volume.Truncate, wire.Allocate: volume.Allocate, wire.Punch: volume.Punch,
	wire.Chmod: volume.Chmod, wire.Touch: volume.Touch,
	wire.Create: volume.Create, wire.Link: volume.Link, wire.Unlink: volume.Unlink, wire.Rename: volume.Rename,
}

func operation(m *wire.Message) volume.Op {
	op := volume.Op{Kind: kinds[m.Kind], File: m.ID, Dir: m.Dir(), Name: m.Name, Mode: m.Mode(), Off: m.N, Time: m.Time, Data: m.Data}
	switch m.Kind {
	case wire.Truncate, wire.Allocate:
		op.Reserve = m.Length()
	case wire.Create, wire.Chmod:
		op.Owner, op.Off = m.N, 0
	case wire.Punch:
		op.Len = m.Length()
	case wire.Rename:
		op.OldDir, op.OldName, op.Off = m.N, string(m.Data), 0
	}
	return op
}

func (d *Disk) errno(err error) int64 {
	switch {
	case err == nil:
		return 0
	case errors.Is(err, sim.ErrIO):
		return eio
	case errors.Is(err, sim.ErrNoSpace):
		return enospc
	}
	d.broken = true
	d.kernel.Fail("panic", fmt.Sprintf("the guest on %v sent the simulator %v; it may have overwritten memory that is not its own", d.env.ID(), err), "", evidence.Evidence{})
	return einval
}
