//go:build linux && (amd64 || arm64)

package linux

import "syscall"

// Arguments of the calls whose names end in "at".
const (
	atCwd       = -100
	atNoFollow  = 0x100
	atRemoveDir = 0x200
	atFollow    = 0x400
	atEmptyPath = 0x1000
)

const (
	maxFileName = 255
	maxPath     = 4095
	maxSymlinks = 40
)

// A location is where a path ends.
type location struct {
	dir   *inode
	name  string // "" for the path "/"
	node  *inode // nil: dir has no such name
	slash bool   // the path ends in one
}

// special reports whether the name is no entry that could be created or removed.
func (l *location) special() bool { return l.name == "" || l.name == "." || l.name == ".." }

// following says whether the last name of a path is resolved, if it is a symbolic link.
type following int

const (
	followNever following = iota
	followAlways
	followToCreate // unless a slash comes after it, which already rules out a new file
)

// locate resolves a path from the directory with descriptor at. Only its last name may be missing.
func (s *system) locate(at int, path string, follow following) (location, errno) {
	switch {
	case path == "":
		return location{}, syscall.ENOENT
	case len(path) > maxPath:
		return location{}, syscall.ENAMETOOLONG
	}
	dir := s.root
	if path[0] != '/' {
		var e errno
		if dir, e = s.inodeAt(at, syscall.ENOTDIR); e != 0 {
			return location{}, e
		}
	}
	budget := maxSymlinks
	return s.walk(dir, path, follow, &budget)
}

// inodeAt returns the inode of a descriptor or of atCwd, or the error other if it is not a file.
func (s *system) inodeAt(at int, other errno) (*inode, errno) {
	if at == atCwd {
		return s.cwd, 0
	}
	d := s.description(at)
	if d == nil {
		return nil, syscall.EBADF
	}
	if f, ok := d.resource.(*openFile); ok {
		return f.node, 0
	}
	return nil, other
}

func (s *system) walk(dir *inode, path string, follow following, budget *int) (l location, e errno) {
	if path[0] == '/' {
		dir = s.root
	}
	l = location{dir: dir, node: dir}
	path = skipSlashes(path)
	for path != "" {
		name, rest := firstName(path)
		path = skipSlashes(rest)
		switch {
		case l.node == nil:
			return l, syscall.ENOENT
		case !l.node.isDir():
			return l, syscall.ENOTDIR
		case len(name) > maxFileName:
			return l, syscall.ENAMETOOLONG
		}
		s.noteAccess(l.node, mayExecute)
		l = location{dir: l.node, name: name, node: l.node.lookup(name)}
		l.node.noteNamed()
		how := follow
		if path != "" {
			how = followAlways
		}
		if l.node != nil && l.node.isSymlink() && (how == followAlways || how == followToCreate && rest == "") {
			*budget--
			if *budget < 0 {
				return l, syscall.ELOOP
			}
			if l, e = s.walk(l.dir, l.node.target(), how, budget); e != 0 {
				return l, e
			}
		}
		l.slash = l.slash || rest != ""
	}
	return l, 0
}

// noteNamed tells the provider of a file that a path has led to it. Without that, a program learns only its name and type.
func (n *inode) noteNamed() {
	if n == nil || !n.isRegular() {
		return
	}
	if p, ok := n.provider.(interface{ named() }); ok {
		p.named()
	}
}

func skipSlashes(path string) string {
	for path != "" && path[0] == '/' {
		path = path[1:]
	}
	return path
}

func firstName(path string) (name, rest string) {
	i := 0
	for i < len(path) && path[i] != '/' {
		i++
	}
	return path[:i], path[i:]
}

// existing returns the inode at a path, under the flags atNoFollow and atEmptyPath.
func (s *system) existing(at int, path string, flags int) (*inode, errno) {
	if path == "" && flags&atEmptyPath != 0 {
		return s.inodeAt(at, syscall.EINVAL)
	}
	follow := followNever
	if flags&atNoFollow == 0 || path != "" && path[len(path)-1] == '/' {
		follow = followAlways
	}
	l, e := s.locate(at, path, follow)
	s.noteSought(&l)
	switch {
	case e != 0:
		return nil, e
	case l.node == nil:
		return nil, syscall.ENOENT
	case l.slash && !l.node.isDir():
		return nil, syscall.ENOTDIR
	}
	return l.node, 0
}

// onPath registers a call whose first argument is the path of an existing inode.
func (s *system) onPath(trap int, h func(*inode, *call) (int, errno)) {
	s.calls[trap] = func(c *call) (int, errno) {
		n, e := s.existing(atCwd, c.text(0), 0)
		if e != 0 {
			return 0, e
		}
		return h(n, c)
	}
}

// The values of flagsIndex.
const withoutFlags, flagsInFourth, flagsInFifth = -1, 3, 4

// onPathAt registers a call that begins with a directory and a path from there. flagsIndex is that of the
// argument that holds its flags.
func (s *system) onPathAt(trap, flagsIndex int, h func(*inode, *call) (int, errno)) {
	s.calls[trap] = func(c *call) (int, errno) {
		how := 0
		if flagsIndex != withoutFlags {
			how = c.int(flagsIndex)
		}
		dirfd, pathname := c.fd(0), c.text(1)
		n, e := s.existing(dirfd, pathname, how)
		if e != 0 {
			return 0, e
		}
		return h(n, c)
	}
}
