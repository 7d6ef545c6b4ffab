// Package tracer runs the processes of a native node under ptrace and seccomp, one thread at a time. It takes the
// place that the patched runtime has in a Go guest: it chooses addresses, schedules threads and delivers signals,
// and passes the calls about files and sockets to the same system layer.
//
// A tracer is the simulator's own executable, started again with the variable [Env]. It serves one incarnation, and
// every process of the program is its direct child. It guards against accidents, and is no sandbox.
//
// docs/programs/guest-reference.md#native-programs says what a program observes.
//
// Programs see one fixed processor if /proc/cpuinfo lists cpuid_fault, xsavec, aes, pclmulqdq, rdtscp and the features of
// x86-64-v3. Even then xgetbv and approximations such as rsqrtps stay real. So does rdrand in generated code, and in a
// function that cannot be located or decoded.
//
// # The way of a call
//
// A program calls fsync. The seccomp filter of package tracee stops its thread, and thread.run returns. thread.serve in
// resume.go finds the call in the table of calls.go, and may first delay the thread or let another run. The table says
// layer("i"), so forward.go copies the arguments into the tracer, and passes the call to package linux, whose comment
// tells the rest. While the disk works, the thread's coroutine is parked in there, and scheduler.go runs other
// threads, or ends the step. Then forward.go copies the results out, and thread.resume delivers signals and continues
// the thread.
//
// A call such as futex or mmap has a handler of the tracer's own instead. A handler first names its arguments, mostly
// as the manual page does. It fails by returning a negative errno, or through require, which unwinds to thread.serve.
//
// # Files
//
// The table of calls, and the way through it:
//
//	calls.go     the table: one line for each call
//	table.go     its columns, and the levels of support
//	notes.go     what the manual says about calls that are not fully simulated
//	resume.go    runs a thread until its next call, and serves that
//	forward.go   copies arguments to the system layer, and results back
//	wrappers.go  the tracer's part of poll, select, fcntl, ioctl and O_DIRECT
//	vectors.go   readv, sendmsg and the like, as calls with one buffer
//	copy.go      reads and writes the program's memory; require
//
// Threads and processes:
//
//	main.go          the start of a tracer, its events, and trouble with the real machine
//	scheduler.go     picks the next thread, blocks threads, and charges for calls
//	process.go       clone, fork and exit
//	exec.go          execve, and the loader of ELF files
//	failed.go        the last failed call, for an exit without a message
//	wait.go          wait4, waitid and SIGCHLD
//	health.go        the health check of a container
//	credentials.go   users, groups and capabilities
//	attributes.go    process groups, priorities, prctl and resource limits
//	ids.go           answers gettid and getpid without a stop
//	signal.go        pending signals, and their delivery
//	signal_calls.go  the calls that send, block and await signals
//	futex.go         futexes, robust mutexes, and cycles of mutexes
//	computing.go     estimates what a program computes between its calls
//	meter.go         pauses after real computing, in reruns that ask for it
//
// Memory and time:
//
//	space.go      the regions of an address space
//	mmap.go       mmap, brk and their relatives
//	shared.go     the memory that processes share, and mapped files
//	sysv.go       System V shared memory
//	semaphore.go  System V semaphores
//	outlive.go    what a machine keeps of those when its program is killed
//	clock.go      clocks, CPU time and sleeps
//	timer.go      alarm, setitimer, POSIX timers and timerfd
//	vdso.go       reads the clocks without a system call
//
// The real machine:
//
//	config.go           what the simulator tells a tracer
//	real.go             reaches the real processes of package tracee, through the cache of package checkpoint
//	parting.go          where an incarnation parts from those of other runs
//	instructions.go     rdtsc, rdrand, rdseed and rdpid
//	cpuid.go            the processor that every machine shows
//	processor.go        describes the real one
//	processor_other.go  the same where there is no tracer
//	mounts.go           real files that a node can read
//	image.go            the files of a container image, and volumes
//	proc.go             the made-up /proc and /sys
//	stack.go            unwinds stacks for reports
//	snapshot.go         tells since when each thread waits, and for whose mutex
//	symbols.go          the symbols and frame tables of ELF files
//	sources.go          embeds these files, for the key of cached images
//
// # Design
//
// A native program runs under a tracer, on the same system layer. The tracer is the test's own executable, started again
// for each incarnation. Linux starts only a stub, whose seccomp filter stops nearly every call for ptrace. The tracer loads
// the ELF file itself and chooses every address, so it needs neither root nor personality(2), and static executables work.
// Shadow (https://shadow.github.io/docs/guide/limitations.html) preloads a library, which rules those out. Hermit
// (https://github.com/facebookexperimental/hermit) also uses ptrace, but leaves files and the network to Linux, and
// preempts threads by performance counters, which not every virtual machine has. Here a real timer only detects a spin
// loop, and the thread is parked at a fixed place in it, so the timer leaves no trace. A stop is costly, so clocks are read
// through a vDSO of the tracer's own, and a place that keeps calling `gettid` or `getpid` is patched to read the answer
// from memory. Within a step, the tracer and the running thread share one processor. A file of the disk is sent to the
// tracer when it is first used.
package tracer
