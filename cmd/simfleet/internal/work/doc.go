// Package work divides a hunt among workers, so that each seed counts exactly once although each item
// is delivered at least once.
//
// A Watcher cuts the seeds into ranges, offers them, and enters their results in order. A Worker takes a
// range, runs it, writes its result, and only then acknowledges it. Two keys of the ledger are written
// once and never change, which is all that the count rests on:
//
//	hunt.ID.range.FROM    where the range that begins at FROM ends
//	hunt.ID.result.FROM   what it came to; a later result is compared with it, and dropped
//
// Only a result that cannot be entered is deleted, when the hunt is resumed. The other keys may be stale without harm:
//
//	hunts.ID              what is hunted, and how far it is
//	hunt.ID.over.ROUND    why a round has ended; workers drop its items. Each resume is a new round
//	hunt.ID.tries.FROM    how often the range was begun and not handed back
//	hunt.ID.trouble.ROUND why a worker could not store a result
//	hunt.ID.differs       two results of one range disagree
//	hunt.ID.recheck       whether the first seeds had the same traces when they ran again
//
// Contents: hunt.go the record of a hunt · build.go who may run it · result.go what a range came to ·
// watcher.go results in order · supply.go ranges and their sizes · worker.go leases · attempt.go one range ·
// stored.go hunts of other builds.
package work
