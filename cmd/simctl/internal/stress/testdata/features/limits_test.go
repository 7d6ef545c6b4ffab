package features

import (
	"io"
	"net"
	"os"
	"path/filepath"
	"runtime/trace"
	"syscall"
	"testing"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestDualStack(t *testing.T) {
	l, err := net.Listen("tcp", ":7000")
	check(t, err)
	defer l.Close()
	for _, address := range []string{"[::1]:7000", "127.0.0.1:7000"} {
		c, err := net.Dial("tcp", address)
		check(t, err)
		c.Close()
	}
}

func TestLacksMulticast(t *testing.T) {
	_, err := net.ListenMulticastUDP("udp4", nil, &net.UDPAddr{IP: net.IPv4(224, 0, 0, 251)})
	check(t, err)
}

func TestLacksAddress(t *testing.T) {
	_, err := net.Listen("tcp", "[2001:db8::1]:0")
	check(t, err)
}

func TestLacksIPv6Name(t *testing.T) {
	_, err := net.Listen("tcp6", "localhost:0")
	check(t, err)
}

func TestLacksNamedPipe(t *testing.T) {
	check(t, syscall.Mkfifo(filepath.Join(t.TempDir(), "pipe"), 0o600))
}

func TestLacksSharedMemory(t *testing.T) {
	_, err := os.Open("/dev/shm/of-a-test")
	check(t, err)
}

func TestLacksTrace(t *testing.T) {
	check(t, trace.Start(io.Discard))
	trace.Stop()
}

func TestLacksPermissions(t *testing.T) {
	name := filepath.Join(t.TempDir(), "secret")
	check(t, os.WriteFile(name, nil, 0o200))
	if _, err := os.ReadFile(name); err == nil {
		t.Fatal("it can be read")
	}
}

func TestLacksCPUTime(t *testing.T) {
	var u syscall.Rusage
	check(t, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	if u.Maxrss == 0 {
		t.Fatal("it has used nothing")
	}
}

func TestLacksNothing(t *testing.T) {
	check(t, os.WriteFile(filepath.Join(t.TempDir(), "file"), nil, 0o644))
	t.Fatal("a bug")
}
