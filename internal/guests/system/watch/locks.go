//go:build linux

package watch

import (
	"reflect"
	"slices"
	"strconv"
	"sync"
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/hooks"
)

// A lock is a field of a server that is a Mutex or RWMutex, or points to one.
type lock struct {
	field   int
	address unsafe.Pointer
	kind    reflect.Type
}

func locksOf(v reflect.Value) (all []lock) {
	for i := range v.NumField() {
		f := reflect.Indirect(v.Field(i))
		if f.IsValid() && (f.Type() == reflect.TypeFor[sync.Mutex]() || f.Type() == reflect.TypeFor[sync.RWMutex]()) {
			all = append(all, lock{i, f.Addr().UnsafePointer(), f.Type()})
		}
	}
	return all
}

// locksWithin also has those of the program's structs that are part of one, or that it embeds by a pointer.
func locksWithin(v reflect.Value, depth int) []lock {
	if !v.CanAddr() || !ofProgram(v.Type()) && depth > 0 || depth > deepest {
		return nil
	}
	all := locksOf(v)
	for i := range v.NumField() {
		f := v.Field(i)
		if f.Kind() == reflect.Pointer && !f.IsNil() && v.Type().Field(i).Anonymous {
			f = f.Elem()
		}
		if f.Kind() == reflect.Struct {
			all = append(all, locksWithin(f, depth+1)...)
		}
	}
	return all
}

// held reports whether a writer has the lock. An RWMutex begins with the Mutex of its writers.
func (l lock) held() bool { return *(*int32)(l.address)&1 != 0 }

// locks is the type of hooks.Locks.
type locks interface {
	Acquired(lock unsafe.Pointer, shared bool, goroutine uint64, pc uintptr)
	Released(lock unsafe.Pointer, shared bool, goroutine uint64)
	Wait(lock unsafe.Pointer, why hooks.LockWait)
	Woken()
}

// acquired are the locks that the running GetState has taken.
var acquired []uintptr

// stillHeld counts those that it has not released.
var stillHeld int

// lockWatcher samples a server whenever one of its locks is released. The system layer sees no lock of an observation.
type lockWatcher struct{ locks }

func (w lockWatcher) Acquired(address unsafe.Pointer, shared bool, goroutine uint64, pc uintptr) {
	if inside {
		acquired = append(acquired, uintptr(address))
		stillHeld++
		return
	}
	w.locks.Acquired(address, shared, goroutine, pc)
}

func (w lockWatcher) Released(address unsafe.Pointer, shared bool, goroutine uint64) {
	if inside {
		stillHeld--
		return
	}
	w.locks.Released(address, shared, goroutine)
	for _, s := range servers {
		for _, l := range s.locks {
			if l.address == address && !shared && begin() {
				s.sample(address)
				end()
			}
		}
	}
}

// wouldWait is the panic that ends a GetState which needs a lock that is held.
type wouldWait struct{}

func (w lockWatcher) Wait(address unsafe.Pointer, why hooks.LockWait) {
	if inside {
		panic(wouldWait{})
	}
	w.locks.Wait(address, why)
}

type getter interface{ GetState() (int, bool) }

// A stateReader calls GetState on a shallow copy of a server. Only the lock that is being released is freed in the
// copy, so it reads nothing that the test could not have read.
type stateReader struct {
	server *server
	copy   reflect.Value

	term         int
	leads, known bool
	releases     int // that it has seen
}

func newStateReader(s *server) *stateReader {
	if _, ok := s.self.(getter); !ok || len(s.locks) == 0 {
		emit("off", s.number, "the server has no sync.Mutex or sync.RWMutex among its fields, or no GetState")
		return nil
	}
	return &stateReader{server: s, copy: reflect.New(s.value.Type()).Elem()}
}

func (r *stateReader) turnOff(why string) {
	r.server.state = nil
	emit("off", r.server.number, why)
}

func (r *stateReader) read(released unsafe.Pointer) {
	if released != nil {
		r.releases++
	}
	locks := r.refresh(released)
	if locks == nil {
		return
	}
	term, leads, ok := r.call()
	changed := ok && (!r.known || term != r.term || leads != r.leads)
	switch {
	case ok && len(acquired) > 0 && !slices.ContainsFunc(acquired, func(lock uintptr) bool { return slices.Contains(locks, lock) }):
		r.turnOff("GetState uses a lock that is no field of the server")
	case changed && r.known && r.releases == 0:
		r.turnOff("the state of the server changes without its mutex")
	case changed:
		r.term, r.leads, r.known = term, leads, true
		reportSilence(r.server.number)
		emit("state", r.server.number, strconv.Itoa(term), strconv.FormatBool(leads))
	}
	if ok {
		r.server.reportNamed(changed)
	}
}

// refresh copies the server, and returns the locks of the copy. It returns nil if another lock is held or awaited,
// whose release will be sampled.
func (r *stateReader) refresh(released unsafe.Pointer) (locks []uintptr) {
	if hooks.Runtime.Hide != nil { // for the race detector, a lock that is used again would order its users
		r.copy = reflect.New(r.copy.Type()).Elem()
	}
	r.copy.Set(r.server.value)
	for _, l := range r.server.locks {
		f := r.copy.Field(l.field)
		own := unsafe.Pointer(f.UnsafeAddr())
		if f.Kind() == reflect.Pointer {
			clone := reflect.New(l.kind)
			clone.Elem().Set(reflect.NewAt(l.kind, l.address).Elem())
			*(*unsafe.Pointer)(own) = clone.UnsafePointer()
			own = clone.UnsafePointer()
		}
		if l.address == released {
			clear(unsafe.Slice((*byte)(own), l.kind.Size())) // a lock has no pointers
		} else if *(*int32)(own) != 0 {
			return nil
		}
		locks = append(locks, uintptr(own))
	}
	return locks
}

// call discards what GetState prints.
func (r *stateReader) call() (term int, leads, ok bool) {
	usual := hooks.Syscall
	hooks.Syscall = discard
	defer func() {
		hooks.Syscall = usual
		if problem := recover(); problem != nil && problem != (wouldWait{}) {
			r.turnOff("GetState panics on a copy of the server")
		}
	}()
	acquired = acquired[:0]
	term, leads = r.copy.Addr().Interface().(getter).GetState()
	return term, leads, true
}

// discard lets a write succeed without an effect. No file exists for other system calls.
func discard(c *hooks.Call) (result, errno uintptr) {
	if c.Trap == syscall.SYS_WRITE {
		return c.Args[2], 0
	}
	return 0, uintptr(syscall.ENOENT)
}
