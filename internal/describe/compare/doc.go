// Package compare finds where two runs part, and what differs from then on.
//
//	report := compare.Runs(a, b)
//	report.WriteText(os.Stdout, 80)
//
// Two places count. The first record that differs may be harmless: a message that takes a microsecond
// longer. The first step that differs is where a machine went through something else, or
// made something else of the same: steps are compared machine by machine and in order, by what
// happened, what it changed in the machine's view, and what the machine then wrote, synced and sent,
// but not by their instants. If no step differs in these, the bytes of writes and the durations of timers
// are compared too. [Failure] also finds the later differences that lead to a violation.
//
// Runs of different builds, and of different systems with one protocol, compare as well: a field of a view or
// message that only one of them has is no difference, and neither is the view at the first start.
//
// Contents: report.go what a comparison is · runs.go records · steps.go, outcome.go steps · message.go fields of
// messages · why.go what became of a message in the other run · pairs.go, failure.go the differences that lead to a violation ·
// later.go what differs in the end · words.go records in words · text.go the report as text.
package compare
