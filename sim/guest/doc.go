// Package guest runs unmodified programs as nodes, with their threads, sockets and files.
//
//	var client = guest.Func(func() {
//		c := kv.Dial("n1:7000", "n2:7000", "n3:7000") // the service's own client
//		put := ops.Op{Kind: ops.Put, Key: "k", Value: guest.Unique()}
//		guest.Do(put, func() (ops.Result, error) { return ops.Result{OK: true}, c.Put(put.Key, put.Value) })
//	})
//
//	func TestKV(t *testing.T) {
//		kvd := guest.Build(t, "./cmd/kvd")
//		simtest.Run(t, config, func(t *testing.T, w *sim.World) {
//			for range 3 {
//				w.AddServer(kvd.Node("--listen", "{ip}:7000", "--peers", "n1,n2,n3", "--data", "/data"))
//				w.AddClient(client.Node())
//			}
//		})
//	}
//
// A guest is compiled against a patched copy of the local Go runtime, in which the seed decides the order of
// goroutines and all randomness, and time is virtual. Its system calls go to the simulator. Each incarnation is
// a process, and the same executables and plan give the same run. Package run describes one exception, after a failure.
//
// Go guests need linux/amd64 or linux/arm64, the go command at run time, and no cgo. [Native] runs any other
// program on linux/amd64, such as a database or a Python service, under ptrace.
// docs/guests.md has examples, and docs/guest-reference.md the options and limits.
package guest
