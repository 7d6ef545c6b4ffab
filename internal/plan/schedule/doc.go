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
// # The start of a seed
//
// If the boots of a test's native programs take about a CPU-second or more, 48 seeds in a row share their first boot,
// unless it has faults. In three of four seeds, the clients' first operations are the same too, if they have many.
//
// Clients wait for each server that opens a TCP port within 30 s. If they have only a few operations, most faults wait
// until one has succeeded. Aged seeds idle for one to ten minutes, or less where that is expensive. Restarts are limited so
// that a seed without episodes costs about three runs without faults.
package schedule
