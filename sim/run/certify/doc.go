// Package certify tells a bug that is fixed from one whose path has only moved.
//
// A plan that used to break a promise and keeps it after a change to the code proves little: the
// smallest shift of a message may lead the same bug past this one run. So plans right beside it run, too:
// other seeds, latencies, and faults and operations a little earlier or later. While the bug was there, some
// part of them broke the promise as well; the plan records how many (Measure). If none of as many as it
// takes does now, the bug is fixed.
//
//	share := certify.Measure(subject, plan, "linearizable", certify.Options{}) // with the bug
//	plan.Expect.Near = share
//	certificate, err := certify.Check(subject, plan, "linearizable", certify.Options{}) // after the change
//
// How many it takes: so many that a bug which had only moved would have shown itself but for one case in a
// thousand.
//
// Where no plan beside it failed, MeasureFutures gives Expect.Futures: many more seeds, or other futures from
// a record on. Those of a record count only if the changed code runs exactly as before up to there, since a
// shift of timing would lead all of them past the bug at once.
package certify
