package conformance

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"distsim/internal/dev/sweep"
	"distsim/sim"
	"distsim/sim/guest"
)

// A fileWalk makes random calls on a few names in the working directory.
type fileWalk struct {
	*rand.Rand
	fds [4]int
}

// path never leads out of the working directory, with or without symbolic links.
func (w *fileWalk) path() string {
	path := string(rune('a' + w.IntN(3)))
	for w.IntN(3) == 0 {
		path += "/" + string("abc."[w.IntN(4)])
	}
	if w.IntN(12) == 0 {
		path += "/"
	}
	return path
}

func (w *fileWalk) changeName() string {
	a, b := w.path(), w.path()
	switch w.IntN(10) {
	case 0, 1:
		return fmt.Sprintln("mkdir", a, unix.Mkdir(a, 0o700))
	case 2:
		return fmt.Sprintln("rmdir", a, unix.Rmdir(a))
	case 3, 4:
		return fmt.Sprintln("unlink", a, unix.Unlink(a))
	case 5:
		return fmt.Sprintln("link", a, b, unix.Link(a, b))
	case 6:
		return fmt.Sprintln("symlink", a, b, unix.Symlink(a, b))
	case 7:
		return fmt.Sprintln("rename, no replace", a, b, unix.Renameat2(unix.AT_FDCWD, a, unix.AT_FDCWD, b, unix.RENAME_NOREPLACE))
	}
	err := unix.Rename(a, b)
	if strings.HasSuffix(a, "/") || strings.HasSuffix(b, "/") { // two errors may apply, and Linux does not specify which wins
		return fmt.Sprintln("rename", a, b, err == nil)
	}
	return fmt.Sprintln("rename", a, b, err)
}

func (w *fileWalk) open(fd *int) string {
	path, flags := w.path(), []int{os.O_RDONLY, os.O_WRONLY, os.O_RDWR, os.O_RDWR}[w.IntN(4)]
	if w.IntN(2) == 0 {
		flags |= os.O_CREATE
	}
	for _, flag := range []int{os.O_EXCL, os.O_TRUNC, os.O_APPEND, unix.O_NOFOLLOW} {
		if w.IntN(6) == 0 {
			flags |= flag
		}
	}
	opened, err := unix.Open(path, flags, 0o600)
	if err == nil {
		unix.Close(*fd)
		*fd = opened
	}
	return fmt.Sprintf("open %s %#x %v\n", path, flags, err)
}

func (w *fileWalk) useFile(fd int) string {
	off, b := w.Int64N(20000), bytes.Repeat([]byte{byte(1 + w.IntN(255))}, 1+w.IntN(9000))
	var n int
	var err error
	call := w.IntN(6)
	switch call {
	case 0:
		n, err = unix.Write(fd, b)
	case 1:
		n, err = unix.Pwrite(fd, b, off)
	case 2:
		n, err = unix.Read(fd, b)
	case 3:
		n, err = unix.Pread(fd, b, off)
	case 4:
		err = unix.Ftruncate(fd, off)
	case 5:
		err = unix.Fallocate(fd, []uint32{0, unix.FALLOC_FL_PUNCH_HOLE | unix.FALLOC_FL_KEEP_SIZE}[w.IntN(2)], off, int64(len(b)))
	}
	return fmt.Sprintln("call", call, "at", off, n, err, crc32.ChecksumIEEE(b))
}

// walkFiles returns the results of the calls, one a line.
func walkFiles(seed uint64) string {
	var out strings.Builder
	w := &fileWalk{rand.New(rand.NewPCG(seed, 0)), [4]int{-1, -1, -1, -1}}
	for range 500 {
		switch fd, kind := &w.fds[w.IntN(len(w.fds))], w.IntN(5); kind {
		case 0, 1:
			out.WriteString(w.changeName())
		case 2:
			out.WriteString(w.open(fd))
		default:
			out.WriteString(w.useFile(*fd))
		}
	}
	for _, fd := range w.fds {
		unix.Close(fd)
	}
	return out.String()
}

// describeTree lists all below the working directory.
func describeTree() string {
	var out strings.Builder
	succeed(filepath.WalkDir(".", func(path string, e fs.DirEntry, err error) error {
		switch info := value(e.Info()); {
		case e.IsDir():
			fmt.Fprintln(&out, path+"/")
		case e.Type() == fs.ModeSymlink:
			fmt.Fprintln(&out, path, "->", value(os.Readlink(path)))
		default:
			fmt.Fprintln(&out, path, info.Mode(), info.Size(), info.Sys().(*syscall.Stat_t).Nlink, crc32.ChecksumIEEE(value(os.ReadFile(path))))
		}
		return err
	}))
	return out.String()
}

// fileWalker walks in its first incarnation, and shows the tree in each.
var fileWalker = guest.Func(func() {
	if os.Mkdir("/walk", 0o755) == nil {
		succeed(os.Chdir("/walk"))
		fmt.Print(walkFiles(value(strconv.ParseUint(os.Args[1], 10, 64))))
		syscall.Sync()
	}
	succeed(os.Chdir("/walk"))
	fmt.Print(describeTree())
})

// The tree is compared again after a sync and a power loss, which checks the simulator's copy.
func TestSweepRandomFileCallsMatchLinux(t *testing.T) {
	from, to := sweep.Seeds(t, 6, 300)
	for seed := uint64(from); seed <= uint64(to); seed++ {
		t.Chdir(t.TempDir())
		want := strings.Split(walkFiles(seed)+describeTree()+describeTree(), "\n")
		m := newMachine(t, seed, fileWalker, fmt.Sprint(seed))
		m.run()
		m.reboot(sim.LoseAll)
		got := strings.Split(output(m.World), "\n")
		m.Close()
		for i := range max(len(got), len(want)) {
			if i >= min(len(got), len(want)) || got[i] != want[i] {
				t.Fatalf("seed %d, line %d: the guest has %q, Linux has %q", seed, i+1, got[i:min(i+1, len(got))], want[i:min(i+1, len(want))])
			}
		}
	}
}
