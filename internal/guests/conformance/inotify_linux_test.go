package conformance

import (
	"encoding/binary"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

var eventNames = []string{
	"access", "modify", "attrib", "close_write", "close_nowrite", "open", "moved_from", "moved_to", "create", "delete", "delete_self", "move_self",
	15: "ignored", 30: "dir",
}

// fileEvents reads all that an instance has, as in "1 create f; 2 ignored".
func fileEvents(fd int) string {
	var all []string
	b := make([]byte, 4096)
	n, _ := unix.Read(fd, b)
	for b = b[:max(n, 0)]; len(b) > 0; {
		field := func(i int) uint32 { return binary.NativeEndian.Uint32(b[4*i:]) }
		words := []string{fmt.Sprint(field(0))}
		for bit, name := range eventNames {
			if field(1)>>bit&1 != 0 {
				words = append(words, name)
			}
		}
		end := unix.SizeofInotifyEvent + field(3)
		all = append(all, strings.TrimSpace(strings.Join(words, " ")+" "+strings.TrimRight(string(b[unix.SizeofInotifyEvent:end]), "\x00")))
		b = b[end:]
	}
	return strings.Join(all, "; ")
}

func inotifyEvents(t *testing.T) {
	fd := closing(t, value(unix.InotifyInit1(unix.IN_NONBLOCK)))
	value(unix.InotifyAddWatch(fd, ".", unix.IN_ALL_EVENTS))
	after := func(what string, err error, want string) {
		t.Helper()
		succeed(err)
		wantSame(t, what, fileEvents(fd), want)
	}
	after("a new file", os.WriteFile("f", []byte("x"), 0o644), "1 create f; 1 open f; 1 modify f; 1 close_write f")
	after("a read", errorOf(os.ReadFile("f")), "1 open f; 1 access f; 1 close_nowrite f")
	after("a new folder", os.Mkdir("d", 0o755), "1 create dir d")
	after("a change below", os.WriteFile("d/g", nil, 0o644), "")
	wantSame(t, "the second watch", value(unix.InotifyAddWatch(fd, "f", unix.IN_ALL_EVENTS)), 2)
	after("chmod", os.Chmod("f", 0o600), "1 attrib f; 2 attrib")
	after("utimes", os.Chtimes("f", time.Unix(1, 0), time.Unix(1, 0)), "1 attrib f; 2 attrib")
	after("a truncation", os.Truncate("f", 0), "1 modify f; 2 modify")
	after("a rename", unix.Rename("f", "h"), "1 moved_from f; 1 moved_to h; 2 move_self")
	after("a replacement", unix.Rename("d/g", "h"), "1 moved_to h; 2 attrib; 2 delete_self; 2 ignored")
	value(unix.InotifyAddWatch(fd, "h", unix.IN_DELETE_SELF))
	after("a removal", unix.Unlink("h"), "3 delete_self; 3 ignored; 1 delete h")
	value(unix.InotifyAddWatch(fd, "d", unix.IN_ALL_EVENTS))
	after("rmdir", unix.Rmdir("d"), "4 delete_self; 4 ignored; 1 delete dir d")
	after("the end of a watch", errorOf(unix.InotifyRmWatch(fd, 1)), "1 ignored")
}

func inotifyOptions(t *testing.T) {
	fd := closing(t, value(unix.InotifyInit1(0)))
	f, _ := openFile(t, "f", os.O_CREATE|os.O_WRONLY)
	wantErr(t, "a missing file", errorOf(unix.InotifyAddWatch(fd, "missing", unix.IN_MODIFY)), unix.ENOENT)
	wantErr(t, "IN_ONLYDIR", errorOf(unix.InotifyAddWatch(fd, "f", unix.IN_MODIFY|unix.IN_ONLYDIR)), unix.ENOTDIR)
	wantErr(t, "an unknown watch", errorOf(unix.InotifyRmWatch(fd, 7)), unix.EINVAL)
	value(unix.InotifyAddWatch(fd, "f", unix.IN_MODIFY))
	wantSame(t, "the same watch", value(unix.InotifyAddWatch(fd, "f", unix.IN_ATTRIB|unix.IN_MASK_ADD)), 1)
	wantSame(t, "without events", polled(fd, 0), "")
	value(f.WriteString("a"))
	value(f.WriteString("b"))
	wantSame(t, "with one", polled(fd, unix.POLLIN), "in")
	wantErr(t, "a short buffer", errorOf(unix.Read(fd, make([]byte, 8))), unix.EINVAL)
	wantSame(t, "equal events", fileEvents(fd), "1 modify")
	value(unix.InotifyAddWatch(fd, ".", unix.IN_CREATE|unix.IN_ONESHOT))
	read := make(chan string)
	go func() { read <- fileEvents(fd) }()
	succeed(os.Symlink("f", "link"))
	if got := <-read; !strings.HasPrefix(got, "2 create link") {
		t.Errorf("a read that waits has got %q", got)
	}
}
