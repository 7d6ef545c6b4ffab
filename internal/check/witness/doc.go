// Package witness finds out whether a checker could have failed. It falsifies a history that has passed, and asks the
// checker again. A falsified history that the checker rejects is a witness.
//
// Most falsifications begin with a cut, which is a set of operations, and know nothing about their types. They claim
// that the operations of the cut have failed or never happened, or they give the other operations the answers that
// equal requests got in the cut. So a rejection shows that an answer outside the cut depends on an operation in it.
// The choice of the cut decides what a witness stands for: the order of operations, a race, or a restart.
//
// A witness proves that the checker can fail. A missing one proves nothing, since the falsifications are few.
//
// A hunt examines its first 32 runs, one in 61 of the others, and all seeds of the sample that confirms a doubt. It reports
// untested races only after 10 examined runs, and untested restarts after 3 that had one. If no answer depends on earlier
// operations, it reports them only if no answers overlap, or none follows a restart.
//
// Contents: search.go which falsifications are tried · falsify.go the falsified histories · alter.go wrong answers ·
// aborted.go transactions that commit after all · keys.go which requests share data · violation.go real failures ·
// record.go what the runs of a test have shown · tested.go what a fix must keep · text.go the lines of a summary.
package witness
