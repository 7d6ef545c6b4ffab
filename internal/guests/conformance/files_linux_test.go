package conformance

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
	"time"

	"golang.org/x/sys/unix"
)

var fileCases = []testing.InternalTest{
	fileCase("OpenFlags", openFlags),
	fileCase("Offsets", fileOffsets),
	fileCase("LargeWrite", largeWrite),
	fileCase("Sparse", sparseFile),
	fileCase("Fallocate", fallocate),
	fileCase("Unlinked", unlinkedFile),
	fileCase("Listing", listing),
	fileCase("WorkingDirectory", workingDirectory),
	fileCase("Root", osRoot),
	fileCase("Attributes", attributes),
	fileCase("Devices", devices),
	fileCase("Syncs", syncCalls),
	fileCase("DescriptorLimit", descriptorLimit),
	fileCase("SizeLimit", sizeLimit),
	fileCase("Flock", flocks),
	fileCase("RangeLocks", rangeLocks),
	fileCase("MapFollowsWrites", mapFollowsWrites),
	fileCase("MapShared", mapShared),
	fileCase("MapGrows", mapGrows),
	fileCase("MapPrivate", mapPrivate),
	fileCase("MapAnonymous", mapAnonymous),
	fileCase("MapRemove", mapRemove),
	fileCase("MapSparse", mapSparse),
	fileCase("MapFixed", mapFixed),
}

// fileCase runs in an empty working directory.
func fileCase(name string, f func(*testing.T)) testing.InternalTest {
	return testing.InternalTest{Name: "File" + name, F: func(t *testing.T) {
		t.Chdir(t.TempDir())
		f(t)
	}}
}

func succeed(err error) {
	if err != nil {
		panic(err)
	}
}

func value[T any](v T, err error) T {
	succeed(err)
	return v
}

func errorOf[T any](_ T, err error) error { return err }

func wantErr(t *testing.T, what string, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Errorf("%s: got the error %v, want %v", what, got, want)
	}
}

func wantSame[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %#v, want %#v", what, got, want)
	}
}

func openFile(t *testing.T, name string, flags int) (*os.File, int) {
	f := value(os.OpenFile(name, flags, 0o644))
	t.Cleanup(func() { f.Close() })
	return f, int(f.Fd())
}

func newFile(t *testing.T, name, content string) (*os.File, int) {
	succeed(os.WriteFile(name, []byte(content), 0o644))
	return openFile(t, name, os.O_RDWR)
}

func contentOf(name string) string { return string(value(os.ReadFile(name))) }

func bytesAt(f *os.File, off int64, n int) string {
	b := make([]byte, n)
	n, _ = f.ReadAt(b, off)
	return string(b[:n])
}

func sizeOf(name string) int64 { return value(os.Stat(name)).Size() }

func openFlags(t *testing.T) {
	newFile(t, "f", "old")
	succeed(os.Symlink("loop", "loop"))
	succeed(os.Symlink("loop/", "slash"))
	for _, c := range []struct {
		path  string
		flags int
		want  error
	}{
		{"", 0, unix.ENOENT},
		{"f", os.O_CREATE | os.O_EXCL, unix.EEXIST},
		{"f", unix.O_DIRECTORY, unix.ENOTDIR},
		{"new/", os.O_CREATE, unix.EISDIR},
		{".", os.O_WRONLY, unix.EISDIR},
		{"loop", 0, unix.ELOOP},
		{"slash", os.O_CREATE, unix.EISDIR},
		{strings.Repeat("x", 256), os.O_CREATE, unix.ENAMETOOLONG},
		{strings.Repeat("./", 2048) + "f", 0, unix.ENAMETOOLONG},
	} {
		wantErr(t, "open "+c.path, errorOf(os.OpenFile(c.path, c.flags, 0o644)), c.want)
	}
	r, fd := openFile(t, "f", os.O_RDONLY)
	wantErr(t, "write, read-only", errorOf(r.WriteString("x")), unix.EBADF)
	wantErr(t, "truncate, read-only", r.Truncate(0), unix.EINVAL)
	wantErr(t, "openat below a file", errorOf(unix.Openat(fd, "x", 0, 0)), unix.ENOTDIR)
	wantErr(t, "openat below nothing", errorOf(unix.Openat(9999, "x", 0, 0)), unix.EBADF)
	for _, flags := range []int{unix.O_PATH, os.O_WRONLY | os.O_TRUNC} {
		f, _ := openFile(t, "f", flags)
		wantErr(t, "read", errorOf(f.Read(make([]byte, 1))), unix.EBADF)
	}
	wantSame(t, "after O_TRUNC", contentOf("f"), "")
}

func fileOffsets(t *testing.T) {
	f, fd := newFile(t, "f", "0123")
	twin := value(unix.Dup(fd))
	defer unix.Close(twin)
	value(unix.Seek(twin, 2, io.SeekEnd))
	value(f.WriteString("ab"))
	value(unix.Pwritev(fd, [][]byte{[]byte("x"), []byte("y")}, 1))
	wantSame(t, "offset", value(f.Seek(0, io.SeekCurrent)), 8)
	_, appender := openFile(t, "f", os.O_WRONLY|os.O_APPEND)
	value(unix.Write(appender, []byte("c")))
	value(unix.Pwrite(appender, []byte("d"), 0))
	wantSame(t, "content", contentOf("f"), "0xy3\x00\x00abcd")
	wantErr(t, "seek before the start", errorOf(f.Seek(-1, io.SeekStart)), unix.EINVAL)
	wantErr(t, "pread before the start", errorOf(unix.Pread(fd, make([]byte, 1), -1)), unix.EINVAL)
}

func largeWrite(t *testing.T) {
	text := strings.Repeat("0123456", 200_000)
	f, _ := newFile(t, "f", text)
	twin, _ := newFile(t, "copy", "")
	value(io.Copy(twin, f))
	wantSame(t, "the copy is equal", contentOf("copy") == text, true)
}

func sparseFile(t *testing.T) {
	const far = 1 << 40
	f, _ := newFile(t, "f", "")
	value(f.WriteAt([]byte("end"), far))
	wantSame(t, "size", sizeOf("f"), far+3)
	wantSame(t, "bytes", bytesAt(f, far-2, 9), "\x00\x00end")
	wantSame(t, "takes little space", value(f.Stat()).Sys().(*syscall.Stat_t).Blocks < 1<<13, true)
	wantSame(t, "next data", value(f.Seek(5, unix.SEEK_DATA)), far)
	wantSame(t, "next hole", value(f.Seek(far, unix.SEEK_HOLE)), far+3)
	wantErr(t, "data after the end", errorOf(f.Seek(far+3, unix.SEEK_DATA)), unix.ENXIO)
}

func fallocate(t *testing.T) {
	f, fd := newFile(t, "f", "abcdef")
	succeed(unix.Fallocate(fd, unix.FALLOC_FL_KEEP_SIZE, 0, 1<<16))
	wantSame(t, "size, kept", sizeOf("f"), 6)
	succeed(unix.Fallocate(fd, 0, 0, 1<<20))
	succeed(unix.Fallocate(fd, unix.FALLOC_FL_PUNCH_HOLE|unix.FALLOC_FL_KEEP_SIZE, 1, 2))
	wantSame(t, "size", sizeOf("f"), 1<<20)
	wantSame(t, "bytes", bytesAt(f, 0, 7), "a\x00\x00def\x00")
	wantErr(t, "no length", unix.Fallocate(fd, 0, 0, 0), unix.EINVAL)
	wantErr(t, "a hole without KEEP_SIZE", unix.Fallocate(fd, unix.FALLOC_FL_PUNCH_HOLE, 0, 1), unix.EOPNOTSUPP)
}

func unlinkedFile(t *testing.T) {
	f, _ := newFile(t, "f", "old")
	succeed(os.Remove("f"))
	newFile(t, "f", "new")
	value(f.WriteAt([]byte("er"), 3))
	succeed(f.Sync())
	wantSame(t, "the open file", bytesAt(f, 0, 9), "older")
	wantSame(t, "its links", value(f.Stat()).Sys().(*syscall.Stat_t).Nlink, 0)
	wantSame(t, "the new file", contentOf("f"), "new")
}

func listing(t *testing.T) {
	const files = 400 // several calls of getdents
	for i := range files {
		succeed(os.WriteFile("a-rather-long-name-"+strconv.Itoa(i), nil, 0o644))
	}
	dir, _ := openFile(t, ".", os.O_RDONLY)
	wantSame(t, "names", len(value(dir.Readdirnames(-1))), files)
	value(dir.Seek(0, io.SeekStart))
	for range files {
		succeed(os.Remove(value(dir.Readdirnames(1))[0]))
	}
	wantErr(t, "after the last", errorOf(dir.Readdirnames(1)), io.EOF)

	succeed(os.MkdirAll("a/b", 0o755))
	newFile(t, "a/b/c", "x")
	succeed(os.Symlink("b/c", "a/link"))
	succeed(fstest.TestFS(os.DirFS("."), "a/b/c", "a/link"))
	succeed(os.RemoveAll("a"))
	wantSame(t, "left", len(value(os.ReadDir("."))), 0)
}

func workingDirectory(t *testing.T) {
	top := value(syscall.Getwd())
	dir, _ := openFile(t, ".", os.O_RDONLY)
	succeed(os.MkdirAll("a/b", 0o755))
	succeed(os.Chdir("a/b"))
	succeed(os.Rename("../../a", "../../c"))
	wantSame(t, "after a rename", value(syscall.Getwd()), filepath.Join(top, "c/b"))
	succeed(os.Remove("../b"))
	wantErr(t, "getcwd, removed", errorOf(syscall.Getwd()), unix.ENOENT)
	wantErr(t, "mkdir, removed", os.Mkdir("x", 0o755), unix.ENOENT)
	succeed(dir.Chdir())
	wantSame(t, "after fchdir", value(syscall.Getwd()), top)
}

func osRoot(t *testing.T) {
	succeed(os.Mkdir("in", 0o755))
	succeed(os.Symlink("..", "in/out"))
	root := value(os.OpenRoot("in"))
	defer root.Close()
	succeed(root.MkdirAll("a/b", 0o755))
	succeed(root.WriteFile("a/b/f", []byte("x"), 0o644))
	succeed(root.Symlink("a/b", "short"))
	succeed(root.Rename("short/f", "g"))
	succeed(root.Link("g", "h"))
	succeed(root.Chmod("h", 0o600))
	succeed(root.RemoveAll("a"))
	wantSame(t, "mode", value(root.Stat("g")).Mode(), 0o600)
	wantSame(t, "an escape fails", errorOf(root.Open("out/in")) != nil, true)
	wantSame(t, "names", slices.Equal(value(fs.Glob(root.FS(), "*")), []string{"g", "h", "out", "short"}), true)
}

func attributes(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0o027))
	succeed(os.Mkdir("d", 0o777))
	f, _ := newFile(t, "f", "")
	wantSame(t, "mode of a directory", value(os.Stat("d")).Mode().Perm(), 0o750)
	wantSame(t, "mode of a file", value(f.Stat()).Mode(), 0o640)
	wantErr(t, "access to execute", unix.Access("f", unix.X_OK), unix.EACCES)
	succeed(f.Chmod(0o700))
	succeed(unix.Access("f", unix.R_OK|unix.W_OK|unix.X_OK))
	succeed(os.Chown("f", os.Getuid(), -1))

	then := time.Unix(1e8, 0)
	for _, name := range []string{"f", "d"} {
		succeed(os.Chtimes(name, time.Time{}, then))
		wantSame(t, "time of "+name, value(os.Stat(name)).ModTime().Unix(), then.Unix())
	}
	value(f.WriteString("x"))
	succeed(os.Rename("f", "d/f"))
	for _, name := range []string{"d/f", "d"} {
		wantSame(t, name+" has just changed", time.Since(value(os.Stat(name)).ModTime()).Abs() < time.Hour, true)
	}
	var st unix.Statfs_t
	succeed(unix.Statfs(".", &st))
	wantSame(t, "there is space", st.Bavail > 0 && st.Bsize > 0, true)
}

func devices(t *testing.T) {
	null, _ := openFile(t, "/dev/../dev/null", os.O_WRONLY|os.O_CREATE|os.O_TRUNC)
	value(null.WriteString("x"))
	info := value(os.Stat("/dev/null"))
	wantSame(t, "mode", info.Mode(), fs.ModeDevice|fs.ModeCharDevice|0o666)
	wantSame(t, "stat and fstat agree", os.SameFile(info, value(null.Stat())), true)
	wantErr(t, "fsync", null.Sync(), unix.EINVAL)
	zero, _ := openFile(t, "/dev/zero", os.O_RDONLY)
	wantSame(t, "pread", bytesAt(zero, 7, 2), "\x00\x00")
	wantSame(t, "/etc and /tmp", value(os.Stat("/etc")).IsDir() && value(os.Stat("/tmp")).IsDir(), true)
}

func syncCalls(t *testing.T) {
	f, fd := openFile(t, "f", os.O_RDWR|os.O_CREATE|os.O_SYNC)
	wantSame(t, "written", value(f.WriteString("abc")), 3)
	succeed(unix.Fdatasync(fd))
	succeed(unix.SyncFileRange(fd, 0, 0, unix.SYNC_FILE_RANGE_WRITE))
	wantErr(t, "sync_file_range with unknown flags", unix.SyncFileRange(fd, 0, 0, 64), unix.EINVAL)
	dir, _ := openFile(t, ".", os.O_RDONLY)
	succeed(dir.Sync())
	wantErr(t, "read of a directory", errorOf(dir.Read(make([]byte, 1))), unix.EISDIR)
}
