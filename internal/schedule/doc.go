// Package schedule says what each seed of a test with guests does.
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
package schedule
