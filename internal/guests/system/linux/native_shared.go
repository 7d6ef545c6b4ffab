//go:build linux && amd64

package linux

import (
	"slices"

	"distsim/internal/guests/system/wire"
)

// A SharedName is a name below /dev/shm, as it passes from one tracer of a machine to the next.
type SharedName struct {
	Dir, Number int64 // inodes
	Name        string
	Inode       *SharedInode // nil: an earlier name has it
}

// A SharedInode is a file, a directory or a link in /dev/shm.
type SharedInode struct {
	Mode  uint32
	Size  int
	Times [3]int64
	Pages []Extent
}

// Share returns what the last tracer of the machine has left. save encodes what this one leaves when it is killed.
func (k *Kernel) Share(save func() []byte) (inherited []byte) {
	k.s.sendShared = func() {
		parts := slices.Collect(slices.Chunk(save(), wire.MaxData))
		if len(parts) == 0 {
			k.Emit(wire.Message{Kind: wire.Shared})
		}
		for i, part := range parts {
			k.Emit(wire.Message{Kind: wire.Shared, N: int64(i), Data: part})
		}
	}
	inherited, k.inherited = k.inherited, nil
	return inherited
}

// SharedNamesChanged reports whether the latest step may have added a name to /dev/shm, or removed one.
func (k *Kernel) SharedNamesChanged() bool { return k.s.devices.lookup("shm").ctime >= k.stepBegan }

// SharedNames lists /dev/shm, each directory before its entries.
func (k *Kernel) SharedNames() (names []SharedName) {
	seen := map[*inode]bool{}
	for dirs := []*inode{k.s.devices.lookup("shm")}; len(dirs) > 0; dirs = dirs[1:] {
		for _, e := range dirs[0].entries {
			name := SharedName{Dir: dirs[0].number, Number: e.node.number, Name: e.name}
			if !seen[e.node] {
				seen[e.node], name.Inode = true, k.sharedInode(e.node)
			}
			if e.node.isDir() {
				dirs = append(dirs, e.node)
			}
			names = append(names, name)
		}
	}
	return names
}

func (k *Kernel) sharedInode(n *inode) *SharedInode {
	k.s.writeBack(n, 0, n.size)
	saved := &SharedInode{Mode: n.mode, Size: n.size, Times: [...]int64{n.atime, n.mtime, n.ctime}}
	n.pages.each(0, n.size, func(off int, b []byte) { saved.Pages = append(saved.Pages, Extent{off, b}) })
	return saved
}

// RestoreShared fills /dev/shm. It comes before any mount, as the inodes keep their numbers.
func (k *Kernel) RestoreShared(names []SharedName) {
	s := k.s
	for _, name := range names {
		if saved := name.Inode; saved != nil {
			n := s.newInode(name.Number, saved.Mode, 0)
			n.size = saved.Size
			n.atime = saved.Times[0]
			n.mtime = saved.Times[1]
			n.ctime = saved.Times[2]
			for _, p := range saved.Pages {
				n.pages.write(p.Off, p.Data)
			}
			s.nextVolatile = max(s.nextVolatile, name.Number+1)
		}
		dir := s.inodes[name.Dir]
		if dir == nil {
			dir = s.devices.lookup("shm")
		}
		dir.attach(name.Name, s.inodes[name.Number])
	}
}
