//go:build linux

// Package watch reports the servers and RPCs of a test, without changing its run. simctl stress compiles the test
// with calls of this package inserted. Unlike the system layer, it starts after the standard library.
// A node with a guest.State is compiled in the same way, and reports the fields of its one server (state.go).
// The package also paces the clerks and calls of a course lab.
//
// An event is a line of fields between tabs. Servers, calls, handlers and networks are numbered from 1.
//
//	test     0 NAME                   a top-level test begins; package testing sends this and the next
//	failed
//	start    SERVER [ME SAVED END…]   with the course's Make: its index, the size of its saved state, and its peers
//	stop     SERVER
//	state    SERVER TERM LEADS        the result of GetState
//	off      SERVER REASON            GetState cannot be called
//	named    SERVER MUTEXES JSON      the fields of Describe, at the same instant
//	misnamed SERVER REASON            those cannot be read
//	unread   SERVER REASON            one of them panics
//	snapshot 0                        some server takes one
//	silent   SERVER MICROSECONDS      for so long it has had no open call
//	connect  NETWORK END NAME
//	delete   NETWORK NAME
//
// These are sent only with hooks.ObservedDetail:
//
//	fields   SERVER NAME=VALUE…       those that have changed
//	enable   NETWORK END BOOL
//	call     CALL SERVER END METHOD ARGS
//	return   CALL OK REPLY
//	handle   HANDLER SERVER METHOD ARGS
//	handled  HANDLER REPLY
package watch

import (
	"reflect"
	"strconv"
	"strings"

	"distsim/internal/guests/system/hooks"
)

// longestEvent is in bytes.
const longestEvent = 4000

var (
	inside  bool        // an observation is under way
	ended   bool        // the tests have
	numbers map[any]int // of networks and connections
)

func init() {
	if hooks.Observed != nil {
		hooks.Locks = lockWatcher{hooks.Locks}
	}
	findLeaks := hooks.Runtime.FindLeaks
	hooks.Runtime.FindLeaks = func() { // a goroutine has not leaked while something can reach what it waits for
		ended = true
		servers, numbers, sent = nil, nil, nil
		ResetPace()
		findLeaks()
	}
}

// begin starts an observation, unless none is wanted or one is under way. end must follow it.
func begin() bool {
	if hooks.Observed == nil || inside || ended {
		return false
	}
	inside = true
	hide(1)
	return true
}

func beginDetail() bool { return hooks.ObservedDetail && begin() }

func end() {
	hide(-1)
	inside = false
}

// hide keeps the observation from the scheduler and the race detector.
func hide(delta int8) {
	hooks.Runtime.Observe(int32(delta))
	if hooks.Runtime.Hide != nil {
		hooks.Runtime.Hide(delta)
	}
}

func emit(kind string, number int, fields ...string) {
	line := strings.Join(append([]string{kind, strconv.Itoa(number)}, fields...), "\t")
	hooks.Observed([]byte(line[:min(len(line), longestEvent)]))
}

// numberOf names a pointer without its address, which may differ between runs.
func numberOf(pointer any) int {
	if numbers == nil {
		numbers = map[any]int{}
	}
	if numbers[pointer] == 0 {
		next := len(numbers) + 1
		numbers[pointer] = next
	}
	return numbers[pointer]
}

// Network reports a call of a method of labrpc.Network.
func Network(kind string, network any, args ...any) {
	if kind == "enable" && !hooks.ObservedDetail || !begin() {
		return
	}
	defer end()
	var fields []string
	for _, arg := range args {
		fields = append(fields, name(reflect.ValueOf(arg)))
	}
	emit(kind, numberOf(network), fields...)
}
