// Package program turns what a user names with --bin into nodes of the simulator. Go programs run as guests.
// Others run as ordinary processes, behind a preamble that makes them take turns with the simulator, or under
// the tracer of native programs.
//
// Contents: spec.go what selects a program · wrapper.go shell scripts that start one · program.go which kind a file is ·
// golang.go and settings.go Go · script.go Python and JavaScript · native.go programs
// that use the C library · lockstep.go the simulator's side of the turns · traced.go all other programs ·
// trouble.go what the real machine does to a process · preamble/ the programs' side.
//
// # Python
//
// CPython 3.9 to 3.14 are tested. The script's first line picks the interpreter and its options, or else python3 from PATH
// does; installed packages and virtual environments work. The preamble replaces `time`, `datetime`, `random`, os.urandom
// (so `uuid` and `secrets`), os.getpid, os.cpu_count, the hashes of strings, the locks and threads under `threading`,
// `queue` and concurrent.futures, `select` and `poll` (so `selectors` and `asyncio`), and reads of standard input. Output
// keeps Python's buffering.
//
//   - No wait is shorter than 1 ms. A thread that polls a clock, a lock or its input is parked for 1 to 10 ms, or until
//     there is input. A loop that only tests a flag, such as `while not ready: pass`, is reported as a hang. A loop that
//     sleeps 1 ms at a time works, but costs a thousand turns a second; a blocking read is much faster.
//   - Child processes, sockets, signal.alarm, uvloop and gevent are refused with a line in the log. select.epoll and
//     select.kqueue are missing.
//   - id() is not replaced, nor is the order of a set of objects whose class has no __hash__, except for threads, futures
//     and tasks. A run that depends on them, or on the clocks or threads of a C extension, may not repeat.
//
// # JavaScript
//
// CommonJS and ES modules run; Node.js 18, 20 and 26 were tested. Compile TypeScript first. The preamble replaces:
//
//   - Time: timers (global, node:timers, node:timers/promises), AbortSignal.timeout, Atomics.wait, Date, performance.now,
//     process.hrtime and process.uptime. Reading a clock takes 1 µs. After 100 rounds of setImmediate without input, each
//     round takes 1 ms.
//   - Randomness: Math.random, process.pid, and randomUUID, randomBytes, randomInt, randomFill and getRandomValues of
//     `crypto`.
//   - Input: process.stdin, and fs.read and fs.readSync on it. Messages that arrive at different times come in separate
//     chunks, so a program that parses each chunk as one message can pass here and fail under Maelstrom. Asynchronous file
//     operations take no virtual time.
//
// A child process, worker thread or socket ends the program with a message (on Node.js 18 a worker goes unnoticed). Neither
// controlled nor detected are asynchronous `zlib`, generated keys, the time that Intl and console.time read, and memory and
// CPU statistics.
//
// # Rust and C
//
// Run `cargo build` and name the executable in target/debug, or link a C or C++ program dynamically with glibc. Your `cc`
// (or CC) compiles the preloaded library once.
//
//   - Replaced: clocks and sleep; `getrandom`, /dev/urandom and std::random_device; process and thread ids; the number of
//     processors, which is 2; threads, futexes, and glibc's mutexes, read-write locks, condition variables and semaphores;
//     `read`, `poll`, `select` and epoll_wait; `stdin` and std::cin. That covers Rust's `std`, tokio's two runtimes,
//     parking_lot, crossbeam, rand, uuid and ulid. Tested on amd64 with Rust 1.95, tokio 1.55, GCC 12 and glibc 2.36; not
//     tested on arm64.
//   - Threads also switch when one starts or wakes another, writes to standard output, or takes a lock of glibc. An
//     uncontended Rust Mutex is no such point.
//   - A busy loop is parked if it yields, reads the clock or takes a lock of glibc. One that only calls try_recv or reads
//     an atomic is reported as a hang.
//   - Refused, with a line in the log: child processes, sockets, the kernel's timers, C11 threads, and pthread barriers,
//     spin locks and cancellation.
//   - Not seen: system calls that bypass glibc, and fdopen(0). A node that waits there fails after a minute of real time.
//   - Addresses repeat unless a container forbids personality(2). Then a program that orders or hashes by address may not
//     repeat.
//
// # The lockstep protocol
//
// The process has these variables and descriptors:
//
//   - DISTSIM_LOCKSTEP: the version of this protocol: 1
//   - DISTSIM_SEED: a decimal number of 64 bits, the source of all its randomness
//   - descriptor 0: a pipe with its messages. Input is added only between turns
//   - descriptors 1 and 2: files for its messages and its log, which are read after each turn. Writes never block
//   - descriptor 3: a pipe on which each turn begins: `turn MONOTONIC WALL INPUT` and a newline
//   - descriptor 4: a pipe on which it ends each turn: `idle WAKE` and a newline
//   - descriptor 5: on Linux, a pipe that kills its process group when simctl is gone. Leave it open, in children too
//
// It must take these steps:
//
//  1. Read a turn before any code of the program runs. MONOTONIC and WALL are its clocks in nanoseconds, and INPUT counts
//     all bytes that have been written to descriptor 0 so far. When descriptor 3 ends, exit.
//  2. Run the program until all its threads wait, one thread at a time. Only the seed may decide their order.
//  3. Write `idle` with the monotonic time of the earliest timer, or with 0 if there is none. Read the next turn, which may
//     come earlier than that.
//
// A turn may take 5 CPU-seconds. If a program polls instead of waiting, its preamble should end the turn after some polls,
// and ask for the next a millisecond later. If that goes on for a second, it may log a line that begins `distsim: a thread
// is in a busy loop`, and ends with the place.
package program
