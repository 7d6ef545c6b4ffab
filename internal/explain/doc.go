// Package explain is the stage that says why a shrunk run fails. It reruns the plan with changes to test what it says.
//
//   - outline: the few rows that a report begins with, and the marks of the faults that are needed
//   - account: the list of all steps of a run of handlers
//   - counterfactual: the answer of simctl explain
//   - rank: the steps that are unusual in the failing run, which counterfactual names as suspects
//
// The faults of a run come from [distsim/internal/describe/faultindex]. A stall has no such index, because each
// report asks another question about it: describe/story names the operations that wait, outline finds the last change before the
// stall, and account lists the steps that repeat during it.
package explain
