package conformance

import (
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"distsim/sim"
)

// rawListener is one whose options package net has not chosen.
func rawListener(t *testing.T, option, value int) (l net.Listener, address string) {
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	succeeds(t, err)
	f := os.NewFile(uintptr(fd), "listener")
	defer f.Close()
	succeeds(t, syscall.SetsockoptInt(fd, syscall.SOL_SOCKET, option, value))
	address = bindAnyPort(t, fd)
	succeeds(t, syscall.Listen(fd, 1))
	l, err = net.FileListener(f)
	succeeds(t, err)
	t.Cleanup(func() { l.Close() })
	return l, address
}

func tcpTimeWait(t *testing.T) {
	serverFirst := func(client, server net.Conn) {
		server.Close()
		readError(client)
		client.Close()
	}
	clientFirst := func(client, server net.Conn) { serverFirst(server, client) }
	reset := func(client, server net.Conn) {
		server.Close()
		writeError(client)
	}
	for _, c := range []struct {
		name          string
		end           func(client, server net.Conn)
		before, after int // SO_REUSEADDR
		want          error
	}{
		{"the server closes first", serverFirst, 0, 0, syscall.EADDRINUSE},
		{"only the old socket reuses", serverFirst, 1, 0, syscall.EADDRINUSE},
		{"only the new socket reuses", serverFirst, 0, 1, syscall.EADDRINUSE},
		{"both reuse", serverFirst, 1, 1, nil},
		{"the client closes first", clientFirst, 0, 0, nil},
		{"the connection is reset", reset, 0, 0, nil},
	} {
		l, address := rawListener(t, syscall.SO_REUSEADDR, c.before)
		c.end(dialSocket(t, "tcp", address), acceptConn(t, l))
		l.Close()
		fd := blockingSocket(t, syscall.SOCK_STREAM)
		succeeds(t, syscall.SetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, c.after))
		failsWith(t, c.name, syscall.Bind(fd, rawAddress(t, l.Addr().String())), c.want)
	}
}

// fill returns how much a connection takes while its peer does not read.
func fill(t *testing.T, c net.Conn) int {
	c.SetWriteDeadline(time.Now().Add(100 * time.Millisecond))
	defer c.SetWriteDeadline(time.Time{})
	n, err := c.Write(make([]byte, 200_000))
	failsWith(t, "a write that nothing reads", err, os.ErrDeadlineExceeded)
	return n
}

func tcpSmallBuffers(t *testing.T) {
	l, address := rawListener(t, syscall.SO_RCVBUF, 4096)
	client, server := dialSocket(t, "tcp", address).(*net.TCPConn), acceptConn(t, l)
	succeeds(t, client.SetWriteBuffer(4096))
	written := fill(t, client)
	if written < 4096 || written > 32<<10 {
		t.Errorf("buffers of 4 KB have taken %d bytes", written)
	}
	transfer(t, client, server, written, 20_000)
}

// transfer writes more bytes, and reads those and the earlier ones.
func transfer(t *testing.T, from, to net.Conn, earlier, more int) {
	go from.Write(make([]byte, more))
	if _, err := io.ReadFull(to, make([]byte, earlier+more)); err != nil {
		t.Fatal(err)
	}
}

// tcpBuffersChange lowers and raises them while room is freed, but not yet announced.
func tcpBuffersChange(t *testing.T) {
	client, server := tcpPair(t)
	transfer(t, client, server, 0, 60_000)
	for _, size := range []int{16 << 10, 1 << 20} {
		succeeds(t, client.SetWriteBuffer(size))
		succeeds(t, server.SetReadBuffer(max(size, 64<<10)))
		transfer(t, client, server, 0, 400_000)
	}
}

func descriptorLimit(t *testing.T) {
	var old syscall.Rlimit
	l := listenTCP(t)
	client := dialSocket(t, "tcp", reach(l.Addr()))
	succeeds(t, syscall.Getrlimit(syscall.RLIMIT_NOFILE, &old))
	failsWith(t, "a soft limit above the hard one", syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{Cur: 2, Max: 1}), syscall.EINVAL)
	succeeds(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{Cur: 64, Max: old.Max}))
	defer syscall.Setrlimit(syscall.RLIMIT_NOFILE, &old)

	last := 0
	for fd, err := syscall.Dup(1); err != syscall.EMFILE; fd, err = syscall.Dup(1) {
		succeeds(t, err)
		defer syscall.Close(fd)
		last = fd
	}
	wantSame(t, "the last descriptor", last, 63)
	wantErr(t, "dup3 beyond the limit", syscall.Dup3(1, 64, 0), syscall.EBADF)
	wantErr(t, "create", errorOf(os.Create("new")), syscall.EMFILE)
	wantErr(t, "the file that was not created", errorOf(os.Stat("new")), os.ErrNotExist)
	wantErr(t, "accept", errorOf(l.Accept()), syscall.EMFILE)

	succeeds(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &old))
	sendText(t, client, "still queued")
	expectText(t, acceptConn(t, l), "still queued")
}

func sizeLimit(t *testing.T) {
	const most = 1 << 30 // far above the files of go test
	var old syscall.Rlimit
	f, fd := newFile(t, "file", "")
	succeeds(t, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &old))
	succeeds(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: most, Max: old.Max}))
	defer syscall.Setrlimit(syscall.RLIMIT_FSIZE, &old)
	wantSame(t, "a write across the limit", value(syscall.Pwrite(fd, []byte("12345"), most-2)), 2)
	wantErr(t, "a write at the limit", errorOf(syscall.Pwrite(fd, []byte("3"), most)), syscall.EFBIG)
	wantErr(t, "truncate", f.Truncate(most+1), syscall.EFBIG)
}

func init() {
	roles["bind"] = bindRole
	roles["dial"] = dialRole
	roles["leak"] = leakRole
	roles["uptime"] = uptimeRole
	roles["upload"] = uploadRole
}

// bindRole listens without SO_REUSEADDR, and tells each client for how long it could not.
func bindRole() {
	fd, began := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)), time.Now()
	for syscall.Bind(fd, &syscall.SockaddrInet4{Port: 7}) != nil {
		time.Sleep(10 * time.Second)
	}
	waited := time.Since(began).Round(time.Second)
	succeed(syscall.Listen(fd, 1))
	for {
		conn, _, _ := syscall.Accept(fd)
		syscall.Write(conn, fmt.Appendln(nil, waited))
	}
}

// dialRole keeps a connection open across a fault at 1 s, and then makes another.
func dialRole() {
	for range 2 {
		var waited string
		c := must(net.Dial("tcp", "n1:7"))
		must(fmt.Fscanln(c, &waited))
		fmt.Println(waited)
		time.Sleep(100 * time.Second)
	}
}

func TestTimeWaitOutlivesAKill(t *testing.T) {
	for model, want := range map[sim.CrashModel]string{sim.KeepAll: "0s\n1m0s\n", sim.LoseAll: "0s\n0s\n"} {
		got := play(t, actor.Node("bind"), "dial", time.Second, func(w *sim.World) {
			w.Crash(sim.Server(1), model)
			w.After(sim.Time(time.Second), func(w *sim.World) { w.Restart(sim.Server(1)) })
		})
		if got != want {
			t.Errorf("%v: the server has waited %q, want %q", model, got, want)
		}
	}
}

// uploadRole sends 1 MB through a buffer of 4 KB to a server that never answers.
func uploadRole() {
	l := must(net.Listen("tcp", ":7"))
	go func() { io.Copy(io.Discard, must(l.Accept())) }()
	c, began := must(net.Dial("tcp", "n1:7")).(*net.TCPConn), time.Now()
	succeed(c.SetWriteBuffer(4096))
	must(c.Write(make([]byte, 1<<20)))
	fmt.Println(time.Since(began).Round(time.Second))
}

func TestSmallSendBufferDoesNotWaitForDelayedAcks(t *testing.T) {
	if got := play(t, func() sim.Node { return mirrorNode{} }, "upload", 0, nil); got != "1s\n" {
		t.Errorf("128 round trips of 4 ms took %q, want about 1s", got)
	}
}

func leakRole() {
	fmt.Println(syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{Cur: 1000, Max: 1000}))
	for n := 0; ; n++ {
		if _, err := os.Open("/etc"); err != nil {
			fmt.Println(n, cause(err))
			return
		}
	}
}

func TestMonotonicClockOfAGoGuest(t *testing.T) {
	for model, survives := range map[sim.CrashModel]bool{sim.KeepAll: true, sim.LoseAll: false} {
		w := sim.New(sim.Config{Seed: 1, Records: true})
		defer w.Close()
		id := w.AddServer(actor.Node("uptime"))
		w.RunUntil(sim.Time(5 * time.Second))
		w.Crash(id, model)
		w.Restart(id)
		w.RunUntil(sim.Time(10 * time.Second))
		var before, after int
		must(fmt.Sscan(output(w), &before, &after))
		if before < 3600 || survives && after != before+5 || !survives && after > 30 {
			t.Errorf("%v at 5s takes the clock from %d s to %d s", model, before, after)
		}
	}
}

func uptimeRole() {
	var now unix.Timespec
	succeed(unix.ClockGettime(unix.CLOCK_MONOTONIC, &now))
	fmt.Println(now.Sec)
	time.Sleep(time.Hour)
}

func TestMaxOpenFilesEndsALeak(t *testing.T) {
	limited := actor
	limited.MaxOpenFiles = 20
	w := sim.New(sim.Config{Seed: 1, Records: true})
	defer w.Close()
	w.AddClient(limited.Node("leak"))
	w.RunClients(sim.Time(time.Hour))
	wantSame(t, "the output", output(w), "operation not permitted\n17 too many open files\n")
}
