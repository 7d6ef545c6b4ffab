// Package describe puts the records of a trace into words. It needs only one finished run, and never runs a plan;
// what needs reruns is in [distsim/internal/explain].
//
//   - transcript: every record, as simctl replay --trace prints them
//   - story: a summary of a run in a few steps, and the headline of a violation
//   - faultindex: when each fault began, took effect and ended; all that explain a run read their faults there
//   - steps: records what each step received, sent and changed, by reflection
//   - values: the fields of nodes and messages, as reports show them
//   - causalslice: the records that led to a violation
//   - activity, conns, follow, waits: the operations, connections and waits of guests
//   - portable, compare: a run as JSON lines, and the difference between two runs
//   - calls, nodenames, wallclock: the spelling of operations, nodes and times of day
package describe
