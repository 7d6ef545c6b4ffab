package host

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/container"
	"distsim/internal/guests/disk"
	"distsim/internal/guests/mounts"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracer"
	"distsim/internal/kernel/volume"
	"distsim/sim"
)

// Nodes share no disk, so each has its own copy of a shared volume. A run is like one under Docker until a node looks
// for a file that only another copy has, and it ends there.

// A sharedVolume is what one run knows of all copies.
type sharedVolume struct {
	left    *volume.Image // by the setup jobs
	covered int           // the writes up to then

	count   int
	writes  map[string][]write // the latest of each holder at or below a path within the volume
	copied  map[holder]int     // the value of covered when each took its copy
	watches []write

	folders map[string][]write // the mkdirs in each folder
	renamed map[string]write   // the latest rename to each path, which may have brought a whole tree
	locks   map[string][]lock  // by path
}

type lock struct {
	holder
	name      string // of the node in reports
	exclusive bool
}

// A missedFolder is one that only another copy has. That does not matter if the node creates it before it acts on that.
type missedFolder struct {
	volume container.Volume
	made   write
}

// A holder has a copy. The setup jobs take turns on one node.
type holder struct {
	node    sim.NodeID
	service string
}

type write struct {
	holder
	name   string // of the node in reports
	path   string
	number int
	byJob  bool
}

func volumesOf(tree *mounts.Tree) (all []tracer.Volume) {
	for _, v := range tree.Volumes {
		mounted := tracer.Volume{Path: v.Target, Source: v.Source, Shared: v.Name != ""}
		if v.From != nil {
			mounted.Tree = &v.From.Tree
		}
		all = append(all, mounted)
	}
	return all
}

func (n *node) holder() holder { return holder{n.proc.ID(), n.spec.Name} }

func (n *node) volumes() []container.Volume {
	if !n.native() {
		return nil
	}
	return n.spec.Tree.Volumes
}

func (n *node) sharedVolume(name string) *sharedVolume {
	all, _ := n.account.Volumes.(map[string]*sharedVolume)
	if all == nil {
		all = map[string]*sharedVolume{}
		n.account.Volumes = all
	}
	if all[name] == nil {
		all[name] = &sharedVolume{writes: map[string][]write{}, copied: map[holder]int{}, folders: map[string][]write{}, renamed: map[string]write{}, locks: map[string][]lock{}}
	}
	return all[name]
}

// mountVolumes has a new disk start with what the setup jobs have left.
func (n *node) mountVolumes(opt *disk.Options) {
	if c := n.spec.Container; c != nil {
		opt.Renew = opt.Renew || c.OwnDisk && n.machine.Service != c.Name
		n.machine.Service = c.Name
	}
	opt.Grafts = map[string]*volume.Image{}
	for _, v := range n.volumes() {
		opt.Layered = true
		if v.From != nil {
			n.noteImage(v.From)
		}
		if v.Name == "" {
			continue
		}
		shared := n.sharedVolume(v.Name)
		opt.Grafts[v.Target] = shared.left
		if _, has := shared.copied[n.holder()]; !has {
			shared.copied[n.holder()] = shared.covered
		}
	}
}

// leaveVolumes follows the success of a setup job.
func (n *node) leaveVolumes() {
	for _, v := range n.volumes() {
		if v.Name != "" {
			shared := n.sharedVolume(v.Name)
			shared.left, shared.covered = n.disk.Subtree(v.Target), shared.count
		}
	}
}

// volumeOf finds the shared volume that has a path, and the path within it. Its name is "" if there is none.
func (n *node) volumeOf(name string) (v container.Volume, within string) {
	for _, other := range n.volumes() {
		if rest, below := strings.CutPrefix(name+"/", other.Target+"/"); below && len(other.Target) > len(v.Target) {
			v, within = other, path.Join("/", rest)
		}
	}
	return v, within
}

func isShared(v container.Volume) bool { return v.Name != "" }

// noteVolumeWrite precedes an effect on the disk. Attributes do not count, and new folders only where one is missing,
// since every service sets those up.
func (n *node) noteVolumeWrite(m *wire.Message) {
	if !slices.ContainsFunc(n.volumes(), isShared) || m.Kind == wire.Chmod || m.Kind == wire.Touch {
		return
	}
	if m.Kind == wire.Rename {
		n.noteVolumeWrite(wire.NewUnlink(m.N, string(m.Data)))
	}
	changed := n.disk.Changes(m)
	v, name := n.volumeOf(changed)
	if !isShared(v) {
		return
	}
	shared := n.sharedVolume(v.Name)
	shared.count++
	w := write{n.holder(), n.shownName(), name, shared.count, n.kernel.IsSetup()}
	parent := path.Dir(name)
	if strings.HasSuffix(changed, "/") {
		shared.folders[parent] = append(shared.folders[parent], w)
		n.missedFolders = slices.DeleteFunc(n.missedFolders, func(f missedFolder) bool { return f.volume.Name == v.Name && f.made.path == name })
		return
	}
	isRemoved := func(made write) bool { return made.path == name && made.holder == w.holder }
	shared.folders[parent] = slices.DeleteFunc(shared.folders[parent], isRemoved)
	if m.Kind == wire.Rename {
		shared.renamed[name] = w
	}
	for at := name; ; at = path.Dir(at) {
		others := slices.DeleteFunc(shared.writes[at], func(old write) bool { return old.holder == w.holder })
		shared.writes[at] = append(others, w)
		if i := slices.IndexFunc(shared.watches, func(x write) bool { return x.path == at && x.holder != w.holder }); i >= 0 {
			n.missedWrite(shared.watches[i].name+" watches", v, at, w)
			return
		}
		if at == "/" {
			return
		}
	}
}

func (n *node) shownName() string {
	if n.kernel.IsSetup() {
		return n.spec.Name
	}
	return n.kernel.Name(uint32(n.proc.ID()))
}

// sought handles wire.Sought.
func (n *node) sought(m *wire.Message) {
	v, name := n.volumeOf(m.Name)
	if !isShared(v) {
		return
	}
	shared, own := n.sharedVolume(v.Name), n.holder()
	if m.N == wire.SoughtReadLock || m.N == wire.SoughtWriteLock {
		n.locked(v, name, m.N == wire.SoughtWriteLock)
		return
	}
	if watch := (write{holder: own, name: n.shownName(), path: name}); m.N == wire.SoughtChanges && !slices.Contains(shared.watches, watch) {
		shared.watches = append(shared.watches, watch)
	}
	isUnseen := func(w write) bool { return w.holder != own && !(w.byJob && w.number <= shared.copied[own]) }
	if w, found := shared.unseenWrite(name, isUnseen); found {
		n.missedWrite(n.shownName()+" looks for", v, name, w)
		return
	}
	folders := shared.folders[name] // that a listing has
	if m.N == wire.SoughtInVain {
		folders = slices.DeleteFunc(slices.Clone(shared.folders[path.Dir(name)]), func(w write) bool { return w.path != name })
	}
	has := map[string]bool{}
	for _, made := range folders {
		has[made.path] = has[made.path] || !isUnseen(made)
	}
	for _, made := range folders {
		if !has[made.path] {
			n.missedFolders = append(n.missedFolders, missedFolder{v, made})
		}
	}
}

// unseenWrite finds a write at or below a path, or the rename of a folder above it.
func (s *sharedVolume) unseenWrite(name string, isUnseen func(write) bool) (write, bool) {
	if i := slices.IndexFunc(s.writes[name], isUnseen); i >= 0 {
		return s.writes[name][i], true
	}
	for at := path.Dir(name); at != "/"; at = path.Dir(at) {
		if w, exists := s.renamed[at]; exists && isUnseen(w) {
			return w, true
		}
	}
	return write{}, false
}

// settleMissedFolders precedes an effect. It ends the run if that could depend on one of those.
func (n *node) settleMissedFolders(m *wire.Message) {
	isRecorded := m.Kind == wire.Log && m.ID != stdout && m.ID != stderr
	if len(n.missedFolders) > 0 && (isRecorded || m.Kind.OfNetwork() || m.Kind == wire.Exit || m.Kind == wire.Idle) {
		first := n.missedFolders[0]
		n.missedWrite(n.shownName()+" looks for", first.volume, first.made.path, first.made)
	}
}

// locked ends the run if the lock could exclude one of another node. Those of setup jobs end with them.
func (n *node) locked(v container.Volume, name string, exclusive bool) {
	locks, own := n.sharedVolume(v.Name).locks, lock{n.holder(), n.shownName(), exclusive}
	for _, other := range locks[name] {
		if other.holder != own.holder && (exclusive || other.exclusive) {
			n.endAtSharedVolume(fmt.Sprintf("%s locks %q in the volume %s, as %s has", own.name, path.Join(".", name), v.Name, other.name))
			return
		}
	}
	if !n.kernel.IsSetup() && !slices.Contains(locks[name], own) {
		locks[name] = append(locks[name], own)
	}
}

func (n *node) missedWrite(subject string, v container.Volume, name string, w write) {
	written := "it"
	if w.path != name {
		written = fmt.Sprintf("%q", w.path[1:])
	}
	n.endAtSharedVolume(fmt.Sprintf("%s %q in the volume %s, where %s has written %s", subject, path.Join(".", name), v.Name, w.name, written))
}

func (n *node) endAtSharedVolume(why string) {
	n.ended = true
	n.kernel.Fail(guests.SharedVolumeProperty, why+". Each node has its own copy of that volume, so from here on the run would differ from one under Docker. "+
		"If a setup job can write the file, use one; if it need not be shared, give one of them a volume of its own", "", evidence.Evidence{})
}
