// Package report is the last stage of a failing test: it names the failure, takes it through the other stages, and
// writes its pages. The text that go test prints is in [distsim/sim/simtest], and that of simctl in cmd/simctl.
//
//   - cause: the name that failures with one cause share, and known.txt
//   - analysis: the sequence of shrinking and explaining that go test and simctl share, and its budgets
//   - shrunk: how a shrunk plan relates to its original
//   - page, historypage: the HTML report with its player, and Porcupine's page of a history
//   - certify: whether a bug is fixed, or has only moved
package report
