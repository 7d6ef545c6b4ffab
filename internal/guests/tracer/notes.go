//go:build linux && amd64 && !distsim_guest

package tracer

// The notes of calls.go about descriptors and files. They go into the manual, so they are in Markdown.
const (
	noFlags       = "any flag gives EOPNOTSUPP"
	noPackets     = "no packet mode"
	noUnshare     = "`CLOSE_RANGE_UNSHARE` is ignored"
	fcntlCommands = "duplicates, flags and record locks; `F_SETLKW` never gives EDEADLK; `F_SETOWN` and " +
		"`F_SETPIPE_SZ` have no effect"
	goFcntlCommands = "duplicates, flags and record locks; `F_SETLKW` never gives EDEADLK; `FD_CLOEXEC` is always " +
		"set"
	ioctlRequests = "`FIONBIO`, `FIONREAD`, `FIOCLEX`, `FIONCLEX` and queries of network interfaces; `FIOASYNC` " +
		"has no effect; on a socket, any other request from 0x8900 to 0x89ff, such as `SIOCATMARK`, is taken for such " +
		"a query, and gives ENODEV, EFAULT or a reported EOPNOTSUPP; the rest gives ENOTTY"
	openFlags = "`O_TMPFILE` gives EOPNOTSUPP; `O_DIRECT` writes through the page cache, and checks the " +
		"alignment of offsets, lengths and, except in vectored calls, addresses"
	goOpenFlags      = "the same, but `O_DIRECT` checks no addresses"
	noSeals          = "no seals"
	fallocateModes   = "it cannot collapse, insert or unshare a range"
	notDurable       = "it makes nothing durable, and reports no disk error"
	onlyDontNeed     = "only `POSIX_FADV_DONTNEED` has an effect, and none on a file that is mapped"
	allCached        = "all files are in memory"
	fixedCapacity    = "1 TiB that is half full, or full during a `disk_full` fault"
	noPermissions    = "modes are kept, but permissions are not enforced"
	ownerIsLost      = "any owner is allowed; without a container image, it is forgotten when the node restarts"
	accessTimeIsLost = "the access time is forgotten when the node restarts"
	renameFlags      = "no flag but `RENAME_NOREPLACE`"
	onlyFIFOs        = "only named pipes"
	ownChanges       = "only the node's own changes; a file with several names is reported under its latest"
)

// The notes of calls.go about sockets and polling.
const (
	socketKinds   = "TCP and UDP over IPv4 and [IPv6](#ipv6), Unix streams and datagrams, and the lists of `NETLINK_ROUTE`"
	goSocketKinds = "the same, but a Unix datagram socket cannot be bound to a name, send or receive"
	onlyStreams   = "only `SOCK_STREAM`"
	noAutobind    = "a Unix socket gets no automatic name: an empty address gives a reported EINVAL for a stream, and " +
		"has no effect for datagrams"
	noDisconnect  = "no multicast or broadcast; `AF_UNSPEC` does not disconnect, but gives EAFNOSUPPORT"
	socketOptions = "address and port reuse, buffer sizes, timeouts, keep-alive, `SO_LINGER`, `IPV6_V6ONLY` and " +
		"the [options of datagrams](#network) take effect; `SO_RCVBUFFORCE` and `SO_SNDBUFFORCE` need root, which only Go guests are; " +
		"`TCP_NODELAY`, `TCP_CORK`, `IP_MTU_DISCOVER`, `UDP_GRO` and a few others are only stored; `TCP_INFO` has only the state, in which " +
		"a FIN counts as acknowledged at once; `SO_ERROR`, `SO_TYPE` and the like can be read; other options give a " +
		"reported ENOPROTOOPT"
	messageFlags    = "no `MSG_OOB`, `MSG_ERRQUEUE` or `MSG_FASTOPEN`; `MSG_MORE` is ignored"
	controlMessages = "flags as for `sendto`; no control messages but `SCM_RIGHTS` and [those of datagrams](#network)"
	noRights        = "the same, without `SCM_RIGHTS`"
	batches         = "as `sendmsg` and `recvmsg`; the timeout is not updated"
	noSignals       = "no signal interrupts it"
)

// The notes of calls.go about memory.
const (
	mmapLimits = "no `MAP_HUGETLB` or `MAP_SYNC`; no SIGBUS beyond the end of a file, unless it is one of " +
		"the real machine"
	goMmapLimits = "no `MAP_SYNC`; `MAP_FIXED` only within the program's own mappings; no SIGBUS"
	mremapLimits = "no `MREMAP_DONTUNMAP`; anonymous and System V shared memory cannot outgrow its first " +
		"size; a mapping of a file can grow by 16 GiB"
	goMremapLimits = "no flag but `MREMAP_MAYMOVE`, which it needs to grow a mapping"
	onlyAnonymous  = "a mapped file stays readable and writable"
	advice         = "`MADV_DONTNEED`, `MADV_WIPEONFORK` and `MADV_KEEPONFORK` work; `MADV_FREE` and `MADV_REMOVE` " +
		"fail; advice above 23, such as `MADV_COLLAPSE`, gives EINVAL; the rest has no effect"
	goAdvice        = "`MADV_DONTNEED` works; `MADV_REMOVE` gives a reported EOPNOTSUPP; the rest has no effect"
	syncsMore       = "`MS_SYNC` may save more of the file than its range"
	allResident     = "every page is resident"
	noSwap          = "a node never swaps"
	oneThread       = "only one thread runs at a time; its query lists no command"
	futexOperations = "no `FUTEX_LOCK_PI2`, and no requeuing to a PI futex"
	shmatFlags      = "no `SHM_REMAP` or `SHM_EXEC`"
	ipcCommands     = "`IPC_SET` has no effect; no `IPC_INFO` or other commands that only Linux has"
)

// The notes of calls.go about processes and signals.
const (
	cloneFlags   = "threads, `fork` and `vfork`; no namespaces; at most 2,048 threads"
	executables  = "amd64 executables and `#!` scripts; a file of the disk needs no x bit"
	noUsage      = "the resource usage is all zeros"
	prctlOptions = "a thread's name and `PR_SET_PDEATHSIG` work, and with a container image subreapers and capabilities; a few other common options have fixed answers"
	someLimits   = "only `RLIMIT_NOFILE`, `RLIMIT_FSIZE`, `RLIMIT_AS` and `RLIMIT_NPROC` are enforced; " +
		"`RLIMIT_STACK` can only enlarge the first thread's stack, from 8 MiB to at most 1 GiB"
	goLimits         = "only `RLIMIT_NOFILE` and `RLIMIT_FSIZE`"
	effectiveOwns    = "new files belong to the effective ids"
	onlyInImages     = "only with a container image, and only for the right to change ids"
	oneThreadID      = "always the process id"
	fixedMemory      = "8 GiB, of which half is free"
	useGosched       = "use `runtime.Gosched`"
	seedSchedules    = "the seed picks the next thread, so neither pinning nor a priority keeps another from running"
	allProcessors    = "always all 4 processors"
	firstProcessor   = "always processor 0"
	priorityZero     = "always the default policy and priority 0, even for a process that does not exist"
	useSignalPackage = "use package `os/signal`"
	onlyItself       = "only to the process itself; without a handler, all but HUP, INT, QUIT, ABRT, KILL and TERM " +
		"are ignored"
)

// The notes of calls.go about time.
const (
	cpuClocks     = "CPU time counts only readings of clocks, and loops that poll or spin"
	goClocks      = "only the wall and monotonic clocks; others give a reported EINVAL"
	oneNanosecond = "always 1 ns"
	sleepClocks   = "a clock of CPU time is taken for the monotonic one; a step of the wall clock does not move the " +
		"deadline"
	noCPUTimers   = "timers of CPU time send no signal"
	fixedDeadline = "a step of the wall clock neither moves nor cancels a timer that is set"
)
