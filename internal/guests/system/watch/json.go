//go:build linux

package watch

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// This file follows the path of a Field, and writes what it finds as JSON. Package encoding/json reads no unexported
// field, calls the program's methods, and shares its caches with the program.

// misnamed is the panic for a mistake in a Field.
type misnamed string

// locked is the panic for a path through a struct whose mutex is held.
type locked struct{}

// A step is one name of a path, with its place in the latest struct that it was looked up in.
type step struct {
	name   string
	nested bool // it is not the first
	in     reflect.Type
	index  []int
	locks  bool // that struct has some, and is part of a node; a test's server is read as it releases its own
}

// follow is invalid if an embedded pointer is nil.
func (s *step) follow(v reflect.Value) reflect.Value {
	if v.Kind() != reflect.Struct {
		panic(misnamed(v.Type().String() + " is no struct, so it has no field " + s.name))
	}
	if s.in != v.Type() {
		f, ok := v.Type().FieldByName(s.name)
		if !ok {
			panic(misnamed(v.Type().String() + " has no field " + s.name + "; it has " + fieldNames(v.Type())))
		}
		s.in, s.index = v.Type(), f.Index
		s.locks = s.nested && serving != nil && len(locksWithin(v, 0)) > 0
	}
	if s.locks && slices.ContainsFunc(locksWithin(v, 0), lock.held) {
		panic(locked{})
	}
	found, _ := v.FieldByIndexErr(s.index)
	return found
}

func fieldNames(t reflect.Type) string {
	var names []string
	for _, f := range reflect.VisibleFields(t) {
		if f.PkgPath != "sync" {
			names = append(names, f.Name)
		}
	}
	return strings.Join(names, ", ")
}

// content follows pointers, interfaces and the types of sync/atomic. It is invalid for nil.
func content(v reflect.Value) reflect.Value {
	switch k := v.Kind(); {
	case k == reflect.Pointer, k == reflect.Interface:
		return content(v.Elem())
	case k != reflect.Struct, v.Type().PkgPath() != "sync/atomic":
		return v
	}
	inner := v.FieldByName("v")
	switch {
	case v.Type().Name() == "Bool":
		return reflect.ValueOf(inner.Uint() != 0)
	case inner.Kind() == reflect.UnsafePointer: // the first field of a Pointer[T] is a [0]*T
		return content(reflect.NewAt(v.Field(0).Type().Elem().Elem(), inner.UnsafePointer()))
	}
	return content(inner)
}

// appendValue follows the rest of a path in each element of a list or map.
func (f *Field) appendValue(out []byte, v reflect.Value, path []step) []byte {
	v = content(v)
	switch k := v.Kind(); {
	case k == reflect.Invalid:
		return append(out, "null"...)
	case k == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 && !f.Terms && len(path) == 0:
		return appendString(out, string(v.Bytes()))
	case k == reflect.Slice && f.Terms && v.Len() > 0:
		return f.appendLog(out, v, path)
	case k == reflect.Slice, k == reflect.Array:
		return f.appendList(out, v, path)
	case k == reflect.Map:
		return f.appendMap(out, v, path)
	case len(path) > 0:
		return f.appendValue(out, path[0].follow(v), path[1:])
	case k == reflect.String:
		return appendString(out, v.String())
	case k == reflect.Bool, v.CanInt(), v.CanUint():
		return f.appendScalar(out, v)
	case k == reflect.Struct:
		panic(misnamed(v.Type().String() + " is a struct; add one of its fields: " + fieldNames(v.Type())))
	}
	panic(misnamed("a " + v.Type().String() + " cannot be read; name an integer, a string, a bool, or a slice or map of those"))
}

func (f *Field) appendScalar(out []byte, v reflect.Value) []byte {
	value := text(v)
	if value == "" { // of package time
		value = strconv.FormatInt(v.Int(), 10)
	}
	for _, c := range f.Constants {
		if c.Value == value && (c.Type == "" || c.Type == v.Type().String()) {
			return appendString(out, c.Name)
		}
	}
	return append(out, value...)
}

func (f *Field) appendList(out []byte, list reflect.Value, path []step) []byte {
	out = append(out, '[')
	for i := range list.Len() {
		if i > 0 {
			out = append(out, ',')
		}
		out = f.appendValue(out, list.Index(i), path)
	}
	return append(out, ']')
}

// appendMap sorts by key, so that equal states have equal texts.
func (f *Field) appendMap(out []byte, m reflect.Value, path []step) []byte {
	var members []string
	for key, value := range m.Seq2() {
		member := append(appendString(nil, keyText(key)), ':')
		members = append(members, string(f.appendValue(member, value, path)))
	}
	slices.Sort(members)
	return append(out, "{"+strings.Join(members, ",")+"}"...)
}

// keyText joins the parts of a struct or an array with hyphens.
func keyText(key reflect.Value) string {
	var parts []string
	key = content(key)
	switch key.Kind() {
	case reflect.String:
		return key.String()
	case reflect.Struct:
		for i := range key.NumField() {
			parts = append(parts, keyText(key.Field(i)))
		}
	case reflect.Array:
		for i := range key.Len() {
			parts = append(parts, keyText(key.Index(i)))
		}
	default:
		return text(key)
	}
	return strings.Join(parts, "-")
}

func appendKey(object []byte, key string) []byte {
	if object[len(object)-1] != '{' {
		object = append(object, ',')
	}
	return append(appendString(object, key), ':')
}

// appendString keeps different strings different, also those that are not UTF-8: what cannot be printed
// becomes an escape sequence of Go.
func appendString(out []byte, s string) []byte {
	unprintable := func(r rune) bool { return r == '\uFFFD' || !strconv.IsPrint(r) }
	if strings.ContainsFunc(s, unprintable) {
		s = strconv.Quote(s)
	}
	return strconv.AppendQuote(out, s)
}
