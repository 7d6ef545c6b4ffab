//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"io"
	"os"
	"path"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/bootcache"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/system/wire"
)

// mounts keeps the real file open that was read last.
type mounts struct {
	last *hostFile
	fd   int

	packs map[string][4]int64 // the versions of those in use
}

// A hostFile is a file or a directory of the real machine. The tracer opens it only for reading, and never follows
// a symbolic link: the system layer resolves those in the node's own tree.
type hostFile struct {
	k            *tracer
	path, real   string
	version      [4]int64 // differs when its content does
	packed       bool     // it is a part of the real file, which is a pack of an image
	offset       int64    // of that part
	used, listed bool
	counted      int64 // bytes; see countRead

	mount   int                   // its index in Config.Mounts
	content bootcache.Fingerprint // that has yet to be reported; 0: none
}

// mountAll mounts each path after those above it.
func (k *tracer) mountAll() {
	if k.Image != nil {
		k.kernel.MountRoot(k.imageEntry(&k.Image.Tree, "/", k.Image.Tree.Root))
	}
	k.mountProc()
	made := map[string]bool{"/": true}
	others := k.otherMounts()
	mountUpTo := func(name string) {
		for ; len(others) > 0 && others[0].path <= name; others = others[1:] {
			k.makeLower(path.Dir(others[0].path), made)
			others[0].mount()
		}
	}
	for i, m := range k.Mounts {
		mountUpTo(m.Path)
		k.makeLower(path.Dir(m.Path), made)
		if e := k.hostEntry(i, m.Path, m.Real); e != nil {
			k.kernel.Mount(m.Path, e)
		}
	}
	mountUpTo("0") // which follows all paths
	for _, name := range k.ReadOnly {
		k.kernel.Seal(name, k.isMountPoint)
	}
}

func (k *tracer) isMountPoint(name string) bool {
	_, isBind := k.Layer[name]
	isVolume := slices.ContainsFunc(k.Volumes, func(v Volume) bool { return v.Path == name })
	return isBind || isVolume || slices.Contains(k.Memory, name) || slices.Contains(k.Folders, name)
}

// An otherMount shows no file of the real machine.
type otherMount struct {
	path  string
	mount func()
}

func (k *tracer) otherMounts() (all []otherMount) {
	for _, v := range k.Volumes {
		all = append(all, otherMount{v.Path, func() { k.mountVolume(v) }})
	}
	for _, name := range k.Memory {
		all = append(all, otherMount{name, func() { k.kernel.MountMemory(name) }})
	}
	slices.SortStableFunc(all, func(a, b otherMount) int { return cmp.Compare(a.path, b.path) })
	return all
}

// makeLower gives the lower layer a directory whose entries are mounted one by one, if that lies in it.
func (k *tracer) makeLower(dir string, made map[string]bool) {
	if made[dir] {
		return
	}
	made[dir] = true
	k.makeLower(path.Dir(dir), made)
	if e := k.layered(dir, directory(nil)); e.Lower {
		k.kernel.Mount(dir, e)
	}
}

// layered completes the entry for a path by the nearest mount point of Config.Layer. All of an image is writable.
func (k *tracer) layered(name string, e *linux.Entry) *linux.Entry {
	if e == nil {
		return nil
	}
	e.Lower = k.Image != nil
	for at := name; k.Layer != nil && at != "/"; at = path.Dir(at) {
		if writable, isPoint := k.Layer[at]; isPoint {
			e.Lower, e.Pinned = writable, at == name
			break
		}
	}
	if e.Lower && (k.Image == nil || e.Source != nil || e.Text != "") { // but not a folder of an image that only leads to a mount
		e.UID, e.GID = UserID, UserID
	}
	return e
}

// mounted returns where the node has the interpreter of a script. The scripts of a virtual environment name theirs by
// its real path, which the node lacks if the folder belongs to the test.
func (k *tracer) mounted(interpreter string) string {
	if k.ExactPaths || k.Image != nil {
		return interpreter
	}
	if _, _, e := k.kernel.Executable(interpreter); e != unix.ENOENT {
		return interpreter
	}
	for _, m := range k.Mounts {
		if rest, ok := strings.CutPrefix(interpreter, m.Real+"/"); ok {
			return path.Join(m.Path, rest)
		}
	}
	return interpreter
}

// hostEntry returns nil for what is not a file, a directory or a link. It hides the owner, the times and most of the
// mode, which differ between machines.
func (k *tracer) hostEntry(mount int, name, real string) *linux.Entry {
	st := bootcache.Status(real)
	f := &hostFile{k: k, path: name, real: real, version: versionOf(&st), mount: mount}
	f.report(bootcache.Type, bootcache.OfType(&st))
	switch st.Mode & unix.S_IFMT {
	case unix.S_IFLNK:
		target, _ := os.Readlink(real)
		return k.layered(name, link(target))
	case unix.S_IFDIR:
		return k.layered(name, directory(f))
	case unix.S_IFREG:
		f.content = bootcache.OfContent(&st)
		e := &linux.Entry{Mode: unix.S_IFREG | 0o644 | min(st.Mode&0o111, 1)*0o111, Size: int(st.Size), Source: f}
		if strings.HasSuffix(name, ".py") { // Python compares it with the time in the compiled file
			e.Time = st.Mtim.Sec * 1e9
		}
		if st.Size == 0 { // it will never be read
			f.use()
		}
		return k.layered(name, e)
	}
	return nil
}

// report tells the simulator of an input. The size of the message depends neither on the place of the mount nor on the fingerprint,
// so batches end at the same effects on every machine.
func (f *hostFile) report(aspect bootcache.Aspect, seen bootcache.Fingerprint) {
	if f.k.Tracks {
		rest := f.real[len(f.k.Mounts[f.mount].Real):]
		f.k.kernel.Emit(wire.Message{Kind: wire.Looked, ID: int64(f.mount), Name: rest, Time: int64(aspect), N: int64(seen)})
	}
}

// Named is called before a program learns more of a file than its type.
func (f *hostFile) Named() {
	if f.content != 0 {
		f.report(bootcache.Content, f.content)
		f.content = 0
	}
}

func versionOf(st *syscall.Stat_t) [4]int64 {
	return [...]int64{int64(st.Dev), int64(st.Ino), st.Size, st.Ctim.Nano()}
}

// hostFileOf returns nil unless a file is mounted.
func hostFileOf(f linux.File) (host *hostFile) {
	if f != (linux.File{}) {
		host, _ = f.Source().(*hostFile)
	}
	return host
}

// use has the simulator add the content to the build of the run.
func (f *hostFile) use() {
	if f.packed && !f.used { // the id of the image stands for it
		f.used, f.version = true, f.k.versionOfPack(f.real)
	}
	if !f.used {
		f.used = true
		f.k.kernel.Emit(wire.Message{Kind: wire.HostFile, Name: f.path, Data: []byte(f.real)})
	}
}

func (f *hostFile) unreadable(err error) {
	if f.packed {
		f.k.lostImage(err)
	}
	if target := f.k.Mounts[f.mount].Path; f.k.Layer[target] && target != f.path && err == unix.EACCES {
		f.k.trouble("cannot read the mounted file %s (%v); if Docker has left it, start empty with `volumes: [%s]` in compose.sim.yaml, or else make it readable",
			f.real, err, target)
	}
	f.k.trouble("cannot read the mounted file %s (%v); make it readable, and do not change it during a run",
		f.real, err)
}

func (f *hostFile) Lookup(name string) *linux.Entry {
	e := f.k.hostEntry(f.mount, path.Join(f.path, name), path.Join(f.real, name))
	if e == nil && strings.HasPrefix(f.path+"/", OwnFolder+"/") {
		// The user may add it; the system's folders change too often.
		f.use()
	}
	return e
}

func (f *hostFile) Names() (names []string) {
	if f.listed { // the system layer has them
		return nil
	}
	f.listed = true
	f.use()
	names = bootcache.List(f.real)
	f.report(bootcache.Listing, bootcache.OfListing(names))
	return names
}

func (f *hostFile) Read(b []byte, off int) {
	f.Named()
	f.countRead(len(b))
	m := &f.k.mounts
	f.use()
	if m.last == nil || m.last.real != f.real {
		if m.last != nil {
			unix.Close(m.fd)
		}
		fd, err := unix.Open(f.real, unix.O_RDONLY|unix.O_CLOEXEC|unix.O_NOFOLLOW, 0)
		if err != nil {
			f.unreadable(err)
		}
		m.last, m.fd = f, fd
	}
	if n, err := unix.Pread(m.fd, b, f.offset+int64(off)); n != len(b) {
		f.unreadable(cmp.Or(err, io.ErrUnexpectedEOF))
	}
}
