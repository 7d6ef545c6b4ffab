// Package client is what clients of all protocols share: they retry an operation until its
// deadline, follow hints to the leader, and record what they know of the outcome.
//
//	func user(p *sim.Proc) {
//		servers := client.NewServers(p.Servers(), p.ID().Ordinal())
//		for range 3 {
//			id := p.NextOp()
//			op := client.Begin(p, id, "add", 3*time.Second)
//			for op.Next() {
//				s, ok := sim.Call[sum](p, servers.Target, add{p.Process(), id.N}, 50*time.Millisecond)
//				switch {
//				case !ok:
//					servers.Next()
//				case s.Leader == 0:
//					op.OK(s.Total)
//				default:
//					op.Refused("not the leader")
//					servers.Follow(s.Leader, 0)
//				}
//			}
//		}
//	}
//
// The history is only as good as what the client says. An operation fails if every attempt was
// definitely refused. If one may have taken effect, the outcome is unknown, whatever became of
// the others: recorded as failed, it would make a checker blame the protocol for the client's
// mistake. So silence is doubt, and only Aborted clears the doubt of earlier attempts.
//
// A request that was not answered may have been carried out, and is sent again. Give each the
// number of its operation, Process and ID.N, and let the server remember the latest answer to
// each process: a client has one operation at a time, and goes on as a new process after one
// of unknown outcome. The example is a whole protocol that does so.
//
// What clients ask is drawn from the seed, or listed in a plan. A Workload is either, and its
// Operations are one after another, each at its time and under its name.
//
// What it is not for: an operation that must not be sent again after a silence (package
// threepc), or one that waits for a lock, where a refusal is an answer (package redlock).
//
// Contents: operation.go one operation and its attempts · servers.go whom to ask ·
// workload.go what to ask for, and when.
package client
