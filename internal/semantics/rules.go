package semantics

// This file is the table of all rules. The value of a rule is the first version that has it. Its comment says what it
// is about, and how that behaves before and since that version.

// The runner, since version 2.
const (
	// LateEffects: the audit
	//  - before: ends with its first success
	//  - since: waits for late effects
	LateEffects Rule = 2

	// NativeAuditPauses: the pauses between the attempts of a native audit
	//  - before: are those of any other audit
	//  - since: are longer, and grow faster
	NativeAuditPauses Rule = 2

	// CrashLoops: a server that keeps exiting under a supervisor
	//  - before: is not checked
	//  - since: violates `starts`
	CrashLoops Rule = 2

	// AwaitPorts: the clients of guests, in the run of a seed
	//  - before: start at once
	//  - since: wait for the servers' ports
	AwaitPorts Rule = 2

	// BootBudget: expensive boots
	//  - before: have no budget, and servers are not aged
	//  - since: have a budget, which also slows a crash loop; some seeds age their servers
	BootBudget Rule = 2
)

// All guests, since version 2.
const (
	// Uptime: a guest's monotonic clock
	//  - before: reads 1 s when the run begins
	//  - since: counts from its machine's boot
	Uptime Rule = 2

	// EscapedPlaceholders: `\{n}`, `\{node}` and `\{ip}` in a guest's arguments
	//  - before: are expanded, and keep the backslash
	//  - since: stand for the text without the backslash
	EscapedPlaceholders Rule = 2

	// TimeWait: the port of a connection in TIME-WAIT
	//  - before: is free
	//  - since: is in use, as on Linux
	TimeWait Rule = 2

	// ResourceLimits: resource limits that a program sets
	//  - before: are not enforced
	//  - since: are enforced
	ResourceLimits Rule = 2

	// SmallBuffers: a small `SO_SNDBUF` or `SO_RCVBUF`
	//  - before: is ignored
	//  - since: limits the buffer
	SmallBuffers Rule = 2

	// DirectAlignment: a misaligned transfer with `O_DIRECT`
	//  - before: succeeds
	//  - since: gives `EINVAL`
	DirectAlignment Rule = 2

	// QuietTmpfile: `open` with `O_TMPFILE`
	//  - before: fails, and is reported as unsupported
	//  - since: fails without a report
	QuietTmpfile Rule = 2

	// TCPStates: `TCP_INFO` after a FIN
	//  - before: says established
	//  - since: has the state that Linux has
	TCPStates Rule = 2

	// OtherProcesses: `getpgid` and the like for a missing process
	//  - before: succeed
	//  - since: give `ESRCH`
	OtherProcesses Rule = 2

	// IPv6: IPv6
	//  - before: is missing
	//  - since: works
	IPv6 Rule = 2

	// SocketOptions: the options and control messages of datagrams, and `SO_RCVBUFFORCE`
	//  - before: are missing
	//  - since: work
	SocketOptions Rule = 2
)

// Go guests, since version 2.
const (
	// RetryLoops: a Go guest's busy loop while connections keep being refused
	//  - before: pauses after 1 s, like any other
	//  - since: pauses after 100 ms
	RetryLoops Rule = 2

	// MadviseRemove: `MADV_REMOVE` in a Go guest
	//  - before: does nothing
	//  - since: is reported as unsupported
	MadviseRemove Rule = 2

	// BatchedMessages: `recvmmsg` and `sendmmsg` in a Go guest
	//  - before: are missing
	//  - since: work
	BatchedMessages Rule = 2
)

// Native programs, since version 2.
const (
	// SharedMemory: shared memory and semaphores after a kill
	//  - before: are gone
	//  - since: stay
	SharedMemory Rule = 2

	// FixedCPUID: `cpuid` in a native program
	//  - before: is the real processor's
	//  - since: is fixed, where the processor allows it
	FixedCPUID Rule = 2

	// NativeClocks: a native program's clocks
	//  - before: count a sleep as CPU time, and no two readings share a microsecond
	//  - since: are as on Linux
	NativeClocks Rule = 2

	// CheapIDCalls: many calls of `gettid` or `getpid` in a row
	//  - before: may each let another thread run
	//  - since: mostly do not
	CheapIDCalls Rule = 2

	// OutputCost: a native program's write of many lines
	//  - before: takes the time of one call
	//  - since: takes the time of a call for each line
	OutputCost Rule = 2

	// ClassArchiveCost: a class archive that a JVM maps
	//  - before: adds nothing to the estimated CPU cost
	//  - since: adds to it
	ClassArchiveCost Rule = 2

	// VirtualEnvironments: the interpreter of a mounted virtual environment
	//  - before: needs a mount of its own, at its real path
	//  - since: is found
	VirtualEnvironments Rule = 2

	// NativeAssertions: Antithesis assertions of native programs
	//  - before: are off, unless the test sets their variable
	//  - since: count
	NativeAssertions Rule = 2

	// HistoryFile: `$SIM_HISTORY` and `$SIM_NODE` of a native program
	//  - before: are not set
	//  - since: name the file that records operations, and the incarnation
	HistoryFile Rule = 2
)

// The runner, since version 3.
const (
	// AuditGoesOn: the audit after a violation
	//  - before: ends
	//  - since: goes on
	AuditGoesOn Rule = 3

	// RecordedFile: `$SIM_RECORDED` of the audit
	//  - before: is not set
	//  - since: names a file with the clients' operations
	RecordedFile Rule = 3

	// AuditWork: work that the audit submits
	//  - before: is never missing
	//  - since: counts
	AuditWork Rule = 3

	// ListensAgain: a server that never listens again after a fault
	//  - before: passes
	//  - since: violates `starts`
	ListensAgain Rule = 3

	// CleanExitLoops: a server that has listened or is awaited as healthy, and keeps exiting with status 0
	//  - before: passes
	//  - since: violates `starts`
	CleanExitLoops Rule = 3

	// LateExits: a restarted server that keeps exiting after long lives
	//  - before: passes
	//  - since: violates `starts`
	LateExits Rule = 3

	// CoprimePeriods: seeds that wait although idle time is expensive, and seeds with faults at the first boot
	//  - before: are one in eight each
	//  - since: are chosen independently of each other
	CoprimePeriods Rule = 3

	// FileSystems: the file system of a standard test
	//  - before: has no name, and its rules are a mixture
	//  - since: is ext4 and xfs in turn
	FileSystems Rule = 3
)

// Seeds of a standard test with guests, since version 3.
const (
	// FaultsAfterClients: the fault phase
	//  - before: covers the clients
	//  - since: also covers the servers' later work
	FaultsAfterClients Rule = 3

	// SpareFirstOperation: the first of only a few operations
	//  - before: gets faults like the others
	//  - since: is spared by scenes and patterns in most seeds
	SpareFirstOperation Rule = 3

	// SharedBoots: expensive boots of different seeds
	//  - before: are independent
	//  - since: can be shared
	SharedBoots Rule = 3

	// RecoveryChecks: the checks of recovery
	//  - before: do not run
	//  - since: run in some seeds
	RecoveryChecks Rule = 3
)

// All guests, since version 3.
const (
	// UserTimeout: `TCP_USER_TIMEOUT`
	//  - before: counts from the write, so a delayed acknowledgement can exceed it
	//  - since: counts from the first retransmission
	UserTimeout Rule = 3

	// OrphanTimeout: a closed socket with data left
	//  - before: gives up after 60 s
	//  - since: gives up after 108 s or 340 s, or its user timeout
	OrphanTimeout Rule = 3

	// Linger: `close` with a positive `SO_LINGER`
	//  - before: returns at once
	//  - since: waits
	Linger Rule = 3

	// PendingErrors: a reset or timeout that cuts a transfer short
	//  - before: is lost
	//  - since: is the error of the next call
	PendingErrors Rule = 3

	// UncachedReads: a read with `O_DIRECT` or after `POSIX_FADV_DONTNEED`, after a failed sync
	//  - before: may return the lost data
	//  - since: returns what the disk has
	UncachedReads Rule = 3

	// FreshPIDs: process ids after an exit or a kill
	//  - before: begin at 100 again
	//  - since: go on, except in a Compose project
	FreshPIDs Rule = 3

	// TouchDevices: `futimens` on a device, a pipe or a socket
	//  - before: gives `EINVAL`
	//  - since: succeeds
	TouchDevices Rule = 3

	// Inotify: inotify, outside a container image
	//  - before: is reported as unsupported
	//  - since: works
	Inotify Rule = 3
)

// Go guests, since version 3.
const (
	// InfallibleCalls: `unix.Getpid`, `unix.Umask` and the like in a Go guest
	//  - before: return 0
	//  - since: work
	InfallibleCalls Rule = 3
)

// Native programs, since version 3.
const (
	// RegularRecordFiles: `sdk.jsonl`, `/dev/antithesis` and `$SIM_HISTORY` of a native program
	//  - before: are devices
	//  - since: are regular files that stay empty
	RegularRecordFiles Rule = 3
)

// Compose projects, since version 3.
const (
	// CommandsAwaitPorts: the commands of a test template, in a plan with faults or `start`
	//  - before: do not wait for the servers' ports
	//  - since: wait as in the run of a seed
	CommandsAwaitPorts Rule = 3

	// SuspendFaults: `$ANTITHESIS_STOP_FAULTS`
	//  - before: ends the faults
	//  - since: suspends them
	SuspendFaults Rule = 3

	// RestartPolicies: `restart` of a Compose service
	//  - before: treats `on-failure` as `always`, without a limit; PostgreSQL and Redis ignore it
	//  - since: is as in Docker
	RestartPolicies Rule = 3

	// StopSignals: `terminate` of a service
	//  - before: sends SIGTERM, and kills after 30 s or when it heals
	//  - since: sends its `stop_signal`, and kills after its `stop_grace_period`
	StopSignals Rule = 3

	// HealthTimes: a health check
	//  - before: has two minutes, and 30 s for each try
	//  - since: has the times of its keys
	HealthTimes Rule = 3

	// InstalledHealthChecks: the health check of an installed PostgreSQL or Redis
	//  - before: does not run
	//  - since: runs
	InstalledHealthChecks Rule = 3

	// PostgresSocket: PostgreSQL with a health check or a `config_file`
	//  - before: has no Unix socket
	//  - since: has one
	PostgresSocket Rule = 3

	// ContainerAddresses: `ipv4_address`, and names of containers such as `shop-web-1`
	//  - before: are unknown to the network
	//  - since: work
	ContainerAddresses Rule = 3

	// ContainerIPv6: IPv6 in a Compose service
	//  - before: needs `enable_ipv6`
	//  - since: is always there
	ContainerIPv6 Rule = 3

	// WritableMounts: the project's folder, and bind mounts without `:ro`
	//  - before: are read-only
	//  - since: are writable in the node, and `PYTHONDONTWRITEBYTECODE` is set
	WritableMounts Rule = 3

	// JVMOptions: a service whose command is `java`
	//  - before: has only its own options
	//  - since: also has options that make it cheaper to simulate
	JVMOptions Rule = 3

	// FullProjectDigest: the digest of a Compose project in `expect.files`
	//  - before: leaves out the keys that only semantics 3 honours
	//  - since: covers them
	FullProjectDigest Rule = 3
)

// The runner, since version 4.
const (
	// BaselineComparison: the checks of recovery
	//  - before: ask for one pass of the probe, and for one request of each kind that has a period of up to a minute
	//  - since: compare passes in a row, health checks and successful requests with the baseline; so a health check that nobody awaits has its programs too
	BaselineComparison Rule = 4

	// AuditAfterRecovery: a failed check of recovery
	//  - before: ends the run
	//  - since: is followed by the audit
	AuditAfterRecovery Rule = 4

	// AlwaysSettle: the wait of guests for late effects, if idle time is expensive
	//  - before: is left out in most seeds
	//  - since: is shortened if need be
	AlwaysSettle Rule = 4

	// StandbyListens: a standby that takes the place of a server which never listens again
	//  - before: may have closed its own port
	//  - since: must have one open
	StandbyListens Rule = 4
)

// All guests, since version 4.
const (
	// Writeback: data that a program has written and not synced
	//  - before: can be lost in a power loss at any later time
	//  - since: is written back with time, as on Linux
	Writeback Rule = 4

	// ReceiveErrors: `IP_RECVERR` and `IPV6_RECVERR`, which the resolver of glibc sets
	//  - before: fail, and are reported as unsupported
	//  - since: are accepted, and have no effect
	ReceiveErrors Rule = 4
)

// Native programs, since version 4.
const (
	// IndependentRestarts: the random bytes and the schedule at a restart, in a plan with `boot_seed`
	//  - before: at first follow the boot seed
	//  - since: follow the plan's seed
	IndependentRestarts Rule = 4

	// SignalLoops: a server with `RestartOnPanic` that keeps crashing with a signal such as SIGSEGV
	//  - before: is not checked
	//  - since: violates `starts`
	SignalLoops Rule = 4

	// SocketTables: `/proc/net/tcp` and `/proc/net/tcp6`
	//  - before: are missing
	//  - since: list the sockets
	SocketTables Rule = 4

	// DockerFiles: `/.dockerenv` and `/etc/mtab` in a node with an image
	//  - before: are missing
	//  - since: exist
	DockerFiles Rule = 4

	// PermissionCaveats: an access that owners and modes forbid, in a node with an image
	//  - before: succeeds
	//  - since: succeeds, and the verdict has a caveat
	PermissionCaveats Rule = 4
)

// Compose projects, since version 4.
const (
	// NameServer: the names of services
	//  - before: are in `/etc/hosts`
	//  - since: come from a name server, which does not know stopped containers
	NameServer Rule = 4

	// NewAddresses: the new container after `recreate`
	//  - before: has the address of the old one
	//  - since: has another, unless it has an `ipv4_address`
	NewAddresses Rule = 4

	// PublishedPorts: `ports`
	//  - before: is ignored
	//  - since: lets a probe or a client without an image reach the service on localhost
	PublishedPorts Rule = 4

	// TrustStore: `/etc/ssl/certs/ca-certificates.crt` for a probe or a client without an image
	//  - before: is missing
	//  - since: has one root certificate, which has signed nothing
	TrustStore Rule = 4

	// ReadOnlyVolumes: a volume with `:ro`
	//  - before: is writable
	//  - since: gives `EROFS`
	ReadOnlyVolumes Rule = 4
)

// Handlers, since version 5.
const (
	// HandlerFileSystems: the files of a handler, in a test with `Config.FileSystem`
	//  - before: ignore it
	//  - since: follow its rules
	HandlerFileSystems Rule = 5

	// RandomSchedules: the run of a seed of handlers
	//  - before: has the ordinary scheduler
	//  - since: first tries random schedules in some seeds, and takes one that fails
	RandomSchedules Rule = 5
)

// The fault matrix, since version 5.
const (
	// BlockingRequests: a fault that waits for the reply to a blocking request, such as `BLMOVE`
	//  - before: ends after the run of the probe that causes the request
	//  - since: also gets the runs that cause the reply
	BlockingRequests Rule = 5
)

// Replicas, since version 5.
const (
	// UnservedClients: clients that all end with a failed operation, in a run without a probe, an audit or episodes
	//  - before: pass
	//  - since: run again, and one must succeed
	UnservedClients Rule = 5

	// LivenessWithinModel: a server that `Config.Live` stops, in a test whose faults exclude a power loss
	//  - before: may lose power, and restarts afterwards
	//  - since: is isolated instead
	LivenessWithinModel Rule = 5
)

// Package protocoltest, since version 5.
const (
	// GrowingStore: the clients of a Raft in `protocoltest`
	//  - before: use two keys
	//  - since: add more keys in some seeds
	GrowingStore Rule = 5

	// KeepsServing: a lock or a two-phase commit in `protocoltest` that serves none of its living clients
	//  - before: passes if it serves the audit
	//  - since: violates `serves-clients`, since the clients keep asking
	KeepsServing Rule = 5
)

// Compose services, since version 5.
const (
	// MovesWithoutImages: `recreate` of a service without an image
	//  - before: is skipped
	//  - since: restarts it with its files, at a new address
	MovesWithoutImages Rule = 5
)

// The fault model, since version 6.
const (
	// OrderedRelease: the messages that a `hold` or a `clog` releases on a FIFO link
	//  - before: may arrive after later ones
	//  - since: keep their order
	OrderedRelease Rule = 6

	// WholeDowntime: a server that has been down for less than `MinDowntime` when the fault phase ends
	//  - before: restarts at once
	//  - since: stays down for that time, and the fault phase goes on until then
	WholeDowntime Rule = 6

	// PlausibleSchedules: the draws of a random schedule
	//  - before: are uniform between their bounds
	//  - since: follow their distributions, and the schedule adds no luck
	PlausibleSchedules Rule = 6
)

// Time and normal service, since version 7.
const (
	// AgedHandlers: the servers of a seed of `Standard`, if they are handlers
	//  - before: start together with the clients and the faults
	//  - since: first run alone for minutes, in some seeds
	AgedHandlers Rule = 7

	// InsistentTellers: the clients of a two-phase commit in `protocoltest`
	//  - before: only make transfers
	//  - since: in some seeds, also insist on a decision, or empty an account
	InsistentTellers Rule = 7

	// ReturningLeaders: a seed whose random schedules have changing leaders
	//  - before: tries only those
	//  - since: also tries one in which a leader returns and gets replies from its earlier term
	ReturningLeaders Rule = 7

	// LingeringClients: the process of a guest client in `protocoltest`, after its last operation
	//  - before: exits
	//  - since: stays alive, so that its library can finish work in the background
	LingeringClients Rule = 7

	// ProbedElections: guests that show a `role` and a `term`, in a test with only a probe
	//  - before: get the recipes of any such test
	//  - since: first get those for an elected leader
	ProbedElections Rule = 7
)

// The work of the clients, since version 8.
const (
	// LongWorkloads: a long workload under `Standard`
	//  - before: has faults only at its start, and no more time than a short one
	//  - since: has faults at a point that the seed chooses, and time to end
	LongWorkloads Rule = 8

	// ClientsGoOn: clients that are still being served at the end of the recovery phase, in a test without an audit
	//  - before: are cut off
	//  - since: go on, unless there is a deadline
	ClientsGoOn Rule = 8

	// StallsAreOutages: the time in which a clock drifts or a disk has a long queue, for `MaxStall` in `protocoltest`
	//  - before: does not count
	//  - since: counts, as for any outage
	StallsAreOutages Rule = 8
)

// The faults of guests, since version 8.
const (
	// SomeSyncsFail: the second `sync_fail` that a seed adds to its recipe
	//  - before: fails every sync
	//  - since: fails half of them, so that a program can ignore one error and go on
	SomeSyncsFail Rule = 8
)

// The work of the clients, since version 9.
const (
	// ClientsAwaitTimers: clients without a success in the recovery phase, if a long timer is set or the test measures outages
	//  - before: are cut off
	//  - since: go on, unless there is a deadline
	ClientsAwaitTimers Rule = 9
)
