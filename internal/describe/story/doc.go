// Package story tells a run in two to six steps, each with an instant, a small map of the
// cluster and one sentence. The last step of a run that broke a promise is what is
// impossible.
//
//	t := story.New(world.Trace(), world.Servers(), world.Clients())
//	for _, v := range world.Violations() {
//		t.Violation(v, nil).WriteText(os.Stdout, 80)
//	}
//
// Its faults are a guess; package internal/explain/outline tests them by reruns.
//
// A story is made from the trace alone, which must have kept its records
// (sim.Config.Records), and equal traces give equal stories. Steps come from the why-slice
// of package explain: faults that kept messages from arriving or stopped a machine, servers
// that came to lead, operations that the verdict names, and the values that it rests on.
//
// A protocol is told in its own words. What counts as leading, following and standing for
// election is read from a view's field role, and from a field named like a leader's role (see
// package internal/kernel/role). Any other role, such as head, is shown by its name. A field section names the lock in whose critical section a machine is. A
// message is quoted by its Summary, an invariant by the Headline and Detail of its
// Violation, and a step that wrote a log line (Env.Logf) is told by that line.
//
// A livelock is shown from its first rounds. Its state is said to repeat only where a lasso proves that.
//
// A violation of isolation also has its cycle of transactions, with a sentence for each edge: see Teller.Anomaly.
//
// A verdict of checker/service follows the ID that it names through messages, or through the log lines of guests.
//
// Guests whose views have the fields of Raft are told by their elections, votes, entries and commits. Each of those has the
// call that began its step, or began the syncs before it; calls that waited for a mutex meanwhile are not named.
//
// A liveness violation of guests also has its chain of waits, if the trace has the snapshot that package run takes.
//
// # Stories of services
//
// The summary of a run with many faults has room for only a few. It prefers the last crash of the node that fails, the
// crash of a process that had handled missing work, and for `recovers` the faults of the failing episode. If a process
// panics or exits, a loss on another disk is shown only if messages lead from there to that process.
//
// The phrases in a row mean:
//
//   - `on POST /charge … from queue`: the request that the node was serving when it logged the line
//   - `on the reply of db to INSERT …`: the line followed a reply to the node's own request
//   - `sent at 0.4s`: the message took far longer than most
//   - `the reply arrives`, `is lost`, `no reply`: whether the client's process received the reply
//   - `arrives after queue has closed the connection`: the client had most likely given up
//   - `after c1 has sent its next request on that connection`: the client may take this late reply for the next one
//   - `probably read as the result of c1's get(k0)`: the operation seems to have taken the reply to another request
//   - `c2's request reached db twice`: it was sent again for lack of a reply, and both attempts arrived
//   - `db replied before any write to its disk`, `before its write to "wal" was synced`: db confirmed a change, and was
//     stopped before that was on its disk
//   - `replied before it had stored or passed on anything`: likewise, of an app that had sent nothing to another node
//   - `without sending a request`: the client had the result by itself, as from a cache
//   - `12 times from 3.003s to 9.108s`: the row stands for 12 equal events
//   - `one of 12 like it from 3.003s to 9.108s`: the row stands for 12 events that differ, as in a number or the sender
//   - (binary#3fa1): binary data; equal bytes have the same tag
//   - `96 B`: a message of that length, which cannot be decoded
//   - `…`: a cut in a long text; the trace in the HTML report has more
//
// Limits:
//
//   - The request behind a log line is inferred, because a trace does not show goroutines.
//   - Replies of Redis, PostgreSQL, HTTP/1.1 and net/rpc are matched with their requests, also in pipelines. Others are matched only
//     if their order is certain, and never over UDP.
//   - The usual lines of a start-up are left out, and a traceback is one row. The transcript has every line.
package story
