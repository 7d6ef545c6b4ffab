package files

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"distsim/faults"
	"distsim/internal/atomicfile"
	"distsim/internal/plan/planfile"
	"distsim/internal/text/escape"
)

// Out is a place for one document. A regular file, new or there already, is
// replaced whole, behind symbolic links, and keeps its mode. Standard output and
// error, devices and named pipes are written through.
type Out struct {
	Path    string      // as it was typed
	target  string      // of a regular file: where the links lead
	old     fs.FileInfo // of a regular file that is there; nil: it is new
	Stdout  bool        // it is the standard output
	Through io.Writer   // what else it is

	kind      Kind
	makeDir   bool // its folder is missing, and is made when the file is written
	exclusive bool // it must not replace a file that has appeared since it was opened
}

// Open says what is wrong with a place before the work that would be lost. A
// pipe is opened, and waits for its reader; a regular file is left alone.
// Missing folders are made only when the file is written.
func Open(path string, kind Kind) (*Out, error) {
	info, err := os.Stat(path)
	dir, name := filepath.Split(path)
	switch {
	case errors.Is(err, fs.ErrNotExist) && name != "" && Missing(dir) > 0:
		return &Out{Path: path, target: filepath.Clean(path), kind: kind, makeDir: true}, CheckDir(dir)
	case errors.Is(err, fs.ErrNotExist):
		return newOut(path, nil, kind)
	case err != nil:
		return nil, Cannot("write", path, err)
	case info.IsDir():
		return nil, fmt.Errorf("%s is a directory; name a file in it", path)
	case isSame(info, os.Stdout):
		return &Out{Path: path, Stdout: true, Through: escape.NewWriter(os.Stdout)}, nil
	case isSame(info, os.Stderr):
		return &Out{Path: path, Through: escape.NewWriter(os.Stderr)}, nil
	case info.Mode().IsRegular():
		return newOut(path, info, kind)
	case info.Mode()&(fs.ModeDevice|fs.ModeCharDevice) == fs.ModeDevice:
		return nil, fmt.Errorf("%s is a disk, and a plan would destroy what is on it; name a file", path)
	}
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return nil, Cannot("write", path, err)
	}
	return &Out{Path: path, Through: f}, nil
}

func isSame(info fs.FileInfo, f *os.File) bool {
	other, err := f.Stat()
	return err == nil && os.SameFile(info, other)
}

// newOut is a regular file, which can be written if it is there and its folder
// takes another.
func newOut(path string, old fs.FileInfo, kind Kind) (*Out, error) {
	target, err := behindLinks(path)
	if err != nil {
		return nil, Cannot("write", path, err)
	}
	if old != nil {
		if err := checkNotReadOnly(path, old); err != nil {
			return nil, err
		}
	}
	if err := kind.Check(path); err != nil {
		return nil, err
	}
	return &Out{Path: path, target: target, old: old, kind: kind}, checkWritable(filepath.Dir(target))
}

// checkNotReadOnly refuses a file that its mode protects, also from a user who
// may do everything.
func checkNotReadOnly(path string, info fs.FileInfo) error {
	if info.Mode()&0o222 == 0 {
		return fmt.Errorf("%s is read-only (mode %04o); make it writable, or name another file", path, info.Mode().Perm())
	}
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return Cannot("write", path, err)
	}
	return f.Close()
}

// mostLinks is how many symbolic links may lead to each other, as in the kernel.
const mostLinks = 40

// behindLinks is the path that a chain of symbolic links ends at; nothing need be
// there.
func behindLinks(path string) (string, error) {
	for range mostLinks {
		dir, name := filepath.Split(path)
		if dir == "" {
			dir = "."
		}
		dir, err := filepath.EvalSymlinks(dir)
		if err != nil {
			return "", err
		}
		path = filepath.Join(dir, name)
		to, err := os.Readlink(path)
		if err != nil {
			return path, nil // no link
		}
		path = to
		if !filepath.IsAbs(to) {
			path = dir + string(filepath.Separator) + to // not Join: ".." is behind the links of dir
		}
	}
	return "", errors.New("too many symbolic links")
}

// SavePlan writes a plan.
func (o *Out) SavePlan(plan faults.Plan) error {
	data, err := planfile.Encode(plan)
	if err != nil {
		return err
	}
	return o.Write(data)
}

// Write writes the whole file.
func (o *Out) Write(data []byte) error {
	return o.Save(func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// Save is Fill with an error that names the file.
func (o *Out) Save(write func(io.Writer) error) error {
	if err := o.Fill(write); err != nil {
		return Cannot("write", o.Path, err)
	}
	return nil
}

// Fill has the file written piece by piece.
func (o *Out) Fill(write func(io.Writer) error) error {
	if o.Through == nil {
		return o.replace(write)
	}
	err := write(o.Through)
	if f, ok := o.Through.(*os.File); ok {
		err = errors.Join(err, f.Close())
	}
	return err
}

// replace puts a finished file where the old one was, or none: nobody ever sees
// half of it.
func (o *Out) replace(write func(io.Writer) error) error {
	dir := filepath.Dir(o.target)
	if o.makeDir {
		if err := os.MkdirAll(dir, 0o777); err != nil {
			return err
		}
	}
	f, err := atomicfile.Create(dir, tempPrefix, 0o666)
	if err != nil {
		return err
	}
	defer f.Discard()
	err = write(f.File)
	if o.old != nil {
		err = errors.Join(err, f.Chmod(o.old.Mode().Perm()))
	}
	if err := errors.Join(err, f.Sync()); err != nil {
		return err
	}
	if o.exclusive {
		if err := os.Link(f.Name(), o.target); err == nil || errors.Is(err, fs.ErrExist) { // else the file system has no hard links
			return err
		}
	}
	if err := o.kind.Check(o.Path); err != nil { // it may have changed during the work, or have been read since
		return err
	}
	return f.Commit(o.target)
}

// tempPrefix begins the name of a file while it is written.
const tempPrefix = ".simctl-"

// CheckDir fails when a folder cannot take files, or cannot be made with its missing parents.
func CheckDir(dir string) error {
	dir = filepath.Clean(dir)
	info, err := os.Stat(dir)
	switch {
	case err == nil && !info.IsDir():
		return fmt.Errorf("%s is not a directory", dir)
	case err == nil:
		return checkWritable(dir)
	case !errors.Is(err, fs.ErrNotExist):
		return Cannot("use", dir, err)
	}
	if _, err := os.Lstat(dir); err == nil {
		return fmt.Errorf("%s is a symbolic link to a directory that is not there; make it first", dir)
	}
	if parent := filepath.Dir(dir); parent != dir {
		return CheckDir(parent)
	}
	return Cannot("use", dir, err)
}

// Missing counts the folders that must be made for dir to exist, including itself.
func Missing(dir string) int {
	dir = filepath.Clean(dir)
	parent := filepath.Dir(dir)
	if _, err := os.Lstat(dir); !errors.Is(err, fs.ErrNotExist) || parent == dir {
		return 0
	}
	return 1 + Missing(parent)
}

// RemoveEmpty removes up to n folders: dir, and then its parents. It stops at the first that is not empty.
func RemoveEmpty(dir string, n int) {
	dir = filepath.Clean(dir)
	for range n {
		if err := syscall.Rmdir(dir); err != nil { // os.Remove would remove a symbolic link too
			return
		}
		dir = filepath.Dir(dir)
	}
}

// checkWritable tries to make a file in a folder; nothing stays behind.
func checkWritable(dir string) error {
	f, err := atomicfile.Create(dir, tempPrefix, 0o666)
	if err != nil {
		return Cannot("write into", dir, err)
	}
	defer f.Discard()
	return f.Close()
}

// SaveInto writes a plan into a folder that is made when it is needed, and returns its path. See OpenFree for its name.
func SaveInto(dir, name string, plan faults.Plan) (string, error) {
	o, err := OpenFree(dir, name, Plan)
	if err != nil {
		return "", err
	}
	return o.Path, o.SavePlan(plan)
}

// OpenIn is Open for a file of a folder that is made when it is needed. Nothing reads from a
// pipe there.
func OpenIn(dir, name string, kind Kind) (*Out, error) {
	path := filepath.Join(dir, name)
	if err := os.MkdirAll(dir, 0o777); err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, Cannot("make", dir, err)
	}
	if info, err := os.Stat(path); err == nil && info.Mode()&fs.ModeNamedPipe != 0 {
		return nil, fmt.Errorf("%s is a named pipe; delete it", path)
	}
	return Open(path, kind)
}

// WriteInto replaces a file of a folder that is made when it is needed.
func WriteInto(dir, name string, kind Kind, data []byte) error {
	out, err := OpenIn(dir, name, kind)
	if err != nil {
		return err
	}
	return out.Write(data)
}

// CreateIn is WriteInto, but fails with [fs.ErrExist] if the file has content, even if another process writes it meanwhile.
func CreateIn(dir, name string, data []byte) error {
	out, err := OpenIn(dir, name, Verified)
	path := filepath.Join(dir, name)
	if info, statErr := os.Stat(path); statErr == nil && info.Mode().IsRegular() && info.Size() > 0 { // even a read-only one
		return Cannot("write", path, fs.ErrExist)
	}
	if err != nil {
		return err
	}
	out.exclusive = out.old == nil
	return out.Write(data)
}

// RemoveLeftovers removes files that ended processes were writing.
func RemoveLeftovers(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		var pid, n int
		if _, err := fmt.Sscanf(e.Name(), tempPrefix+"%d-%d", &pid, &n); err == nil && hasEnded(pid) {
			os.Remove(filepath.Join(dir, e.Name()))
		}
	}
}

// hasEnded reports that there is no such process on this machine.
func hasEnded(pid int) bool {
	p, err := os.FindProcess(pid)
	if err != nil {
		return false
	}
	defer p.Release()
	return errors.Is(p.Signal(syscall.Signal(0)), os.ErrProcessDone)
}
