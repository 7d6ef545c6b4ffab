package conformance

import (
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
)

// Each case is a client of an echo server. It must see the same under a fault of the simulator as on Linux, where a
// proxy, a socket filter or a signal does what the fault describes.
var connectionCases = []struct {
	name   string
	fault  faults.Fault
	linux  func(*testing.T) realServer
	client func(*witness)
	want   string
}{
	{"ResetReply", faults.ResetConnection{Connection: faults.Connection{From: []sim.NodeID{sim.Server(1)}}}, resetsReply, afterReset,
		"write ok|read connection reset by peer|read EOF|write broken pipe|write ok|read ping"},
	{"ResetIdle", faults.ResetConnection{All: true}, resetsAtOnce, afterReset,
		"write connection reset by peer|read EOF|read EOF|write broken pipe|write ok|read ping"},
	{"Hold", faults.HoldConnection{}, holds, duringSilence,
		"write ok|write ok|read ping|read i/o timeout|read ping"},
	{"Drop", faults.DropConnection{}, drops, impatient,
		"write ok|read connection timed out|write ok|read ping"},
	{"DropAcknowledged", faults.DropConnection{Acknowledged: true}, discards, impatient,
		"write ok|read i/o timeout|write ok|read ping"},
	{"Freeze", faults.Freeze{Target: faults.On(sim.Server(1))}, stops, duringFreeze,
		"write ok|read i/o timeout|write ok|flood i/o timeout|read ping|read ping"},
}

// A witness is a client that notes what its calls return. next waits until the fault has begun, and then until it has ended.
type witness struct {
	address string
	next    func()
	notes   []string
}

// A read that must get nothing waits for silence, which is longer than TCP takes to give up after userTimeout.
const userTimeout, silence = 300 * time.Millisecond, 1500 * time.Millisecond

func (w *witness) dial() *net.TCPConn { return must(net.Dial("tcp", w.address)).(*net.TCPConn) }

// used returns a connection that has carried a request and its reply.
func (w *witness) used() *net.TCPConn {
	c := w.dial()
	must(c.Write([]byte("ping")))
	must(io.ReadFull(c, make([]byte, 4)))
	return c
}

func (w *witness) note(call string, err error, otherwise string) {
	if err != nil {
		otherwise = cause(err).Error()
	}
	w.notes = append(w.notes, call+" "+otherwise)
}

func (w *witness) write(c net.Conn) {
	_, err := c.Write([]byte("ping"))
	w.note("write", err, "ok")
}

func (w *witness) read(c net.Conn, patience time.Duration) {
	got := make([]byte, 4)
	c.SetReadDeadline(time.Now().Add(patience))
	_, err := io.ReadFull(c, got)
	w.note("read", err, string(got))
}

// another tries a new connection.
func (w *witness) another() {
	c := w.dial()
	defer c.Close()
	w.write(c)
	w.read(c, time.Minute)
}

func giveUpSoon(c *net.TCPConn) {
	const tcpUserTimeout = 18
	must(c.SyscallConn()).Control(func(fd uintptr) {
		must(0, syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, tcpUserTimeout, int(userTimeout.Milliseconds())))
	})
}

func afterReset(w *witness) {
	c := w.used()
	defer c.Close()
	w.next()
	w.write(c)
	w.read(c, time.Minute)
	w.read(c, time.Minute)
	w.write(c)
	w.another()
}

func duringSilence(w *witness) {
	c := w.used()
	defer c.Close()
	w.next()
	w.write(c)
	w.another()
	w.read(c, silence)
	w.next()
	w.read(c, time.Minute)
}

func impatient(w *witness) {
	c := w.used()
	defer c.Close()
	giveUpSoon(c)
	w.next()
	w.write(c)
	w.read(c, 2*silence)
	w.another()
}

func duringFreeze(w *witness) {
	old := w.used()
	defer old.Close()
	giveUpSoon(old)
	w.next()
	w.write(old)
	w.read(old, silence)
	fresh, flooded := w.dial(), w.dial()
	defer fresh.Close()
	defer flooded.Close()
	w.write(fresh)
	flooded.SetWriteDeadline(time.Now().Add(silence))
	var err error
	for block := make([]byte, 64<<10); err == nil; {
		_, err = flooded.Write(block)
	}
	w.note("flood", err, "ok")
	w.next()
	w.read(old, time.Minute)
	w.read(fresh, time.Minute)
}

// A realServer is an echo server on Linux, with what begins and ends the fault.
type realServer struct {
	address    string
	begin, end func()
}

func loopback(t *testing.T) *net.TCPListener {
	l := must(net.Listen("tcp", "127.0.0.1:0")).(*net.TCPListener)
	t.Cleanup(func() { l.Close() })
	return l
}

func echoAll(l net.Listener) {
	for c, err := l.Accept(); err == nil; c, err = l.Accept() {
		go func() {
			io.Copy(struct{ io.Writer }{c}, struct{ io.Reader }{c}) // without splice
			c.Close()
		}()
	}
}

// proxied stands for a proxy with its backend. It echoes one request of its first connection, and gives that to
// misbehave when the fault begins. It serves all later connections.
func proxied(t *testing.T, misbehave func(*net.TCPConn)) realServer {
	l, first := loopback(t), make(chan *net.TCPConn, 1)
	go func() {
		c := must(l.AcceptTCP())
		must(io.CopyN(c, c, 4))
		first <- c
		echoAll(l)
	}()
	return realServer{address: l.Addr().String(), begin: func() {
		c := <-first
		t.Cleanup(func() { c.Close() })
		misbehave(c)
	}}
}

func sendReset(c *net.TCPConn) {
	c.SetLinger(0)
	c.Close()
}

func resetsAtOnce(t *testing.T) realServer { return proxied(t, sendReset) }

func resetsReply(t *testing.T) realServer {
	return proxied(t, func(c *net.TCPConn) {
		go func() {
			io.CopyN(io.Discard, c, 4)
			sendReset(c)
		}()
	})
}

func holds(t *testing.T) realServer {
	var held *net.TCPConn
	s := proxied(t, func(c *net.TCPConn) { held = c })
	s.end = func() { must(io.CopyN(held, held, 4)) }
	return s
}

// drops has the kernel discard all that arrives for the socket, before TCP sees it.
func drops(t *testing.T) realServer {
	return proxied(t, func(c *net.TCPConn) {
		must(c.SyscallConn()).Control(func(fd uintptr) {
			//lint:ignore SA1019 the module does not depend on x/net
			must(0, syscall.AttachLsf(int(fd), []syscall.SockFilter{{Code: syscall.BPF_RET | syscall.BPF_K}}))
		})
	})
}

func discards(t *testing.T) realServer {
	return proxied(t, func(c *net.TCPConn) { go io.Copy(io.Discard, c) })
}

// stops starts this executable as the server, and sends it SIGSTOP.
func stops(t *testing.T) realServer {
	l := loopback(t)
	file := must(l.File())
	defer file.Close()
	child := exec.Command(os.Args[0], asRole, "inherit")
	child.ExtraFiles = []*os.File{file}
	must(0, child.Start())
	t.Cleanup(func() {
		child.Process.Kill()
		child.Wait()
	})
	return realServer{
		address: l.Addr().String(),
		begin: func() {
			must(0, child.Process.Signal(syscall.SIGSTOP))
			must(syscall.Wait4(child.Process.Pid, nil, syscall.WUNTRACED, nil))
		},
		end: func() { must(0, child.Process.Signal(syscall.SIGCONT)) },
	}
}

func TestConnectionFaultsOnLinux(t *testing.T) {
	for _, c := range connectionCases {
		t.Run(c.name, func(t *testing.T) {
			server := c.linux(t) // before any case runs: until its exec, a child keeps all sockets open, which would delay a reset
			t.Parallel()
			steps := []func(){server.begin, server.end}
			w := &witness{address: server.address, next: func() {
				steps[0]()
				steps = steps[1:]
			}}
			c.client(w)
			if got := strings.Join(w.notes, "|"); got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
		})
	}
}

// In a simulation, the fault begins after one period and lasts for another.
const period = 10 * time.Second

// asRole is the first argument with which this executable plays a role instead of running tests.
const asRole = "role"

func TestMain(m *testing.M) {
	if len(os.Args) == 3 && os.Args[1] == asRole {
		connectionRole(os.Args[2])
		return
	}
	testlevel.Smoke()
	m.Run()
}

// connectionRole is a server, or the client of a case.
func connectionRole(name string) {
	switch name {
	case "inherit":
		echoAll(must(net.FileListener(os.NewFile(3, "listener"))))
	case "listen":
		echoAll(must(net.Listen("tcp", ":7")))
	}
	time.Sleep(time.Second)
	due := time.Now()
	w := &witness{address: "n1:7", next: func() {
		due = due.Add(period)
		time.Sleep(time.Until(due))
	}}
	for _, c := range connectionCases {
		if c.name == name {
			c.client(w)
		}
	}
	fmt.Println(strings.Join(w.notes, "|"))
}

func TestConnectionFaultsInGuests(t *testing.T) {
	testConnectionFaults(t, func(role string) func() sim.Node { return actor.Node("connection", role) })
}

func testConnectionFaults(t *testing.T, node func(role string) func() sim.Node) {
	for _, c := range connectionCases {
		t.Run(c.name, func(t *testing.T) {
			w := sim.New(sim.Config{Seed: 1, Records: true, FreezeCheck: true, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}})
			defer w.Close()
			w.AddServer(node("listen"))
			w.AddClient(node(c.name))
			installed := must(faults.Install(w, []faults.Entry{{Fault: c.fault, At: sim.Time(period), For: period}}))
			w.RunClients(sim.Time(time.Hour))
			if got := strings.TrimSpace(output(w)); got != c.want || len(w.Violations()) > 0 || installed.Idle() > 0 {
				t.Errorf("got  %s\nwant %s\n%v %v", got, c.want, w.Violations(), installed.Unapplied())
			}
		})
	}
}
