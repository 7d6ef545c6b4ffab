// Package guest runs unmodified programs as nodes, with their threads, sockets and files.
//
//	func TestKV(t *testing.T) {
//		kvd := guest.Build(t, ".")
//		cfg := simtest.Standard()
//		cfg.Judge = simtest.Linearizable(spec.KV())
//		simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
//			w.AddServer(kvd.Node("-data", "/data", "-backups", "n2:8080"))
//			w.AddServer(kvd.Node("-data", "/data"))
//			w.AddClient(client.Node())
//			w.AddClient(client.Node())
//		})
//	}
//
// The client is a [Func], which records its operations with [Do]; docs/programs/guests.md has the whole test.
//
// A guest is compiled against a patched copy of the local Go runtime, in which the seed decides the order of
// goroutines and all randomness, and time is virtual. Its system calls go to the simulator. Each incarnation is
// a process, and the same executables and plan give the same run. Package run describes one exception, after a failure.
//
// Go guests need linux/amd64 or linux/arm64, the go command at run time, and no cgo. [Native] runs any other
// program on linux/amd64, such as a database or a Python service, under ptrace.
// docs/programs/guests.md has examples, and docs/programs/guest-reference.md the options and limits.
//
// # Coverage with go test -cover
//
//   - Go reports only on the packages of the command line and their imports, so use go test -coverpkg=./... ./...
//   - All values of -covermode work. The counts include the runs that measure the system, and those that shrink a failure.
//   - Seeds and plans give the same runs as without -cover, unless the program depends on memory addresses or on the order
//     in which unrelated packages are initialized.
//   - Counters can keep a small generic function from being inlined into another package, which renames closures and so
//     moves stalls. Its package is then left out and shows as not reached; go test -v names it. Move that function to a
//     package of its own.
//   - The test binary is started once more. It initializes its packages, and ends before TestMain.
//   - The standard library, native programs and programs built with @version are left out.
//
// # Sources of nondeterminism in a Go guest
//
//   - `select`, map order, math/rand, crypto/rand, `maphash`, temporary names: seeded
//   - maps with pointer keys, sync.Map: in the order of assignment, not of addresses
//   - sync.Pool, weak pointers: never cleared
//   - finalizers, cleanups: never run
//   - runtime.ReadMemStats: all zero
//   - memory addresses, runtime/metrics: repeatable with the same plan and environment, but changed by GOGC
//
// # The Antithesis SDK
//
// Guests are built with the tag enable_antithesis_sdk, and ANTITHESIS_SDK_LOCAL_OUTPUT names a device that the simulator
// reads. To ignore a program's assertions, put ANTITHESIS_SDK_LOCAL_OUTPUT= into its Env. Without that, a test fails if its
// assertions cannot be checked: with an SDK before v0.5.0, which needs cgo, with another value of that variable, or if the
// SDK logs that it cannot use its output (the property `assertions`).
//
// # IPv6
//
// IPv6 works only within a node. Its support depends on the node:
//
//   - with Program.IPv6 or an image, a Compose service, or a test under simctl stress: as on Linux: a listener at :7000 is
//     dual-stack, and `lo` lists ::1
//   - any other Go guest: only where the program names it, as in [::1]:7000 or tcp6. A listener at :7000 is IPv4, so ::1
//     does not reach it
//   - any other native program, and Prepare: none: `socket` fails with EAFNOSUPPORT, and most programs fall back to IPv4
//
// Runtimes make other system calls when they find IPv6, so Program.IPv6 gives each seed another run.
package guest
