package mistakes

import (
	"hash/maphash"
	"reflect"
	"runtime"
	"slices"
	"sync"

	"distsim/internal/check/mistakes/source"
	"distsim/sim"
)

// isUsers reports whether a node or a function is not distsim's own.
func isUsers(node any) bool {
	v := reflect.ValueOf(node)
	if v.Kind() == reflect.Func {
		return !source.IsDistsim(runtime.FuncForPC(v.Pointer()).Name())
	}
	t := v.Type()
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return !source.IsDistsim(t.PkgPath())
}

var reports sync.Map // *source.Report, by a hash of what was scanned

func (w *Watch) readCode(node any, build func() sim.Node, server bool) (goroutines bool) {
	roots := appendRoots(make([]source.Root, 0, 8), reflect.ValueOf(node), 0)
	var constructor uintptr
	if reflect.TypeOf(node).Kind() != reflect.Func {
		constructor = reflect.ValueOf(build).Pointer()
	}
	key := mix(uint64(constructor), maphash.Comparable(hashSeed, server))
	for _, r := range roots {
		key = mix(key, maphash.Comparable(hashSeed, r))
	}
	known, ok := reports.Load(key)
	if !ok {
		report := source.Scan(roots, constructor, server)
		known, _ = reports.LoadOrStore(key, &report)
	}
	report := known.(*source.Report)
	if !slices.Contains(w.code, report) {
		w.code = append(w.code, report)
	}
	w.goroutines = w.goroutines || report.Goroutines
	w.ClientAsserts = w.ClientAsserts || report.Asserts && !server
	w.locks = w.locks || report.Locks
	w.suspect(report.Suspicions)
	return report.Goroutines
}

func (w *Watch) suspect(more []source.Suspicion) {
	for _, s := range more {
		if !slices.Contains(w.Suspicions, s) {
			w.Suspicions = append(w.Suspicions, s)
		}
	}
}

// LibraryCalls lists where the libraries of the nodes may use the real clock or global randomness. It is slow.
func (f *Found) LibraryCalls() (calls []string) {
	for _, report := range f.code {
		for _, call := range report.LibraryCalls() {
			if !slices.Contains(calls, call) {
				calls = append(calls, call)
			}
		}
	}
	return calls
}

// appendRoots adds the types and functions in a node. It reads through the node's own pointer only,
// since parallel runs may be changing what lies behind others.
func appendRoots(roots []source.Root, v reflect.Value, depth int) []source.Root {
	switch v.Kind() {
	case reflect.Interface:
		if v.IsNil() {
			return roots
		}
		return appendRoots(withType(roots, v.Elem().Type()), v.Elem(), depth+1)
	case reflect.Func:
		if !v.IsNil() {
			roots = append(roots, source.Root{Func: v.Pointer()})
		}
	case reflect.Pointer:
		if depth == 0 {
			roots = appendRoots(roots, v.Elem(), depth+1)
		}
	case reflect.Struct:
		if traitsOf(v.Type()).opaque {
			return roots
		}
		for i := range v.NumField() {
			roots = appendRoots(roots, v.Field(i), depth+1)
		}
	}
	if depth == 0 {
		return withType(roots, v.Type())
	}
	return roots
}

func withType(roots []source.Root, t reflect.Type) []source.Root {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if r := (source.Root{Type: t}); traitsOf(t).local && !slices.Contains(roots, r) {
		return append(roots, r)
	}
	return roots
}
