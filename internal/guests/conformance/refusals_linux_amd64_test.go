package conformance

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"distsim/sim/guest"
)

// refusable are the calls that the system layer refuses with a handler, and statx for those that have none.
// Their arguments are valid while the file "f" is open as fileFD.
var refusable = map[string]struct {
	trap uintptr
	args []any
}{
	"ioctl":           {unix.SYS_IOCTL, []any{fileFD, fioclex}},
	"sendfile":        {unix.SYS_SENDFILE, []any{1, fileFD, 0, 0}},
	"splice":          {unix.SYS_SPLICE, []any{fileFD, 0, 1, 0, 0, 0}},
	"copy_file_range": {unix.SYS_COPY_FILE_RANGE, []any{fileFD, 0, fileFD, 0, 0, 0}},
	"mknod":           {unix.SYS_MKNOD, []any{"fifo", unix.S_IFIFO | 0o600, 0}},
	"mknodat":         {unix.SYS_MKNODAT, []any{unix.AT_FDCWD, "fifo", unix.S_IFIFO | 0o600, 0}},
	"pidfd_open":      {unix.SYS_PIDFD_OPEN, []any{100, 0}},
	"statx":           {unix.SYS_STATX, []any{unix.AT_FDCWD, "f", 0, 0, strings.Repeat("-", 256)}},
	"getxattr":        {unix.SYS_GETXATTR, []any{"f", "user.a", 0, 0}},
	"lgetxattr":       {unix.SYS_LGETXATTR, []any{"f", "user.a", 0, 0}},
	"fgetxattr":       {unix.SYS_FGETXATTR, []any{fileFD, "user.a", 0, 0}},
	"listxattr":       {unix.SYS_LISTXATTR, []any{"f", 0, 0}},
	"llistxattr":      {unix.SYS_LLISTXATTR, []any{"f", 0, 0}},
	"flistxattr":      {unix.SYS_FLISTXATTR, []any{fileFD, 0, 0}},
	"setxattr":        {unix.SYS_SETXATTR, []any{"f", "user.a", "b", 1, 0}},
	"lsetxattr":       {unix.SYS_LSETXATTR, []any{"f", "user.a", "b", 1, 0}},
	"fsetxattr":       {unix.SYS_FSETXATTR, []any{fileFD, "user.a", "b", 1, 0}},
	"removexattr":     {unix.SYS_REMOVEXATTR, []any{"f", "user.a"}},
	"lremovexattr":    {unix.SYS_LREMOVEXATTR, []any{"f", "user.a"}},
	"fremovexattr":    {unix.SYS_FREMOVEXATTR, []any{fileFD, "user.a"}},
}

const (
	fileFD  = 50
	fioclex = 0x5451
	callEnv = "CONFORMANCE_CALL" // tells this executable which call to make as a native program
)

func init() {
	roles["call"] = func() { makeCall(os.Args[2]) }
}

func makeCall(name string) {
	succeed(unix.Dup2(value(unix.Open("f", unix.O_CREAT|unix.O_RDWR, 0o600)), fileFD))
	c := refusable[name]
	_, err := legacy(c.trap, c.args...)
	errno, _ := err.(unix.Errno)
	fmt.Printf("errno %d\n", errno)
}

// refusalIn puts the output of makeCall as the manual does. It returns "" if the call has succeeded.
func refusalIn(t *testing.T, out string) string {
	var errno unix.Errno
	before, after, _ := strings.Cut(out, "errno ")
	if _, err := fmt.Sscan(after, &errno); err != nil {
		t.Fatalf("the call has not returned:\n%s", out)
	}
	name := strings.Replace(unix.ErrnoName(errno), "ENOTSUP", "EOPNOTSUPP", 1)
	switch {
	case strings.Contains(before, "is not supported in a guest"):
		return "reported: " + name
	case errno != 0:
		return "refused: " + name
	}
	return ""
}

// listedRefusals reads the manual's list, which the tracer's tests compare with its table. For each call it has
// the refusal in native programs and that in Go guests; "" is none.
func listedRefusals() map[string][2]string {
	_, list, _ := strings.Cut(contentOf("../../../docs/programs/guest-reference.md"), "<!-- begin generated: system calls -->")
	list, _, _ = strings.Cut(list, "<!-- end generated")
	refusal, name := regexp.MustCompile(`^(refused|reported): \w+`), regexp.MustCompile(`\w+`)
	all := map[string][2]string{}
	for line := range strings.Lines(list) {
		if cells := strings.Split(line, " | "); len(cells) == 3 {
			for _, call := range name.FindAllString(cells[0], -1) {
				all[call] = [2]string{refusal.FindString(cells[1]), refusal.FindString(cells[2])}
			}
		}
	}
	return all
}

// Each call has a process of its own, as that reports a refusal only once.
func TestRefusalsMatchTheManual(t *testing.T) {
	if name := os.Getenv(callEnv); name != "" {
		makeCall(name)
		return
	}
	listed := listedRefusals()
	for name, want := range listed {
		native, goGuest := want[0], want[1]
		byHandler := strings.HasPrefix(native, "reported") || goGuest != "" && goGuest != "reported: ENOSYS"
		if _, ok := refusable[name]; byHandler && !ok {
			t.Errorf("the manual says %q of %s; add it to refusable", want, name)
		}
	}
	t.Run("Go", func(t *testing.T) {
		for name := range refusable {
			wantSame(t, name, refusalIn(t, traced(t, 1, actor.Node("call", name))), listed[name][1])
		}
	})
	self := guest.Native(t, os.Args[0])
	for name := range refusable {
		if strings.HasPrefix(listed[name][0], "refused") {
			continue // the tracer's tests check those
		}
		self.Env = []string{callEnv + "=" + name}
		out := traced(t, 1, self.Node("-test.run=^"+t.Name()+"$"))
		wantSame(t, "native "+name, refusalIn(t, out), listed[name][0])
	}
}
