//go:build linux && (amd64 || arm64)

package linux

import (
	"runtime"
	"slices"
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// An original is a file or folder of a Go module on the real machine. A name is copied to the disk when a test first
// uses it, and the content when the test opens it. So a run does not depend on the other files, nor pay for them.
type original struct {
	s     *system
	path  string   // below wire.ModuleRoot
	known []string // the names of a folder that are never copied again, sorted
}

// modulesEvent handles wire.Modules.
func (s *system) modulesEvent(m *wire.Message) {
	s.source.module = m.Name + "/"
	hooks.SourceFile = absoluteSource
}

// bootModules connects the folders that the disk already has.
func (s *system) bootModules() {
	if s.source.module != "" {
		s.connectFolder(s.root.lookup(wire.ModuleRoot[1:]), "")
	}
}

func (s *system) connectFolder(dir *inode, path string) {
	o := &original{s: s, path: path}
	dir.original = o
	for _, e := range dir.entries {
		o.known = append(o.known, e.name)
		if e.node.isDir() {
			s.connectFolder(e.node, o.below(e.name))
		}
	}
}

func (o *original) below(name string) string {
	if o.path == "" {
		return name
	}
	return o.path + "/" + name
}

// absoluteSource implements hooks.SourceFile.
func absoluteSource(file string) string {
	if !wire.OfProgram("", file) || file[0] == '/' {
		return file
	}
	return wire.ModuleRoot + "/" + file
}

// nextFrame is Frames.Next without the effect of absoluteSource.
func nextFrame(frames *runtime.Frames) (f runtime.Frame, more bool) {
	const root = wire.ModuleRoot + "/"
	f, more = frames.Next()
	if hooks.SourceFile != nil && startsWith(f.File, root) {
		f.File = f.File[len(root):]
	}
	return f, more
}

// learn remembers a name, and reports whether it is new.
func (o *original) learn(name string) bool {
	i, found := slices.BinarySearch(o.known, name)
	if !found {
		o.known = slices.Insert(o.known, i, name)
	}
	return !found
}

// lookup returns the copy of a name that a folder lacks, or nil.
func (o *original) lookup(dir *inode, name string) *inode {
	isNew := o.learn(name)
	if !isNew {
		return nil
	}
	var m wire.Message
	if _, ok := wire.Next(o.s.askModules(wire.ModuleName, o.below(name), 0), &m); !ok {
		return nil
	}
	return o.add(dir, &m)
}

// add gives a folder a name. That does not count as a change of the folder.
func (o *original) add(dir *inode, m *wire.Message) *inode {
	s := o.s
	s.record(wire.NewCreate(dir.number, m.Name, s.nextInode, m.Mode(), m.Data))
	n := s.newInode(s.nextInode, m.Mode(), s.root.atime)
	s.nextInode++
	if n.isSymlink() {
		n.store(0, m.Data)
	} else {
		n.size = int(m.N)
		n.original = &original{s: s, path: o.below(m.Name)}
	}
	dir.attach(m.Name, n)
	return n
}

// allEntries returns those of a folder, with all names of its original.
func (n *inode) allEntries() []dirEntry {
	n.listLower()
	o := n.original
	if o == nil || !n.isDir() {
		return n.entries
	}
	n.original = nil
	var m wire.Message
	for next, more := 0, true; more; {
		batch := o.s.askModules(wire.ModuleList, o.path, next)
		more = len(batch) > 0
		for rest, ok := wire.Next(batch, &m); ok; rest, ok = wire.Next(rest, &m) {
			next++
			isNew := o.learn(m.Name)
			if isNew {
				o.add(n, &m)
			}
		}
	}
	return n.entries
}

// copyContent gives a file the bytes of its original, if it still lacks them.
func (s *system) copyContent(n *inode) errno {
	if n.original == nil || !n.isRegular() {
		return 0
	}
	if n.size > wire.MaxModuleFile {
		_, e := s.refuse("opening a file of more than "+itoa(wire.MaxModuleFile>>20)+" MiB", syscall.EOPNOTSUPP)
		return e
	}
	var m wire.Message
	for next, more := 0, true; more && next < n.size; {
		batch := s.askModules(wire.ModuleRead, n.original.path, next)
		more = len(batch) > 0
		for rest, ok := wire.Next(batch, &m); ok; rest, ok = wire.Next(rest, &m) {
			if m.Errno != 0 {
				return errno(m.Errno)
			}
			n.store(next, m.Data)
			next += len(m.Data)
		}
	}
	n.original = nil
	return 0
}

// askModules returns an answer, which is good until the next call.
func (s *system) askModules(kind wire.Kind, path string, from int) []byte {
	if len(path) > maxPath {
		return nil
	}
	s.emit(&wire.Message{Kind: kind, Name: path, N: int64(from)})
	s.ask()
	return s.box.Answer[:s.box.AnswerLen]
}
