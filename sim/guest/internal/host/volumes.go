package host

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/container"
	"distsim/sim"
	"distsim/sim/guest/internal/disk"
	"distsim/sim/guest/internal/mounts"
	"distsim/sim/guest/internal/system/wire"
	"distsim/sim/guest/internal/tracer"
	"distsim/sim/internal/volume"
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
		all[name] = &sharedVolume{writes: map[string][]write{}, copied: map[holder]int{}}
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
			shared.left, shared.covered = n.disk.Directory(v.Target), shared.count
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

// noteVolumeWrite precedes an effect on the disk. New folders and attributes do not count, since every service sets those up.
func (n *node) noteVolumeWrite(m *wire.Message) {
	if !slices.ContainsFunc(n.volumes(), isShared) || m.Kind == wire.Chmod || m.Kind == wire.Touch {
		return
	}
	if m.Kind == wire.Rename {
		n.noteVolumeWrite(wire.NewUnlink(m.N, string(m.Data)))
	}
	changed := n.disk.Changes(m)
	v, name := n.volumeOf(changed)
	if !isShared(v) || strings.HasSuffix(changed, "/") {
		return
	}
	shared := n.sharedVolume(v.Name)
	shared.count++
	w := write{n.holder(), n.shownName(), name, shared.count, n.kernel.IsSetup()}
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
	if watch := (write{holder: own, name: n.shownName(), path: name}); m.N == 1 && !slices.Contains(shared.watches, watch) {
		shared.watches = append(shared.watches, watch)
	}
	for _, w := range shared.writes[name] {
		if isCopied := w.byJob && w.number <= shared.copied[own]; w.holder != own && !isCopied {
			n.missedWrite(n.shownName()+" looks for", v, name, w)
			return
		}
	}
}

func (n *node) missedWrite(subject string, v container.Volume, name string, w write) {
	written := "it"
	if w.path != name {
		written = fmt.Sprintf("%q", w.path[1:])
	}
	n.ended = true
	n.kernel.Fail(guests.SharedVolumeProperty, fmt.Sprintf("%s %q in the volume %s, where %s has written %s. Each node has its own copy of that volume, "+
		"so from here on the run would differ from one under Docker. If a setup job can write the file, use one; if it need not be shared, "+
		"give one of them a volume of its own", subject, path.Join(".", name), v.Name, w.name, written), "", evidence.Evidence{})
}
