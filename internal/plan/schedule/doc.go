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
package schedule
