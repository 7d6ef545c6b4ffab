package checker

import (
	"context"
	"fmt"
	"hash/maphash"
	"path"
	"reflect"
	"runtime"
	"strings"

	"distsim/internal/misuse"
	"distsim/internal/self"
	"distsim/sim/history"
)

// fail ends the check. The error is stored too, because guard turns a panic into text and fmt swallows it.
func (m *userModel) fail(err error) {
	if m.err == nil {
		m.err = err
	}
	panic(m.err)
}

// misused ends the check with an error that is the model's fault.
func (m *userModel) misused(format string, args ...any) {
	m.fail(misuse.Workload{Err: fmt.Errorf(format, args...)})
}

// catch returns the error with which a check has failed.
func (m *userModel) catch(check func()) (err error) {
	defer func() {
		err = m.err
		if err != nil {
			_ = recover()
		}
	}()
	check()
	return nil
}

// blame is deferred around a call of the model. c is the operation, if the call is about one.
func (m *userModel) blame(callback string, c *modelCall) {
	fault := recover()
	if fault == nil {
		return
	}
	text := fmt.Sprint(fault)
	subject, remedy := "", "fix "+callback
	if c != nil {
		subject, remedy = " on "+c.name(), "make it handle every input and output that the clients record"
	}
	switch {
	case strings.Contains(text, "uncomparable type"):
		remedy = "set the model's Equal, and do not compare such values with =="
	case c != nil && c.unknown:
		remedy = m.unknownRemedy()
	case strings.HasPrefix(callback, "Partition"):
		remedy = fmt.Sprintf("make it handle every operation that the clients record; an unknown outcome has the output %+v", m.unknown)
	}
	m.misused("the Porcupine model's %s panicked%s: %s%s; %s", callback, subject, text, panicSite(), remedy)
}

// panicSite is the source line of the panic that blame has recovered, unless that is in this package.
func panicSite() string {
	const own = 3 // Callers, panicSite and blame
	var stack [16]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(own, stack[:])])
	for {
		frame, more := frames.Next()
		if !more || strings.HasPrefix(frame.Function, self.Prefix+"checker.") {
			return ""
		}
		if !strings.HasPrefix(frame.Function, "runtime.") && !strings.HasPrefix(frame.Function, "internal/") {
			return fmt.Sprintf(" (%s:%d)", path.Base(frame.File), frame.Line)
		}
	}
}

// name identifies an operation without calling the model. Of equal operations it names the first.
func (c modelCall) name() string {
	name := history.Call(c.in)
	for _, o := range c.model.h {
		answered := !c.unknown && o.Outcome == history.OK && reflect.DeepEqual(o.Output, c.out)
		if (answered || c.unknown && o.Outcome == history.Unknown) && reflect.DeepEqual(o.Input, c.in) {
			name = o.ID.String() + " " + name
			break
		}
	}
	if c.unknown {
		return fmt.Sprintf("%s (unknown outcome, output %+v)", name, c.out)
	}
	return fmt.Sprintf("%s -> %+v", name, c.out)
}

func (m *userModel) initial() any {
	defer m.blame("Init", nil)
	return m.Init()
}

func (m *userModel) step(state any, c modelCall) (next any, ok bool) {
	defer m.blame("Step", &c)
	ok, next = m.unguardedStep(state, c.in, c.out)
	return next, ok
}

func (m *userModel) unguardedStep(state, in, out any) (bool, any) {
	if m.powerSet {
		n := int64(len(as[[]any](state)))
		m.work += n + n*n/comparisonsPerStep
	}
	if m.StepContext != nil {
		return m.StepContext(context.Background(), state, in, out)
	}
	return m.Step(state, in, out)
}

func (m *userModel) equal(a, b any) bool {
	defer m.blame("Equal", nil)
	return m.unguardedEqual(a, b)
}

func (m *userModel) unguardedEqual(a, b any) bool {
	if m.Equal != nil {
		return m.Equal(a, b)
	}
	return a == b
}

func (m *userModel) hash(state any) uint64 {
	defer m.blame("Hash", nil)
	switch {
	case m.Hash != nil:
		return m.Hash(state)
	case m.Equal == nil && canCompare(state):
		return maphash.Comparable(m.seed, state)
	}
	return 0
}
