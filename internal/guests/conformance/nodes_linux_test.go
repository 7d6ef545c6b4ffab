package conformance

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
)

// The tests in this file need several nodes or faults, so they have no counterpart on the real system.

// actor plays the role that its argument names, and prints what it sees.
var actor = guest.Func(func() { roles[os.Args[1]]() })

var roles = map[string]func(){
	"echo":       echoRole,
	"observe":    observeRole,
	"explore":    exploreRole,
	"watch":      watchRole,
	"connection": func() { connectionRole(os.Args[2]) },
	"panic":      func() { greet(); panic("after the write") },
	"exit":       func() { greet(); os.Exit(1) },
	"return":     greet,
	"stay":       func() { greet(); time.Sleep(time.Hour) },
	"deadlock":   func() { r, _, _ := os.Pipe(); readError(r) },
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// cause is the innermost error.
func cause(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}

// echoRole serves TCP and UDP at port 7, and listens on loopback at port 8.
func echoRole() {
	must(net.Listen("tcp", "localhost:8"))
	l, u := must(net.Listen("tcp", ":7")), must(net.ListenPacket("udp", ":7"))
	go func() {
		for b := make([]byte, 100); ; {
			n, from, _ := u.ReadFrom(b)
			u.WriteTo(b[:n], from)
		}
	}()
	for {
		c := must(l.Accept())
		go io.Copy(c, c)
	}
}

// observeRole prints the symptoms of the faults that begin at 1s.
func observeRole() {
	tcp, udp := must(net.Dial("tcp", "n1:7")), must(net.Dial("udp", "n1:7"))
	time.Sleep(time.Second)
	began, sent, got := time.Now(), bytes.Repeat([]byte("0123456789"), 100), make([]byte, 1000)
	for range 20 {
		must(tcp.Write(sent))
		if must(io.ReadFull(tcp, got)); !bytes.Equal(got, sent) {
			fmt.Println("tcp altered")
		}
	}
	if time.Since(began) > 500*time.Millisecond {
		fmt.Println("tcp slow")
	}
	observeDatagrams(udp)
}

func observeDatagrams(udp net.Conn) {
	const count = 30
	for i := range byte(count) {
		udp.Write([]byte{i})
		time.Sleep(time.Millisecond)
	}
	udp.SetReadDeadline(time.Now().Add(10 * time.Second))
	seen, last := map[byte]bool{}, byte(0)
	for b := []byte{0}; ; last, seen[b[0]] = b[0], true {
		if _, err := udp.Read(b); err != nil {
			break
		}
		if seen[b[0]] {
			fmt.Println("udp duplicated")
		} else if b[0] < last {
			fmt.Println("udp reordered")
		}
	}
	if len(seen) < count {
		fmt.Println("udp lost")
	}
}

func exploreRole() {
	time.Sleep(time.Second)
	for _, name := range []string{"n1", must(os.Hostname()), "localhost", "nowhere.example"} {
		addresses, err := net.LookupHost(name)
		fmt.Println(name, addresses, cause(err))
	}
	fmt.Println(must(net.InterfaceAddrs()), must(net.InterfaceByIndex(2)).Name)
	for _, address := range []string{"n1:7", "n1:8", "10.0.0.9:7", "[::1]:7", "[2001:db8::1]:7"} {
		_, err := net.Dial("tcp", address)
		fmt.Println(address, cause(err))
	}
	_, err := net.Listen("tcp", "n1:9")
	fmt.Println("listen at n1:", cause(err))
	fmt.Println("outbound", must(net.Dial("udp", "192.0.2.1:9")).LocalAddr().(*net.UDPAddr).IP)

	c, b, short := must(net.Dial("tcp", "n1:7")), make([]byte, 10), 0
	for range 200 {
		must(c.Write(b))
		if n := must(c.Read(b)); n < len(b) {
			short++
			must(io.ReadFull(c, b[n:]))
		}
	}
	fmt.Println("some reads are short:", short > 0 && short < 50)
}

func greet() { must(must(must(net.Listen("tcp", ":7")).Accept()).Write([]byte("hello\n"))) }

// watchRole prints how a connection ends, and what a new one and a datagram find.
func watchRole() {
	time.Sleep(time.Second)
	r := bufio.NewReader(must(net.Dial("tcp", "n1:7")))
	line, _ := r.ReadString('\n')
	fmt.Print(line, cause(readError(r)), "\n")
	_, err := net.Dial("tcp", "n1:7")
	fmt.Println(cause(err))
	udp := must(net.Dial("udp", "n1:7"))
	must(udp.Write([]byte("x")))
	udp.SetReadDeadline(time.Now().Add(time.Second))
	fmt.Println(cause(readError(udp)))
}

// play runs n1 and c1, and returns what c1 has printed.
func play(t *testing.T, server func() sim.Node, client string, at time.Duration, fault func(*sim.World)) string {
	w := sim.New(sim.Config{Seed: 1, Records: true, FreezeCheck: true, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}})
	defer w.Close()
	w.AddServer(server)
	w.AddClient(actor.Node(client))
	if fault != nil {
		w.At(sim.Time(at), fault)
	}
	if !w.RunClients(sim.Time(time.Hour)) || len(w.Violations()) > 0 {
		t.Fatalf("the client has not finished: %v\n%s", w.Violations(), output(w))
	}
	var out strings.Builder
	for _, r := range w.Trace().Records() {
		if r.Kind == sim.KindLog && r.Node.IsClient() {
			out.WriteString(r.Text + "\n")
		}
	}
	return out.String()
}

func TestGuestObservesNetworkFaults(t *testing.T) {
	lasting := func(r sim.LinkRule) func(*sim.World) { return func(w *sim.World) { w.Disturb(r) } }
	brief := func(r sim.LinkRule) func(*sim.World) {
		return func(w *sim.World) {
			end := w.Disturb(r)
			w.After(sim.Time(2*time.Second), func(*sim.World) { end() })
		}
	}
	for _, c := range []struct {
		name  string
		fault func(*sim.World)
		want  []string
	}{
		{"none", nil, nil},
		{"loss", lasting(sim.LinkRule{Loss: 300_000}), []string{"tcp slow", "udp lost"}},
		{"duplicate", lasting(sim.LinkRule{Duplicate: 300_000}), []string{"udp duplicated"}},
		{"reorder", lasting(sim.LinkRule{Reorder: 300_000, Window: 10 * time.Millisecond}), []string{"udp reordered"}},
		{"delay", lasting(sim.LinkRule{Delay: sim.Fixed(50 * time.Millisecond)}), []string{"tcp slow"}},
		{"corrupt", lasting(sim.LinkRule{Corrupt: 300_000}), []string{"tcp slow", "udp lost"}},
		{"undetected", lasting(sim.LinkRule{Type: "tcp:7", Altered: 300_000}), []string{"tcp altered"}},
		{"bandwidth", lasting(sim.LinkRule{Rate: 50_000, Queue: 100}), []string{"tcp slow"}},
		{"filter", lasting(sim.LinkRule{Type: "udp:7", Cut: true}), []string{"udp lost"}},
		{"partition", brief(sim.LinkRule{Cut: true}), []string{"tcp slow"}},
		{"hold", brief(sim.LinkRule{Hold: true}), []string{"tcp slow"}},
		{"clog", brief(sim.LinkRule{Clog: true}), []string{"tcp slow"}},
	} {
		out := play(t, actor.Node("echo"), "observe", 900*time.Millisecond, c.fault)
		var got []string
		for _, symptom := range []string{"tcp slow", "tcp altered", "udp lost", "udp duplicated", "udp reordered"} {
			if strings.Contains(out, symptom) {
				got = append(got, symptom)
			}
		}
		if fmt.Sprint(got) != fmt.Sprint(c.want) {
			t.Errorf("%s: the guest sees %q, want %q", c.name, got, c.want)
		}
	}
}

func TestGuestsViewOfNetwork(t *testing.T) {
	const want = `n1 [10.0.0.1] <nil>
c1 [10.0.1.1] <nil>
localhost [127.0.0.1] <nil>
nowhere.example [] lookup nowhere.example: no such host
[127.0.0.1/8 10.0.1.1/8] eth0
n1:7 <nil>
n1:8 connection refused
10.0.0.9:7 no route to host
[::1]:7 connection refused
[2001:db8::1]:7 network is unreachable
listen at n1: cannot assign requested address
outbound 10.0.1.1
some reads are short: true
`
	if got := play(t, actor.Node("echo"), "explore", 0, nil); got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
}

func TestPeerSeesEndOfProcess(t *testing.T) {
	const closed = "hello\nEOF\nconnection refused\nconnection refused\n"
	const silent = "hello\nconnection timed out\nconnection timed out\ni/o timeout\n"
	server := actor
	server.Restart, server.RestartOnPanic = time.Minute, true
	for _, c := range []struct {
		role  string
		fault func(*sim.World)
		want  string
	}{
		{"return", nil, closed},
		{"exit", nil, closed},
		{"panic", nil, closed},
		{"stay", func(w *sim.World) { w.Terminate(sim.Server(1)) }, closed},
		{"stay", func(w *sim.World) { w.Crash(sim.Server(1), sim.LoseAll) }, silent},
	} {
		if got := play(t, server.Node(c.role), "watch", 2*time.Second, c.fault); got != c.want {
			t.Errorf("%s: the peer sees %q, want %q", c.role, got, c.want)
		}
	}
}

func TestWaitForPipeIsDeadlock(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1})
	defer w.Close()
	w.AddClient(actor.Node("deadlock"))
	w.RunClients(sim.Time(time.Hour))
	if v := w.Violations(); len(v) != 1 || v[0].Property != "deadlock" {
		t.Errorf("the violations are %v, want a deadlock", v)
	}
}
