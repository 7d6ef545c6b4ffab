package mistakes

import (
	"reflect"
	"sync"
	"unsafe"

	"distsim/internal/check/mistakes/source"
	"distsim/sim"
)

// A boot is one life of a server.
type boot struct {
	id          sim.NodeID
	incarnation int
}

var closureSuspicions sync.Map // []source.Suspicion, by the address of the code

// noteClosures looks for a closure with state that two boots of servers have got. Reflection cannot read what a
// closure has captured, so its address shows that it is shared, and its source that it changes.
func (w *Watch) noteClosures(id sim.NodeID, node any) {
	if w.Depth < Memory {
		return
	}
	if w.closures == nil {
		w.closures = map[unsafe.Pointer]boot{}
	}
	own := reflect.New(reflect.TypeOf(node)).Elem() // a copy that has an address
	own.Set(reflect.ValueOf(node))
	this := boot{id, int(w.World.Incarnation(id))}
	for _, fn := range appendFuncs(nil, reflect.Indirect(own)) {
		closure := *(*unsafe.Pointer)(fn.Addr().UnsafePointer())
		if first, ok := w.closures[closure]; !ok {
			w.closures[closure] = this
		} else if first != this {
			w.checkClosure(fn.Pointer())
		}
	}
}

func (w *Watch) checkClosure(code uintptr) {
	known, ok := closureSuspicions.Load(code)
	if !ok {
		known, _ = closureSuspicions.LoadOrStore(code, source.SharedClosure(code))
	}
	w.suspect(known.([]source.Suspicion))
}

// appendFuncs adds the functions in a value and in its fields. Like appendRoots, it follows no pointers.
func appendFuncs(all []reflect.Value, v reflect.Value) []reflect.Value {
	switch {
	case v.Kind() == reflect.Func && !v.IsNil():
		return append(all, v)
	case v.Kind() == reflect.Struct && !traitsOf(v.Type()).opaque:
		for _, i := range traitsOf(v.Type()).fields {
			all = appendFuncs(all, v.Field(i))
		}
	}
	return all
}
