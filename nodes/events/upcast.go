package events

import "fmt"

// Upcast is the Fold of an Aggregate whose events have changed their format. The fold that it is
// given knows only the latest. Formats count from 1; step i takes data from format i to the next,
// so an old event goes through all steps after its format.
//
//	fold := events.Upcast(sumOfCents, formatOf, eurosToCents)
//
// Events in the store never change. While older builds still run, write the format that they read:
// the Fold panics at an event of a later format, because it could only misread it.
func Upcast[S any](fold func(state S, data string) S, format func(data string) int, steps ...func(data string) string) func(S, string) S {
	return func(state S, data string) S {
		from := format(data)
		if from < 1 || from > len(steps)+1 {
			panic(fmt.Sprintf("events: %q has format %d, and this build reads 1 to %d", data, from, len(steps)+1))
		}
		for _, step := range steps[from-1:] {
			data = step(data)
		}
		return fold(state, data)
	}
}
