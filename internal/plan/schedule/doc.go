// Package schedule says what each seed of a test does. The table for handlers is in handlers.go; the rest is for guests.
//
// A seed of a real application can cost minutes, so most tests get only a few. Random choices would leave their coverage
// to luck. Instead the seeds take the rows of a table in order, and the most productive rows come first:
//
//	recipe := schedule.Test{Kind: schedule.Clients, Episodes: true}.Recipe(3)
//	fmt.Println(recipe.Name) // resets
//
// A recipe is a pure function of the seed and the test. Other packages only read it.
//
//	recipe.go  what a seed does
//	tables.go  the rows for each kind of test
//	test.go    the way from a seed to its recipe
//	short.go   which seeds are short runs
//	saved.go   the choices that a saved plan still derives from its seed
//
// # Handlers
//
// Under simtest.Standard, the number of a seed alone decides which row of [HandlerTable] it takes. No run learns from an
// earlier one. Rows that do not apply to a test are left out, and scenes replace a planner whose faults the test turns off.
//
// The mixed planner drops up to 15% of the messages, and delays up to 60%, for at most 64 times the longest fault. A
// lagging server misses one type of messages, or all, while the others go on and restart.
//
// A seed with [ChangingLeaders] tries one more schedule, in which a message outlasts two changes of leader. The leader
// takes requests, and a rival overwrites them. The first leader is then elected again, and gets the replies from its
// earlier term. This needs at least three servers that elect a leader after a timeout, and links that are not FIFO.
//
// A seed with [Rounds] has fast disks, and some of these faults:
//
//   - It omits optional types of messages throughout the run. One run without each type shows whether operations need it.
//   - It omits single types on single links. Omissions need the kind filter or loss, and links that are not FIFO.
//   - It cuts one link, or cuts a server off.
//   - It delivers a stale duplicate just before a new message of its type. This needs straggler and duplicate.
//   - It restarts a server right after a reply. This needs crash, and a model without MinDowntime.
//
// A seed with [Handovers] has a network that is far faster than the test's bounds for clocks; see planner_handovers.go in
// package faults. Without the table, as with one server, every fourth seed of a test with clock faults is such a seed.
//
// Unless a test sets Chaos, most seeds are short: their scenes and patterns end after 5,000 events, or after twice as many
// as a run without faults has, if that is more. One in eight of the seeds without rounds is long.
//
// # The start of a seed
//
// If the boots of a test's native programs take about a CPU-second or more, 48 seeds in a row share their first boot,
// unless it has faults. In three of four seeds, the clients' first operations are the same too, if they have many.
//
// Clients wait for each server that opens a TCP port within 30 s. If they have only a few operations, most faults wait
// until one has succeeded. Aged seeds idle for one to ten minutes, or less where that is expensive. Restarts are limited so
// that a seed without episodes costs about three runs without faults.
//
// # Which table a test takes
//
// testdata/faults/recipes.md shows the first pass through each table. With only a probe, the fault matrix takes the first
// seeds, and row 1 follows its last one. If such a test allows partitions, and three or more servers show a role and a
// term, four rows for elections come before the matrix.
//
// Servers are replicas if three or more run one program and talk to each other. A server leads another if its view shows
// the role leader, primary or master, and the other has been a follower or has never led. One that leads two others and
// talks to them is an elected leader. Without roles, one replica must send two others heartbeats, or exchange requests with
// both.
//
// Some tests with clients and partitions get further rows:
//
//   - With any other server that leads, or with a coordinator, row 1 is "an isolated leader".
//   - With an elected leader and a liveness check, "diverging logs" follows row 2.
//   - With clock drift or offsets, "a lease holder with a slow clock" follows row 4.
//
// Any test with clients and clock faults also gets three rows "handovers under clock skew".
//
// Later passes repeat the themes in order, and take the other series of episodes in turn. A row with episodes has a theme
// instead if the clients cannot run again. A theme whose faults the test does not allow becomes "random patterns". Seeds
// also take in turn the kinds that a test has added, such as sync_fail.
//
// # Short runs
//
// After [LastPlainSeed], most seeds of a test with clients are short runs, and the others go through the table. A short run
// has one to three faults while the clients are busy, and does not wait for late effects; see planner_short.go in package
// faults. Short runs get about two thirds of the work, as estimated from the run without faults.
//
// # Themes
//
//   - long delays, brief delays: single requests or replies are held, for longer or shorter than a timeout.
//   - crashes after acknowledgements: the servers that took part in an operation crash right after its acknowledgement, and
//     later all servers.
//   - resets: connections break before a request or its reply arrives.
//   - pauses: a node stops before a message arrives; the first requests after it resumes are held.
//   - partitions and clock offsets: the two ends of a message are separated, among brief delays; clocks are set back if the
//     test allows it.
//   - slow disks: syncs stall, among long delays.
//   - crashes at syncs, crashes after disk stalls: servers restart during or right after a sync, or at the end of a stall.
//   - long outages: a server is away for longer than its callers retry.
//   - mixed faults: long delays, resets and restarts.
//   - scenes: those that protocols of handlers get, or timed faults.
//   - a member that misses a restart of all: the leader changes two or three times; one member is cut off; all restart and
//     serve without it; it returns as the leader is cut off. Each stage waits for operations to succeed.
//   - an isolated leader: the leader is cut off from its peers while clients still reach it, until another has taken
//     writes. All restart right after a write. Servers with an old or a short log stand for election.
//   - rival candidates: the voters restart right after their votes, and another candidate asks them in the same term.
//   - diverging logs: a leader takes entries that it cannot replicate, the others commit one in a new term, and it returns
//     in place of its successor. Each bare majority on the way must serve before the next gets its turn; if it never does,
//     the liveness check keeps it and stops the others.
//   - short terms: figure 8 of the Raft paper: two leaders in a row take entries that they cannot replicate, and return in
//     turn.
//   - late votes: a candidate gets its votes after another has won a later term.
//   - a lease holder with a slow clock: the holder is cut off with its clock slow and set back, while the others run fast.
//     It is a client that was granted a lock, the leader, or the server that answers the clients.
//   - handovers under clock skew: as for handlers.
//
// The last seven themes wait for elections and writes. Unless the views show a leader, they infer it from the traffic. With
// late messages, a server's messages are held while it is cut off.
package schedule
