// Package sim is the simulator, and the API against which you write a protocol. Start with these names:
//
//   - [Node] is a server. Its Step method handles one message or timer at a time.
//   - [Env] is how a node sends messages, sets timers, and uses its clocks and its disk.
//   - [Go] makes a client from sequential code, in which [Call] sends a request and waits for the reply.
//   - [World] is one simulated run. You add servers, clients and invariants to it.
//
// In a test, package [distsim/sim/simtest] creates the world, injects faults and checks the result. Most other names
// here are for invariants, faults and tools.
//
// Runs are deterministic. One seed decides every latency, loss, crash and clock error, and gives the same run on every
// machine.
//
// # A server and a client
//
// A server that is written as a Step method is called a handler. This one is a register with one writer, which numbers
// its writes:
//
//	type register struct {
//		log            wal.Log // of distsim/nodes/wal; it drops a record that a crash has torn
//		version, value int
//	}
//
//	func (r *register) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
//		switch m := m.(type) {
//		case sim.Boot:
//			r.log.Open(env, "log", func(record []byte) error {
//				_, err := fmt.Sscan(string(record), &r.version, &r.value)
//				return err
//			})
//		case write:
//			if m.version > r.version { // not a late or duplicate message
//				r.version, r.value = m.version, m.value
//				r.log.Append(fmt.Append(r.log.Begin(), m.version, m.value))
//				r.log.Sync()
//			}
//			env.Reply(env.ReplyTo(), wrote{}) // leaves when the sync is durable
//		case read:
//			env.Reply(env.ReplyTo(), r.value)
//		}
//	}
//
// A client is straight-line code:
//
//	w.AddClient(sim.Go(func(p *sim.Proc) {
//		_, ok := sim.Call[wrote](p, sim.Server(1), write{version: 1, value: 7}, time.Second)
//		fmt.Println("acknowledged:", ok)
//	}))
//
// # Guarantees and limits
//
//   - A step takes no virtual time, unless a fault makes its machine slow.
//   - A Send waits for every Sync that the node has issued before it.
//   - Only data that was synced is certain to survive a crash.
//   - A message must not be modified once it is sent.
//   - Every random decision has an [Identity], which stays the same when you edit the plan of the run.
//
// A world runs in one thread, and cannot be copied, only run again. Nodes must not use goroutines, the real clock or
// math/rand; simlint finds such code. To test a program that does, run it as a guest: see package
// [distsim/sim/guest].
package sim
