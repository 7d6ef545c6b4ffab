// Package activity reads the trace of a run with guests as their users think of it: as operations, log lines, and
// requests with their replies. Package follow follows a violation through those events, and the ranking compares them between runs.
//
//	activity.go  an event, and how they are listed
//	traffic.go   the record at which each message is listed
//	lines.go     joins the lines of one log entry, such as a traceback
//	trigger.go   finds the message that led to a log line
//	alarms.go    which events sound like errors
//	startup.go   which are the routine of a start-up
//	text.go      an event as a sentence
//	doing.go     what a node was in the middle of at a fault
package activity
