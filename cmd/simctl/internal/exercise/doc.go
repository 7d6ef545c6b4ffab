// Package exercise has exercises in distributed systems: each a task, a skeleton that compiles, a test that
// fails until the task is solved, and hints.
//
// [Find] returns an exercise, and its method Write copies it to a folder.
//
// An exercise is a folder of testdata, named as in the catalogue:
//
//	README.md, *.go   what a student gets; harness_test.go beside the folders is added to each
//	hints.md          the hints, from a nudge to nearly the solution, divided by lines of ---
//	solution/         files that take the place of the skeleton's
//	right/NAME.patch  another right solution: how it differs, and a diff of the solution
//	wrong/NAME.patch  a typical mistake: what is wrong, what the failing test says, and a diff of the solution
//
// The tests of this package run all of them: the skeleton and each mistake must fail with a cause that a
// student understands, and the right solutions must pass.
//
// Contents: catalogue.go the exercises · hints.go their hints · write.go a student's module · check.go its
// verdict.
package exercise
