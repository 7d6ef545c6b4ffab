package conformance

import (
	"encoding/binary"
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"distsim/sim/guest"
)

var pollCases = []testing.InternalTest{
	fileCase("PollPipe", pollPipe),
	fileCase("PollSockets", pollSockets),
	fileCase("Select", selectSets),
	fileCase("Epoll", epollModes),
	fileCase("EpollErrors", epollErrors),
	fileCase("Eventfd", eventCounter),
	fileCase("InotifyEvents", inotifyEvents),
	fileCase("InotifyOptions", inotifyOptions),
	fileCase("WaitsEnd", waitsEnd),
	fileCase("LoopsEnd", loopsEnd),
	fileCase("EdgeAfterShortRead", edgeAfterShortRead),
	fileCase("SocketProtocol", socketProtocol),
}

func closing(t *testing.T, fd int) int {
	t.Cleanup(func() { unix.Close(fd) })
	return fd
}

func rawPipe() (r, w int) {
	var ends [2]int
	succeed(unix.Pipe2(ends[:], unix.O_NONBLOCK))
	return ends[0], ends[1]
}

func addEvents(fd int, n uint64) { value(unix.Write(fd, binary.NativeEndian.AppendUint64(nil, n))) }

// polled waits for some events, or with 0 for nothing, and then names all that a descriptor has.
func polled(fd int, awaited int16) string {
	fds := []unix.PollFd{{Fd: int32(fd), Events: awaited}, {Fd: -1, Events: unix.POLLIN}}
	if awaited != 0 {
		succeed(uninterrupted(func() error { return errorOf(unix.Ppoll(fds, nil, nil)) }))
	}
	fds[0].Events = unix.POLLIN | unix.POLLOUT | unix.POLLRDHUP
	succeed(uninterrupted(func() error { return errorOf(unix.Ppoll(fds, &unix.Timespec{}, nil)) }))
	var names []string
	for i, name := range []string{0: "in", 2: "out", 3: "err", 4: "hup", 5: "invalid", 13: "rdhup"} {
		if fds[0].Revents>>i&1 != 0 {
			names = append(names, name)
		}
	}
	return strings.Join(names, " ")
}

func pollPipe(t *testing.T) {
	_, file := newFile(t, "f", "")
	wantSame(t, "a file, and no descriptor", polled(file, 0)+", "+polled(999, 0), "in out, invalid")
	r, w := rawPipe()
	wantSame(t, "empty", polled(r, 0)+", "+polled(w, 0), ", out")
	value(unix.Write(w, make([]byte, 1<<20)))
	wantSame(t, "full", polled(r, 0)+", "+polled(w, 0), "in, ")
	succeed(unix.Close(w))
	wantSame(t, "without a writer", polled(closing(t, r), 0), "in hup")
	r, w = rawPipe()
	succeed(unix.Close(r))
	wantSame(t, "without a reader", polled(closing(t, w), 0), "out err")
}

func pollSockets(t *testing.T) {
	l, client := blockingSocket(t, syscall.SOCK_STREAM), blockingSocket(t, syscall.SOCK_STREAM)
	address := rawAddress(t, bindAnyPort(t, l))
	succeed(syscall.Listen(l, 1))
	wantSame(t, "idle", polled(l, 0)+", "+polled(client, 0), ", out hup")
	succeed(uninterrupted(func() error { return syscall.Connect(client, address) }))
	wantSame(t, "connected", polled(l, unix.POLLIN)+", "+polled(client, 0), "in, out")
	server, _, err := syscall.Accept(l)
	succeed(err)
	value(unix.Write(client, []byte("x")))
	wantSame(t, "with data", polled(server, unix.POLLIN), "in out")
	succeed(unix.Shutdown(client, unix.SHUT_WR))
	wantSame(t, "half closed", polled(server, unix.POLLRDHUP), "in out rdhup")
	succeed(unix.Close(server))
	wantSame(t, "reset", polled(client, unix.POLLERR), "in out err hup rdhup")

	pair := value(unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM, 0))
	succeed(unix.Close(pair[1]))
	wantSame(t, "a Unix socket without a peer", polled(closing(t, pair[0]), 0), "in out hup rdhup")

	udp := blockingSocket(t, syscall.SOCK_DGRAM)
	address = rawAddress(t, bindAnyPort(t, udp))
	wantSame(t, "UDP", polled(udp, 0), "out")
	succeed(syscall.Sendto(udp, nil, 0, address))
	wantSame(t, "UDP with a datagram", polled(udp, unix.POLLIN), "in out")
}

func selectSets(t *testing.T) {
	r, w := rawPipe()
	_, file := newFile(t, "f", "")
	fds := []int{closing(t, r), closing(t, w), file}
	var sets [3]unix.FdSet
	for i := range sets {
		for _, fd := range fds {
			sets[i].Set(fd)
		}
	}
	got := fmt.Sprint(value(unix.Pselect(max(r, w, file)+1, &sets[0], &sets[1], &sets[2], nil, nil)))
	for _, set := range sets {
		got += fmt.Sprint(", ", set.IsSet(r), set.IsSet(w), set.IsSet(file))
	}
	wantSame(t, "select", got, "3, false false true, false true true, false false false")
	closed := value(unix.Dup(r))
	succeed(unix.Close(closed))
	sets[0].Set(closed)
	wantErr(t, "a closed descriptor", errorOf(unix.Pselect(closed+1, &sets[0], nil, nil, nil, nil)), unix.EBADF)
}

// reported lists the data of the events that an epoll has now.
func reported(ep, room int) (data string) {
	events := make([]unix.EpollEvent, room)
	for _, e := range events[:value(unix.EpollWait(ep, events, 0))] {
		data += string(rune(e.Pad))
	}
	return data
}

func epollModes(t *testing.T) {
	ep := closing(t, value(unix.EpollCreate1(0)))
	var fds []int
	control := func(op, i int) {
		modes := []uint32{0, unix.EPOLLET, unix.EPOLLONESHOT}
		succeed(unix.EpollCtl(ep, op, fds[i], &unix.EpollEvent{Events: unix.EPOLLIN | modes[i], Pad: rune("leo"[i])}))
	}
	for i := range 3 {
		fds = append(fds, value(unix.Eventfd(0, 0)))
		control(unix.EPOLL_CTL_ADD, i)
	}
	wantSame(t, "at first", reported(ep, 3)+polled(ep, 0), "")
	for _, fd := range fds {
		addEvents(fd, 1)
	}
	wantSame(t, "the epoll itself", polled(ep, 0), "in")
	wantSame(t, "one at a time", reported(ep, 1)+reported(ep, 1)+reported(ep, 1), "leo")
	wantSame(t, "again", reported(ep, 3), "l")
	control(unix.EPOLL_CTL_DEL, 0)
	addEvents(closing(t, fds[1]), 1)
	addEvents(closing(t, fds[2]), 1)
	wantSame(t, "after more events", reported(ep, 3), "e")
	control(unix.EPOLL_CTL_MOD, 2)
	wantSame(t, "armed again", reported(ep, 3), "o")
	control(unix.EPOLL_CTL_ADD, 0)
	succeed(unix.Close(fds[0]))
	wantSame(t, "closed", reported(ep, 3), "")

	written := make(chan bool)
	time.AfterFunc(time.Millisecond, func() { addEvents(fds[1], 1); close(written) })
	for reported(ep, 3) == "" { // a loop that never waits must let the timer fire
	}
	<-written
}

func epollErrors(t *testing.T) {
	ep, event, in := closing(t, value(unix.EpollCreate1(0))), closing(t, value(unix.Eventfd(0, 0))), &unix.EpollEvent{Events: unix.EPOLLIN}
	_, file := newFile(t, "f", "")
	wantErr(t, "a file", unix.EpollCtl(ep, unix.EPOLL_CTL_ADD, file, in), unix.EPERM)
	wantErr(t, "itself", unix.EpollCtl(ep, unix.EPOLL_CTL_ADD, ep, in), unix.EINVAL)
	wantErr(t, "no descriptor", unix.EpollCtl(ep, unix.EPOLL_CTL_ADD, 999, in), unix.EBADF)
	wantErr(t, "not added", unix.EpollCtl(ep, unix.EPOLL_CTL_MOD, event, in), unix.ENOENT)
	succeed(unix.EpollCtl(ep, unix.EPOLL_CTL_ADD, event, in))
	wantErr(t, "twice", unix.EpollCtl(ep, unix.EPOLL_CTL_ADD, event, in), unix.EEXIST)
	wantErr(t, "no epoll", errorOf(unix.EpollWait(event, make([]unix.EpollEvent, 1), 0)), unix.EINVAL)
}

func eventCounter(t *testing.T) {
	for flags, want := range map[int]uint64{0: 5, unix.EFD_SEMAPHORE: 1} {
		fd, b := closing(t, value(unix.Eventfd(2, flags|unix.EFD_NONBLOCK))), make([]byte, 8)
		addEvents(fd, 3)
		for range 5 / want {
			value(unix.Read(fd, b))
			wantSame(t, "a read", binary.NativeEndian.Uint64(b), want)
		}
		wantErr(t, "at zero", errorOf(unix.Read(fd, b)), unix.EAGAIN)
		wantErr(t, "a short write", errorOf(unix.Write(fd, b[:7])), unix.EINVAL)
	}
}

// Each wait ends at its timeout, and without one when another goroutine writes.
func waitsEnd(t *testing.T) {
	for name, wait := range map[string]func(fd int, timeout *unix.Timespec) (int, error){
		"ppoll": func(fd int, timeout *unix.Timespec) (int, error) {
			return unix.Ppoll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}, timeout, nil)
		},
		"pselect6": func(fd int, timeout *unix.Timespec) (int, error) {
			var set unix.FdSet
			set.Set(fd)
			return unix.Pselect(fd+1, &set, nil, nil, timeout, nil)
		},
		"epoll": func(fd int, timeout *unix.Timespec) (int, error) {
			ep, ms := closing(t, value(unix.EpollCreate1(0))), -1
			succeed(unix.EpollCtl(ep, unix.EPOLL_CTL_ADD, fd, &unix.EpollEvent{Events: unix.EPOLLIN}))
			if timeout != nil {
				ms = int(timeout.Nsec / 1e6)
			}
			return unix.EpollWait(ep, make([]unix.EpollEvent, 1), ms)
		},
	} {
		fd := closing(t, value(unix.Eventfd(0, 0)))
		for want, timeout := range []*unix.Timespec{{Nsec: 1e6}, nil} {
			if timeout == nil {
				time.AfterFunc(time.Millisecond, func() { addEvents(fd, 1) })
			}
			n := 0
			succeed(uninterrupted(func() (err error) { n, err = wait(fd, timeout); return err }))
			wantSame(t, name, n, want)
		}
	}
}

// A timer fires although a loop never waits.
func loopsEnd(t *testing.T) {
	r, w := rawPipe()
	closing(t, r)
	closing(t, w)
	for _, try := range []func(){
		func() { _, _ = unix.Pselect(w, nil, nil, nil, &unix.Timespec{}, nil) }, // the size is also a descriptor
		func() { _, _ = unix.Read(r, make([]byte, 1)) },
	} {
		var done atomic.Bool
		for time.AfterFunc(time.Millisecond, func() { done.Store(true) }); !done.Load(); {
			try()
		}
	}
}

// epoll(7) lets a program wait for the next edge once a read has returned less than it asked for.
func edgeAfterShortRead(t *testing.T) {
	l, client := blockingSocket(t, syscall.SOCK_STREAM), blockingSocket(t, syscall.SOCK_STREAM)
	address := rawAddress(t, bindAnyPort(t, l))
	succeed(syscall.Listen(l, 1))
	succeed(syscall.Connect(client, address))
	server, _, err := unix.Accept4(l, unix.SOCK_NONBLOCK)
	succeed(err)
	ep, b := closing(t, value(unix.EpollCreate1(0))), make([]byte, 100)
	succeed(unix.EpollCtl(ep, unix.EPOLL_CTL_ADD, closing(t, server), &unix.EpollEvent{Events: unix.EPOLLIN | unix.EPOLLET}))
	for range 100 {
		for left := value(unix.Write(client, b[:10])); left > 0; left -= value(unix.Read(server, b)) {
			n := 0
			succeed(uninterrupted(func() (err error) { n, err = unix.EpollWait(ep, make([]unix.EpollEvent, 1), 10_000); return err }))
			wantSame(t, "events", n, 1)
		}
	}
}

func socketProtocol(t *testing.T) {
	for kind, want := range map[int]int{unix.SOCK_STREAM: unix.IPPROTO_TCP, unix.SOCK_DGRAM: unix.IPPROTO_UDP} {
		wantSame(t, "SO_PROTOCOL", value(unix.GetsockoptInt(blockingSocket(t, kind), unix.SOL_SOCKET, unix.SO_PROTOCOL)), want)
	}
}

var refused = guest.Func(func() {
	for range 2 {
		_, _ = unix.FanotifyInit(0, 0)
	}
	for _, trap := range []uintptr{unix.SYS_MEMFD_CREATE, unix.SYS_IO_URING_SETUP, unix.SYS_CLONE3, 9999} {
		_, _ = raw(trap)
	}
})

func TestRefusedCallsAreNamed(t *testing.T) {
	var want []string
	for _, name := range []string{"the system call fanotify_init", "the system call memfd_create", "the system call io_uring_setup",
		"starting a process", "the unknown system call 9999 of linux/" + runtime.GOARCH} {
		want = append(want, "distsim: "+name+" (called by distsim/internal/guests/conformance) is not supported in a guest, and has failed")
	}
	wantSame(t, "output", newMachine(t, 1, refused).run(), strings.Join(want, "; "))
}
