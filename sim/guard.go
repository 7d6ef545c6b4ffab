package sim

import (
	"fmt"
	"runtime/debug" //simlint:allow os only captures the stack of code that has ended
	"strings"

	"distsim/internal/evidence"
)

// Guard runs code that inspects a run, such as a checker. If the code panics, that violates the property "panic", as it
// does in a step.
func (w *World) Guard(ask func()) {
	over := false
	defer func() { w.caught(over, recover()) }()
	ask()
	over = true
}

// Exited returns where the code under test has ended its own goroutine, as t.FailNow, t.SkipNow and runtime.Goexit do.
// It returns nil if that has not happened. The caller decides whether it is a violation, and may pass it to
// [World.Report].
func (w *World) Exited() *Violation { return w.exited }

// Stepping returns the node whose step is running, or 0 if there is none.
func (w *World) Stepping() NodeID { return w.current }

// caught looks at how code under test has ended: over says that it returned, and r is what it
// panicked with. A panic stops the run as the violated property "panic". What a library ends a
// test case with, and a Goexit, pass through.
func (w *World) caught(over bool, r any) (returned bool) {
	switch {
	case over:
		return true
	case r == nil:
		w.exits()
		return false
	case EndsTest(r):
		w.stopped = true
		panic(r)
	}
	w.stopped = true
	v := w.here(fmt.Sprint(r))
	if p, ok := r.(*procPanic); ok {
		v.Detail, v.Stack = fmt.Sprint(p.Value), string(p.Stack)
	}
	w.violate(v)
	return false
}

// exits takes note that the running goroutine is ending itself. Of a Proc and the scheduler, which
// ends with it, the first counts.
func (w *World) exits() {
	if w.exited != nil {
		return
	}
	v := w.here("the code exited its goroutine, for example with t.FailNow or runtime.Goexit")
	v.At, v.Seq = w.now, w.trace.Len
	w.exited = &v
}

// here is a panic in the step that is running.
func (w *World) here(detail string) Violation {
	v := Violation{Property: "panic", Detail: detail, Stack: string(debug.Stack()), Evidence: evidence.Evidence{Symptom: detail}}
	if w.current != 0 {
		v.Nodes = []NodeID{w.current}
	}
	return v
}

// EndsTest reports whether r is a value with which rapid panics to end a test case, as it does in Skip and Fatal. Such
// a panic is not a failure of the simulated system, so code that recovers it must panic with it again.
func EndsTest(r any) bool { return strings.HasPrefix(fmt.Sprintf("%T", r), "rapid.") }
