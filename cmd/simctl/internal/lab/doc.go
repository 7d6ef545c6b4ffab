// Package lab hands out an exercise, and grades what students hand in.
//
// A submission is compiled in a temporary module, from its own code and the exercise's tests. It runs in a process of its own,
// with limits on time and memory, but in no sandbox.
//
// Contents: exercise.go the files of an exercise · write.go a student's module · submission.go a student's code ·
// variables.go its package variables · grader.go building and running it · output.go the verdict in what a test prints ·
// result.go results, as JSON and CSV · explain.go a result for a student · watch the code that is added to each submission.
package lab
