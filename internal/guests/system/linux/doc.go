// Package linux is the operating system as a guest sees it. It answers the program's system calls from
// its own state, and exchanges events and effects with the simulator. No call reaches the real system:
// one that is not simulated fails with ENOSYS, and is reported.
//
// In a Go guest it exports nothing, so that a change here does not rebuild the packages that depend on package time.
// A change of its imports does. The files whose names begin with "native" are not part of a Go guest: they are the
// interface for the tracer of native programs, and the calls that only those have.
//
// It has three jobs: Linux itself, the scheduling of a Go guest's goroutines, and that interface. They stay in one
// package, because separate ones would have to export to each other.
//
// # The way of a call
//
// A Go guest calls fsync. The patched package syscall calls system.syscall, which may first delay the goroutine. A
// native program's call comes from the tracer, through Kernel.Call. Both meet in system.dispatch, which finds the
// handler that initSyncs has put into system.calls. That adds a wire.Sync to the batch of effects in the mailbox, and
// parks the caller. When all goroutines or threads wait, the step ends, and package host applies the batch. In a later
// step, system.receive gets the event wire.Synced, and wakes the caller.
//
// A call that the simulator need not know of, such as a read from the page cache or a write to a pipe, stays in here.
// Every call with a handler also has a line in the tracer's calls.go, from which the manual's list is generated.
//
// # Linux itself
//
// The core:
//
//	system.go               boot, the loop of steps, and the dispatch of events and calls
//	mailbox.go              the exchange of batches with the simulator
//	call.go                 the arguments of a call
//	refusal.go              reports what is not simulated
//	confine.go              a seccomp filter against calls in assembly code
//	numbers_linux_amd64.go  the numbers and names of calls
//	numbers_linux_arm64.go  the same for arm64
//	legacy_linux_amd64.go   old calls such as open, in terms of the modern ones
//	legacy_linux_arm64.go   arm64 has none
//	process.go              ids, clocks, and facts about the machine
//	signal.go               the signals of a Go guest
//	limits.go               resource limits
//
// Descriptors, and waiting for them:
//
//	descriptor.go   the table of descriptors; read, write, dup and fcntl
//	device.go       /dev, and standard output and error
//	stdin.go        standard input
//	pipe.go         pipes
//	eventfd.go      eventfd
//	poller.go       how a call blocks, and the poller of Go's runtime
//	poll.go         poll and select
//	poll_events.go  what each kind of descriptor is ready for
//	epoll.go        epoll
//
// Files:
//
//	disk.go              the page cache, and its messages to and from the disk
//	disk_inode.go        inodes and directory entries
//	disk_pages.go        the pages of a sparse file
//	disk_path.go         resolves paths
//	disk_open.go         open
//	disk_file.go         reads, writes, lseek, truncate and fallocate
//	disk_sync.go         fsync and its relatives
//	disk_bypass.go       O_DIRECT and fadvise, after a failed sync
//	disk_names.go        mkdir, link, unlink and rename
//	disk_directory.go    getdents, and the working directory
//	disk_attributes.go   stat, access, chmod, chown and times
//	disk_permissions.go  reports the accesses that owners and modes forbid
//	disk_locks.go        flock, and the locks of fcntl
//	disk_mmap.go         mmap and its relatives in a Go guest
//	disk_mapping.go      finds the stores to a mapped file
//	disk_resident.go     skips the pages of a mapping that were never touched
//	disk_modules.go      copies the files of a test's modules when it uses them
//	disk_overlay.go      a lower layer below the disk: copies and whiteouts
//	disk_shared.go       tells what programs look for in a volume that services share
//	inotify.go           inotify
//	disk_linux_amd64.go  numbers of calls that package syscall lacks
//	disk_linux_arm64.go  the same for arm64
//
// Sockets:
//
//	network.go   ports, routes, and the events of the network
//	socket.go    the calls on sockets
//	sockaddr.go  encodes addresses
//	ipv6.go      IPv6 on loopback, and dual-stack sockets
//	sockopt.go   socket options
//	control.go   control messages
//	mmsg.go      sendmmsg and recvmmsg in a Go guest
//	stream.go    TCP and Unix stream connections
//	stream_linger.go  a close that waits under SO_LINGER
//	listener.go  listen and accept
//	timewait.go  TIME-WAIT
//	udp.go       UDP
//	unix.go      the names of Unix sockets, and socketpair
//	netlink.go   the lists of interfaces, addresses and routes
//
// # The scheduling of goroutines
//
//	schedule.go  lets time pass in loops that never wait
//	stall.go     delays goroutines, and a tracer's threads, at selected lines
//	points.go    atomic operations and go statements as scheduling points
//	source.go    finds the program's line for a return address
//	locks.go     who holds and who awaits each mutex
//	deadlock.go  reports cycles of locks, and a guest that is blocked for good
//	waits.go     tells which goroutine or thread waits for which socket or mutex
//	race.go      the output of the race detector
//	alone.go     a guest that is the only node, such as a test binary
//	prints.go    its prints, which take no part in the schedule
//	stall_text.go  its stalls, at lines that are named by their text
//	observe.go   what it reports without a mark in the trace
//	outside.go   the servers of such a guest, and the places that it tries to reach in vain
//	meter.go     reruns of it that measure real CPU time
//	linger.go    the goroutines that such a guest leaves at its exit
//
// # The tracer's interface
//
//	native.go              Kernel: boot, calls, steps and stalls
//	native_descriptors.go  the descriptors of each process; FD_CLOEXEC, ioctl and sendfile
//	native_files.go        mounts, executables, mapped files, memfd_create and /dev/fd
//	native_fifo.go         named pipes
//	native_sockets.go      SCM_RIGHTS, SO_PEERCRED, and the ioctls of interfaces
//	native_datagram.go     Unix datagram sockets
//	native_tcptable.go     /proc/net/tcp
//	native_shared.go       saves and restores /dev/shm
//
// # Design
//
// The files of a service lie below its disk. As on overlayfs, a file is copied up when it first changes, and a removed name
// leaves a whiteout. So a boot pays only for the files that it uses, and changes have the crash model of the disk. The
// overlay takes any source of files as its lower layer.
package linux
