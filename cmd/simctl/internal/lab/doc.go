// Package lab hands out an exercise, and grades what students hand in.
//
// A submission is compiled in a temporary module, from its own code and the exercise's tests. It runs in a process of its own,
// with limits on time and memory, but in no sandbox. The verdict arrives on that process's standard output, which no
// package that a submission may import can write to.
//
// Contents: exercise.go the files of an exercise · write.go a student's module · submission.go a student's code ·
// rules.go what it may import and use · variables.go its package variables · added.go and watch, the code that is added to it ·
// grader.go building and running it · output.go the verdict in what the tests print · crash.go a crash of their process ·
// result.go results, as JSON and CSV · explain.go a result for a student.
package lab
