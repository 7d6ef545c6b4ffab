// Package sim runs distributed protocols in a deterministic world: one seed
// decides every latency, loss, crash and clock error, and the same plan gives
// the same trace hash on every machine.
//
// A server is a handler. This one is a register with one writer, which numbers its writes:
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
// What holds: a step runs in zero virtual time, unless its machine is slow, and
// its effects are numbered; a Send waits for every Sync issued before it; only
// what was synced survives a crash; messages are frozen once sent; every decision
// has an Identity that outlives edits of the plan. Limits: one process, one thread; code under test
// must not use goroutines, wall clocks or global randomness (simlint finds
// those); worlds cannot be copied, only re-run.
package sim
