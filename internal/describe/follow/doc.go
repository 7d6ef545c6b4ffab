// Package follow chooses the events of guests that a counterexample shows. It starts from a violation, lets each rule add
// to the scores of events, and returns the best. The rules favor:
//
//   - the requests that served the violation's operations, also through an app to its database;
//   - events with an identifier of the violation or its operations: a word that has a digit or is in quotes, an argument
//     of an operation, or a small number with its label, as in "token 7";
//   - names that appear only together with such an identifier, such as the job number of an order;
//   - lost and late messages, exits, and the kill at the end of a grace period;
//   - what a node did around a crash or pause, and the first new errors after each fault.
//
// The files:
//
//	follow.go    the entry, and the choice by score
//	event.go     an event with what has been found out about it
//	clues.go     the identifiers that are followed
//	scores.go    the rules that only add to scores
//	id.go        the log lines about the one piece of work of a violation
//	served.go    the requests behind an operation, and replies that were misread
//	twice.go     requests that reach a server more than once
//	durable.go   changes that were confirmed before they were on disk
//	handover.go  work that a server took and then lost
//	stops.go     crashes, exits and kills
//	busy.go      requests that servers repeat without a pause, for the outline of a stall
//	echoes.go    log lines that only repeat a fault
//	calls.go     failed calls and unread grants, for an outline
//	repeats.go   one row for events that say the same
package follow
