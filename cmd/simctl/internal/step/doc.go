// Package step goes through a run step by step, forwards and backwards, and branches it.
//
// [New] opens a run, and [Session.Read] executes commands on it.
//
// The run has been executed once, with its records: moving is looking elsewhere in its trace. A
// branch is a changed plan, which is run from the beginning and takes the place of the run. The
// old one is kept, so that a branch can be undone and compared. The same commands always give the
// same text.
//
// Contents: session.go reads commands · commands.go the list of them, and help · path.go a run cut
// into steps · words.go a step in words · page.go lines on paper · move.go next, back, to · until.go,
// condition.go what to stop at · show.go the cluster at an instant · messages.go messages and
// operations under way · why.go what led here · pick.go which messages are meant · branch.go another
// plan in place of the run · change.go what a branch changes · whatif.go the commands of the browser ·
// compare.go two runs beside each other.
package step
