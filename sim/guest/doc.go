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
// The client is a [Func], which records its operations with [Do]; docs/guests.md has the whole test.
//
// A guest is compiled against a patched copy of the local Go runtime, in which the seed decides the order of
// goroutines and all randomness, and time is virtual. Its system calls go to the simulator. Each incarnation is
// a process, and the same executables and plan give the same run. Package run describes one exception, after a failure.
//
// Go guests need linux/amd64 or linux/arm64, the go command at run time, and no cgo. [Native] runs any other
// program on linux/amd64, such as a database or a Python service, under ptrace.
// docs/guests.md has examples, and docs/guest-reference.md the options and limits.
//
// # Coverage with go test -cover
//
//   - Go reports only on the packages of the command line and their imports, hence the second `./...`.
//   - All values of -covermode work. The counts include the runs that measure the system, and those that shrink a failure.
//   - Seeds and plans give the same runs as without -cover, unless the program depends on memory addresses or on the order
//     in which unrelated packages are initialized.
//   - Counters can keep a small generic function from being inlined into another package, which renames closures and so
//     moves stalls. Its package is then left out and shows as not reached; go test -v names it. Move that function to a
//     package of its own.
//   - The test binary is started once more. It initializes its packages, and ends before TestMain.
//   - The standard library, native programs and programs built with @version are left out.
package guest
