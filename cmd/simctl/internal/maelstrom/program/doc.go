// Package program turns what a user names with --bin into nodes of the simulator. Go programs run as guests.
// Others run as ordinary processes, behind a preamble that makes them take turns with the simulator, or under
// the tracer of native programs.
//
// Contents: spec.go what selects a program · wrapper.go shell scripts that start one · program.go which kind a file is ·
// golang.go and settings.go Go · script.go Python and JavaScript · native.go programs
// that use the C library · lockstep.go the simulator's side of the turns · traced.go all other programs ·
// trouble.go what the real machine does to a process · preamble/ the programs' side.
//
// docs/programs/maelstrom.md#the-lockstep-protocol defines the turns. The sections below say what each preamble replaces.
//
// # Go
//
// An executable is traced if it was built with another GOEXPERIMENT than the shell's, or if -trimpath and -s hide its
// settings.
//
// # Python
//
// The script's first line picks the interpreter and its options, or else python3 from PATH does; installed packages and
// virtual environments work. The preamble replaces time, datetime, random, os.urandom (so uuid and secrets), os.getpid,
// os.cpu_count, the hashes of strings, the locks and threads under threading, queue and concurrent.futures, select and poll
// (so selectors and asyncio), and reads of standard input. Output keeps Python's buffering.
//
//   - No wait is shorter than 1 ms. A thread that polls a clock, a lock or its input is parked for 1 to 10 ms, or until
//     there is input. With eight or more such threads, each is parked for up to 1 ms times their number. A loop that sleeps
//     1 ms at a time works, but costs a thousand turns a second; a blocking read is much faster.
//   - Child processes, sockets, signal.alarm, uvloop and gevent are refused with a line in the log. select.epoll and
//     select.kqueue are missing.
//   - id() is not replaced, nor is the order of a set of objects whose class has no __hash__, except for threads, futures
//     and tasks. A run that depends on them, or on the clocks or threads of a C extension, may not repeat.
//
// # JavaScript
//
// The preamble replaces:
//
//   - Time: timers (global, node:timers, node:timers/promises), AbortSignal.timeout, Atomics.wait, Date, performance.now,
//     process.hrtime and process.uptime. Reading a clock takes 1 µs. After 100 iterations of setImmediate without input,
//     each iteration takes 1 ms.
//   - Randomness: Math.random, process.pid, and randomUUID, randomBytes, randomInt, randomFill and getRandomValues of
//     crypto.
//   - Input: process.stdin, and fs.read and fs.readSync on it. Messages that arrive at different times come in separate
//     chunks, so a program that parses each chunk as one message can pass here and fail under Maelstrom. Asynchronous file
//     operations take no virtual time.
//
// A child process, worker thread or socket ends the program with a message (on Node.js 18 a worker goes unnoticed, and
// before 20.16 a listening TCP socket does). Neither controlled nor detected are asynchronous zlib, generated keys, the
// time that Intl and console.time read, and memory and CPU statistics.
//
// # Rust and C
//
// The user's cc (or CC) compiles the preloaded library once.
//
//   - Replaced: clocks and sleep; getrandom, /dev/urandom and std::random_device; process and thread ids; the number of
//     processors, which is 2; threads, futexes, and glibc's mutexes, read-write locks, condition variables and semaphores;
//     read, poll, select and epoll_wait; stdin and std::cin. That covers Rust's std, tokio's two runtimes, parking_lot,
//     crossbeam, rand, uuid and ulid. Tested on amd64 with Rust 1.95, tokio 1.55, GCC 12 and glibc 2.36; not tested on
//     arm64.
//   - Threads also switch when one starts another, wakes another through a futex, writes to standard output, or takes a
//     lock of glibc. An uncontended Rust Mutex is no such point.
//   - A busy loop is parked if it yields, reads the clock or takes a lock of glibc. One that only calls try_recv or reads
//     an atomic is reported as a hang.
//   - Refused, with a line in the log: child processes, sockets, the kernel's timers, C11 threads, and pthread barriers,
//     spin locks and cancellation.
//   - Not seen: system calls that bypass glibc, and fdopen(0). A node that waits there fails after a minute of real time.
//   - Addresses repeat unless a container forbids personality(2). Then a program that orders or hashes by address may not
//     repeat.
package program
