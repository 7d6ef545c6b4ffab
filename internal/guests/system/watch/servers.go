//go:build linux

package watch

import (
	"reflect"
	"slices"
	"strconv"
	"unsafe"

	"distsim/internal/guests/system/hooks"
)

// A server is one value of the watched type. A restart makes another.
type server struct {
	number int
	self   any
	value  reflect.Value // the struct
	locks  []lock
	fields map[string]string // as last reported
	state  *stateReader      // nil: GetState is not called

	reported []byte // the latest result of changedState
}

var (
	servers []*server // that have not been stopped
	started int
)

func find(self any) *server {
	for _, s := range slices.Backward(servers) {
		if s.self == self {
			return s
		}
	}
	return nil
}

// newServer returns nil for anything but a pointer to a struct.
func newServer(number int, self any) *server {
	v := reflect.ValueOf(self)
	if v.Kind() != reflect.Pointer || v.Elem().Kind() != reflect.Struct {
		return nil
	}
	return &server{number: number, self: self, value: v.Elem(), locks: locksOf(v.Elem()), fields: map[string]string{}}
}

// add is newServer for one of a test.
func add(number int, self any) *server {
	s := newServer(number, self)
	if s != nil {
		servers = append(servers, s)
	}
	return s
}

// Making begins the course's Make. It returns the number of the new server.
func Making(peers any, me int, persister any) int {
	if !begin() {
		return 0
	}
	defer end()
	saved := 0
	if state := fieldOf(reflect.ValueOf(persister), "raftstate"); state.Kind() == reflect.Slice {
		saved = state.Len()
	}
	fields := []string{strconv.Itoa(me), strconv.Itoa(saved)}
	for _, peer := range reflect.ValueOf(peers).Seq2() {
		fields = append(fields, endOf(peer))
	}
	started++
	addCaller(started, fields[2:])
	emit("start", started, fields...)
	return started
}

// Made ends Make, with the address of its result. readable says whether GetState is safe to call on a copy.
func Made(number int, result any, readable bool) {
	if number == 0 || !begin() {
		return
	}
	defer end()
	s := add(number, reflect.ValueOf(result).Elem().Interface())
	if s == nil {
		return
	}
	if readable {
		s.state = newStateReader(s)
	}
	s.sample(nil)
}

// Stopped begins Kill.
func Stopped(self any) {
	if !begin() {
		return
	}
	defer end()
	if s := find(self); s != nil {
		s.sample(nil)
		reportSilence(s.number)
		emit("stop", s.number)
		servers = slices.DeleteFunc(servers, func(other *server) bool { return other == s })
	}
}

// Enter begins a method of a server that has no Make. Until Leave, the calls of the running goroutine count as the
// server's, and so do all those of the goroutines that it starts.
func Enter(self any) (outer uint32) {
	if !beginDetail() {
		return 0
	}
	defer end()
	tag := hooks.Runtime.Tag()
	outer = *tag
	s := find(self)
	if s == nil {
		s = add(started+1, self)
		if s == nil {
			return outer
		}
		started++
		emit("start", started)
		s.sample(nil)
	}
	*tag = uint32(s.number)
	return outer
}

// Leave ends such a method.
func Leave(self any, outer uint32) {
	if !beginDetail() {
		return
	}
	defer end()
	*hooks.Runtime.Tag() = outer
	if s := find(self); s != nil && len(s.locks) == 0 {
		s.sample(nil)
	}
}

// sample reports what has changed. The running goroutine is about to release a lock, unless that is nil.
func (s *server) sample(released unsafe.Pointer) {
	if hooks.ObservedDetail {
		var changes []string
		eachField(s.value, "", nil, func(name, value string) {
			if s.fields[name] != value {
				s.fields[name] = value
				changes = append(changes, name+"="+value)
			}
		})
		for some := range slices.Chunk(changes, 10) {
			emit("fields", s.number, some...)
		}
	}
	if s.state != nil {
		s.state.read(released)
	}
}
