package conformance

import (
	"cmp"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"distsim/sim"
)

var socketCases = slices.Concat(tcpCases, udpCases, localCases, ipv6Cases)

// mirror is the address of a node that sends every packet back. A guest that connects to it reaches its own
// listeners, but through the simulator's network. Without one the cases use loopback.
var mirror = os.Getenv("CONFORMANCE_MIRROR")

type mirrorNode struct{}

func (mirrorNode) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if from != 0 {
		env.Send(from, m)
	}
}

func TestBetweenNodes(t *testing.T) {
	program := suite
	program.Env = []string{"CONFORMANCE_MIRROR=10.0.0.1"}
	for _, c := range slices.Concat(tcpCases, udpCases) {
		t.Run(c.Name, func(t *testing.T) {
			w := sim.New(sim.Config{Seed: 1, Records: true, Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)}})
			defer w.Close()
			w.AddServer(func() sim.Node { return mirrorNode{} })
			w.AddClient(program.Node("-test.v", "-test.run=^"+c.Name+"$"))
			w.RunClients(sim.Time(time.Hour))
			if out := output(w); len(w.Violations()) > 0 || !strings.Contains(out, "--- PASS: "+c.Name+" ") {
				t.Errorf("%v\n%s", w.Violations(), out)
			}
		})
	}
}

// anyPort is where the cases listen.
func anyPort() string {
	if mirror != "" {
		return "0.0.0.0:0"
	}
	return "127.0.0.1:0"
}

// reach is where the cases find one of their sockets.
func reach(a net.Addr) string {
	_, port, _ := net.SplitHostPort(a.String())
	return cmp.Or(mirror, "127.0.0.1") + ":" + port
}

func succeeds(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func failsWith(t *testing.T, what string, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Fatalf("%s: error %v, want %v", what, err, want)
	}
}

func listenTCP(t *testing.T) net.Listener {
	t.Helper()
	l, err := net.Listen("tcp", anyPort())
	succeeds(t, err)
	t.Cleanup(func() { l.Close() })
	return l
}

func dialSocket(t *testing.T, network, address string) net.Conn {
	t.Helper()
	c, err := net.Dial(network, address)
	succeeds(t, err)
	t.Cleanup(func() { c.Close() })
	return c
}

func acceptConn(t *testing.T, l net.Listener) net.Conn {
	t.Helper()
	c, err := l.Accept()
	succeeds(t, err)
	t.Cleanup(func() { c.Close() })
	return c
}

func tcpPair(t *testing.T) (client, server *net.TCPConn) {
	t.Helper()
	l := listenTCP(t)
	return dialSocket(t, "tcp", reach(l.Addr())).(*net.TCPConn), acceptConn(t, l).(*net.TCPConn)
}

func sendText(t *testing.T, w io.Writer, text string) {
	t.Helper()
	_, err := io.WriteString(w, text)
	succeeds(t, err)
}

func expectText(t *testing.T, r io.Reader, want string) {
	t.Helper()
	got := make([]byte, len(want))
	if _, err := io.ReadFull(r, got); err != nil || string(got) != want {
		t.Fatalf("read %q, %v; want %q", got, err, want)
	}
}

func readError(r io.Reader) error {
	_, err := r.Read(make([]byte, 1))
	return err
}

// writeError writes until that fails, which takes a round trip after the peer has gone.
func writeError(w io.Writer) error {
	for {
		if _, err := w.Write(make([]byte, 4096)); err != nil {
			return err
		}
	}
}

// onSocket runs f with the descriptor of a socket.
func onSocket(t *testing.T, c syscall.Conn, f func(fd int)) {
	t.Helper()
	raw, err := c.SyscallConn()
	succeeds(t, err)
	succeeds(t, raw.Control(func(fd uintptr) { f(int(fd)) }))
}

// peek waits for data, and leaves it unread.
func peek(t *testing.T, c syscall.Conn) string {
	t.Helper()
	raw, err := c.SyscallConn()
	succeeds(t, err)
	b, n := make([]byte, 100), 0
	succeeds(t, raw.Read(func(fd uintptr) bool {
		n, _, err = syscall.Recvfrom(int(fd), b, syscall.MSG_PEEK)
		return err != syscall.EAGAIN
	}))
	succeeds(t, err)
	return string(b[:n])
}

// blockingSocket returns a descriptor that package net does not manage.
func blockingSocket(t *testing.T, kind int) int {
	t.Helper()
	fd, err := syscall.Socket(syscall.AF_INET, kind, 0)
	succeeds(t, err)
	t.Cleanup(func() { syscall.Close(fd) })
	return fd
}

// bindAnyPort returns the address at which the socket is reached.
func bindAnyPort(t *testing.T, fd int) string {
	t.Helper()
	succeeds(t, syscall.Bind(fd, rawAddress(t, anyPort())))
	a, err := syscall.Getsockname(fd)
	succeeds(t, err)
	return reach(&net.TCPAddr{Port: a.(*syscall.SockaddrInet4).Port})
}

func rawAddress(t *testing.T, address string) *syscall.SockaddrInet4 {
	t.Helper()
	a, err := net.ResolveTCPAddr("tcp4", address)
	succeeds(t, err)
	return &syscall.SockaddrInet4{Port: a.Port, Addr: [4]byte(a.IP.To4())}
}

// uninterrupted repeats a blocking call that a signal of Go's runtime has ended.
func uninterrupted(call func() error) error {
	for {
		if err := call(); err != syscall.EINTR {
			return err
		}
	}
}
