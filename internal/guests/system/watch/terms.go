//go:build linux

package watch

import (
	"reflect"
	"slices"
	"strconv"
	"unsafe"
)

// A logText is the JSON of a log's terms. A log is read at each step and mostly only grows, so it is not written anew.
type logText struct {
	entry reflect.Type
	path  []step // to the term, if the test names none
	terms []int64
	text  []byte // with a comma after each term
}

// appendLog takes a slice that is not empty.
func (f *Field) appendLog(out []byte, log reflect.Value, path []step) []byte {
	last := content(log.Index(log.Len() - 1))
	if len(path) == 0 && last.IsValid() {
		path = f.log.pathToTerm(last)
	}
	offset, direct := termOffset(log.Type().Elem(), path)
	if !direct {
		return f.appendList(out, log, path)
	}
	f.log.update(log, offset)
	out = append(append(out, '['), f.log.text...)
	out[len(out)-1] = ']'
	return out
}

func (l *logText) pathToTerm(entry reflect.Value) []step {
	if l.entry != entry.Type() {
		l.entry, l.path = entry.Type(), nil
		if i := numberField(entry, "term"); i >= 0 {
			l.path = []step{{name: l.entry.Field(i).Name}}
		}
	}
	return l.path
}

// termOffset reports whether a path that has been followed leads to a 64-bit field of an entry itself, and where that is.
func termOffset(element reflect.Type, path []step) (offset uintptr, direct bool) {
	if element.Kind() == reflect.Pointer {
		element = element.Elem()
	}
	if len(path) != 1 || path[0].in != element || len(path[0].index) != 1 || path[0].locks {
		return 0, false
	}
	field := element.Field(path[0].index[0])
	integers := []reflect.Kind{reflect.Int, reflect.Int64, reflect.Uint, reflect.Uint64} // a guest has 64 bits
	return field.Offset, slices.Contains(integers, field.Type.Kind())
}

// update gives a nil entry the term 0.
func (l *logText) update(log reflect.Value, offset uintptr) {
	element := log.Type().Elem()
	base, size, indirect := log.UnsafePointer(), element.Size(), element.Kind() == reflect.Pointer
	term := func(i int) int64 {
		entry := unsafe.Add(base, uintptr(i)*size)
		if indirect {
			entry = *(*unsafe.Pointer)(entry)
		}
		if entry == nil {
			return 0
		}
		return *(*int64)(unsafe.Add(entry, offset))
	}
	length := log.Len()
	for i, known := range l.terms {
		if i >= length || term(i) != known {
			l.terms, l.text = l.terms[:0], l.text[:0]
			break
		}
	}
	for i := len(l.terms); i < length; i++ {
		l.terms = append(l.terms, term(i))
		l.text = append(strconv.AppendInt(l.text, term(i), 10), ',')
	}
}
