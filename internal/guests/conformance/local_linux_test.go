package conformance

import (
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// localCases are about what never leaves the machine.
var localCases = []testing.InternalTest{
	{Name: "LoopbackAddresses", F: loopbackAddresses},
	{Name: "LoopbackInterface", F: loopbackInterface},
	{Name: "Routes", F: routes},
	{Name: "UnixDatagramWithoutReceiver", F: unixDatagramWithoutReceiver},
	{Name: "MissingProcess", F: missingProcess},
	{Name: "PipeStream", F: pipeStream},
	{Name: "PipeWithoutReader", F: pipeWithoutReader},
	{Name: "PipeCapacity", F: pipeCapacity},
	{Name: "SocketPair", F: socketPair},
	{Name: "UnixSocket", F: unixSocket},
	{Name: "UnixConnectTakesTime", F: unixConnectTakesTime},
}

// noProcess is above the highest process id of Linux.
const noProcess = 1<<22 + 1

func missingProcess(t *testing.T) {
	wantSame(t, "getpgid of itself", value(unix.Getpgid(os.Getpid())), value(unix.Getpgid(0)))
	wantErr(t, "getpgid", errorOf(unix.Getpgid(noProcess)), unix.ESRCH)
	wantErr(t, "prlimit", unix.Prlimit(noProcess, unix.RLIMIT_NOFILE, nil, new(unix.Rlimit)), unix.ESRCH)
	wantErr(t, "kill", unix.Kill(noProcess, 0), unix.ESRCH)
	wantErr(t, "tgkill", unix.Tgkill(os.Getpid(), noProcess, 0), unix.ESRCH)
	wantErr(t, "sched_getaffinity", unix.SchedGetaffinity(noProcess, new(unix.CPUSet)), unix.ESRCH)
	wantErr(t, "sched_getaffinity of itself", unix.SchedGetaffinity(os.Getpid(), new(unix.CPUSet)), nil)
}

func loopbackAddresses(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.2:0")
	succeeds(t, err)
	defer l.Close()
	dialSocket(t, "tcp", l.Addr().String())
	if got := acceptConn(t, l).LocalAddr().String(); got != l.Addr().String() {
		t.Errorf("accepted at %s, want %v", got, l.Addr())
	}
	if names, err := net.LookupHost("localhost"); !slices.Contains(names, "127.0.0.1") {
		t.Errorf("localhost is %v, %v; want 127.0.0.1", names, err)
	}
}

func loopbackInterface(t *testing.T) {
	lo, err := net.InterfaceByName("lo")
	succeeds(t, err)
	if want := net.FlagUp | net.FlagLoopback; lo.Flags&want != want || lo.Index != 1 {
		t.Errorf("lo is %+v, want index 1 and %v", lo, want)
	}
	addresses, err := lo.Addrs()
	if !slices.ContainsFunc(addresses, func(a net.Addr) bool { return a.String() == "127.0.0.1/8" }) {
		t.Errorf("lo has %v, %v; want 127.0.0.1/8", addresses, err)
	}
}

func routes(t *testing.T) {
	dump, err := syscall.NetlinkRIB(syscall.RTM_GETROUTE, syscall.AF_INET)
	succeeds(t, err)
	messages, err := syscall.ParseNetlinkMessage(dump)
	succeeds(t, err)
	toLoopback := func(m syscall.NetlinkMessage) bool {
		attributes, _ := syscall.ParseNetlinkRouteAttr(&m)
		return m.Header.Type == syscall.RTM_NEWROUTE && slices.ContainsFunc(attributes, func(a syscall.NetlinkRouteAttr) bool {
			return a.Attr.Type == syscall.RTA_DST && string(a.Value) == "\x7f\x00\x00\x00"
		})
	}
	if !slices.ContainsFunc(messages, toLoopback) {
		t.Errorf("none of %d messages is a route to 127.0.0.0", len(messages))
	}
}

func unixDatagramWithoutReceiver(t *testing.T) {
	absent := &net.UnixAddr{Net: "unixgram", Name: t.TempDir() + "/log"}
	_, err := net.DialUnix("unixgram", nil, absent)
	failsWith(t, "connect", err, syscall.ENOENT)
	c, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Net: "unixgram"})
	succeeds(t, err)
	defer c.Close()
	_, err = c.WriteTo([]byte("x"), absent)
	failsWith(t, "send", err, syscall.ENOENT)
}

func openPipe(t *testing.T) (r, w *os.File) {
	t.Helper()
	r, w, err := os.Pipe()
	succeeds(t, err)
	t.Cleanup(func() { r.Close(); w.Close() })
	return r, w
}

func pipeStream(t *testing.T) {
	r, w := openPipe(t)
	succeeds(t, r.SetReadDeadline(time.Now().Add(time.Millisecond)))
	failsWith(t, "read of an empty pipe", readError(r), os.ErrDeadlineExceeded)
	succeeds(t, r.SetReadDeadline(time.Time{}))
	failsWith(t, "read of the wrong end", readError(w), syscall.EBADF)
	text := strings.Repeat("more than it holds ", 10_000)
	w.Fd() // makes it blocking
	go func() {
		w.WriteString(text)
		w.Close()
	}()
	expectText(t, r, text)
	failsWith(t, "read at the end", readError(r), io.EOF)
}

func pipeWithoutReader(t *testing.T) {
	r, w := openPipe(t)
	time.AfterFunc(time.Millisecond, func() { r.Close() })
	failsWith(t, "write", writeError(w), syscall.EPIPE)
}

func pipeCapacity(t *testing.T) {
	var fds [2]int
	succeeds(t, syscall.Pipe2(fds[:], syscall.O_NONBLOCK|syscall.O_CLOEXEC))
	defer syscall.Close(fds[0])
	defer syscall.Close(fds[1])
	if n, err := syscall.Write(fds[1], make([]byte, 2<<20)); err != nil || n == 2<<20 {
		t.Fatalf("wrote %d bytes, %v; want a part", n, err)
	}
	_, err := syscall.Write(fds[1], []byte("x"))
	failsWith(t, "write to a full pipe", err, syscall.EAGAIN)
}

func socketPair(t *testing.T) {
	fds, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	succeeds(t, err)
	a, b := os.NewFile(uintptr(fds[0]), "a"), os.NewFile(uintptr(fds[1]), "b")
	defer a.Close()
	sendText(t, a, "there")
	expectText(t, b, "there")
	sendText(t, b, "back")
	b.Close()
	expectText(t, a, "back")
	failsWith(t, "read", readError(a), io.EOF)
	_, err = a.WriteString("x")
	failsWith(t, "the first write", err, syscall.EPIPE)
}

func unixSocket(t *testing.T) {
	dir, err := os.MkdirTemp("", "") // shorter than t.TempDir
	succeeds(t, err)
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "s")
	_, err = net.Dial("unix", path)
	failsWith(t, "dial without a file", err, syscall.ENOENT)

	l, err := net.Listen("unix", path)
	succeeds(t, err)
	client, server := dialSocket(t, "unix", path), acceptConn(t, l)
	if got := client.RemoteAddr().String(); got != path {
		t.Errorf("the client's peer is %q, want %q", got, path)
	}
	sendText(t, client, "hello")
	expectText(t, server, "hello")

	l.(*net.UnixListener).SetUnlinkOnClose(false)
	l.Close()
	_, err = net.Dial("unix", path)
	failsWith(t, "dial of a stale file", err, syscall.ECONNREFUSED)
	_, err = net.Listen("unix", path)
	failsWith(t, "listen at a stale file", err, syscall.EADDRINUSE)
}

func unixConnectTakesTime(t *testing.T) {
	fd, err := syscall.Socket(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	succeeds(t, err)
	defer syscall.Close(fd)
	start := time.Now()
	for range 1100 {
		if err := syscall.Connect(fd, &syscall.SockaddrUnix{Name: "missing"}); err != syscall.ENOENT {
			t.Fatalf("connect gives %v, want ENOENT", err)
		}
	}
	if d := time.Since(start); d < 20*time.Microsecond {
		t.Errorf("the attempts took %v, so a loop of them would stop the clock", d)
	}
}
