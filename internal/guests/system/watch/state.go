//go:build linux

package watch

import (
	"bytes"
	"reflect"
	"slices"
	"strings"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// A Field is one value of a server's state, as a test names it. It has either Path or Value.
type Field struct {
	Name      string
	Path      string // names of fields, between dots
	Value     func(self any) any
	Terms     bool       // a struct stands for its term
	Constants []Constant // that stand for their values

	steps []step
	log   logText
}

// A Constant names an integer of a type, or of any type if Type is "".
type Constant struct{ Type, Value, Name string }

var (
	described []Field
	serving   *server // of a node
	replaced  []any   // its earlier values
	several   bool    // one of those is still in use
	scratch   []byte
)

// Describe says what the state of a server consists of. Its result lets it initialize a variable.
func Describe(fields ...Field) bool {
	described = fields
	for i, f := range fields {
		for n, name := range strings.FieldsFunc(f.Path, func(r rune) bool { return r == '.' }) {
			described[i].steps = append(described[i].steps, step{name: name, nested: n > 0})
		}
	}
	return true
}

// Serves begins a method of the server of a node. The newest value of the type is that server.
func Serves(self any) {
	if inside || serving != nil && serving.self == self {
		return
	}
	hide(1)
	defer hide(-1)
	s := newServer(1, self)
	if s == nil {
		return
	}
	if serving != nil && !several {
		several = slices.Contains(replaced, self)
		replaced = append(replaced, serving.self)
	}
	s.locks = locksWithin(s.value, 0)
	serving = s
	hooks.State = stateAtRest
}

// stateAtRest implements hooks.State. A goroutine that polls may have stopped anywhere, so only a lock can then show
// that it is not in the middle of a change.
func stateAtRest(polls bool) []byte {
	inside = true
	hide(1)
	defer end()
	s := serving
	if several {
		return []byte(wire.StateError + "the process uses several values of the type " + s.value.Type().String() + "; name a type that has one")
	}
	if slices.ContainsFunc(s.locks, lock.held) {
		return nil
	}
	event := s.changedState()
	if event == nil || string(event[:1]) == wire.StateError {
		return event
	}
	s.locks = locksWithin(s.value, 0) // a pointer to one may have been set since
	if slices.ContainsFunc(s.locks, lock.held) || polls && len(s.locks) == 0 {
		s.reported = nil
		return nil
	}
	return event
}

// changedState returns the state as wire.Observed has it, or nil if that is the same as at the previous call.
func (s *server) changedState() []byte {
	scratch = s.appendState(scratch[:0])
	if len(scratch) == 0 || bytes.Equal(scratch, s.reported) {
		return nil
	}
	s.reported = append(s.reported[:0], scratch...)
	return s.reported
}

func (s *server) appendState(out []byte) (result []byte) {
	var f *Field
	stillHeld = 0
	usualCalls, usualLocks := hooks.Syscall, hooks.Locks
	hooks.Syscall, hooks.Locks = discard, lockWatcher{usualLocks}
	defer func() {
		hooks.Syscall, hooks.Locks = usualCalls, usualLocks
		acquired = acquired[:0]
		if problem := recover(); problem != nil {
			result = []byte(f.explain(problem))
		}
	}()
	out = append(out, '{')
	for i := range described {
		f = &described[i]
		v := s.value
		if f.Value != nil {
			v = reflect.ValueOf(f.Value(s.self))
		}
		out = f.appendValue(appendKey(out, f.Name), v, f.steps)
		if len(out) >= wire.MaxData {
			panic(misnamed("the state exceeds 256 KiB; name less of it"))
		}
	}
	return append(out, '}')
}

// explain turns a panic into an event, or into "" for none. That of an expression may only mean that the server is not set up yet.
func (f *Field) explain(problem any) string {
	field := `the field "` + f.Name + `"`
	if stillHeld > 0 {
		return wire.StateError + field + " panics while it holds a lock; read the server's fields without locking"
	}
	switch p := problem.(type) {
	case locked:
		return ""
	case misnamed:
		return wire.StateError + field + ": " + string(p)
	case wouldWait:
		return wire.StateError + field + " waits for a lock; read the server's fields without locking"
	case error:
		return wire.StateUnread + field + " panics: " + p.Error()
	}
	return wire.StateUnread + field + " panics: " + name(reflect.ValueOf(problem))
}
