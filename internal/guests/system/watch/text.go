//go:build linux

package watch

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/guests/system/wire"
)

// Limits of the text of a value. None of the program's methods is called for it, as one might lock.
const (
	deepest       = 2 // structs inside a server or message
	longestString = 24
	mostElements  = 9
	mostTerms     = 6
)

// behind follows an interface and a pointer.
func behind(v reflect.Value) reflect.Value {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return reflect.Indirect(v)
}

// fieldOf is invalid if there is none.
func fieldOf(v reflect.Value, name string) reflect.Value {
	v = behind(v)
	if v.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	return v.FieldByName(name)
}

// name is text without a limit on strings.
func name(v reflect.Value) string {
	v = behind(v)
	if v.Kind() == reflect.String {
		return strconv.Quote(v.String())
	}
	return text(v)
}

// message has only exported fields, so that it is the same for the caller and the handler.
func message(m any) string {
	v := behind(reflect.ValueOf(m))
	if v.Kind() != reflect.Struct {
		return "{" + text(v) + "}"
	}
	var fields []string
	eachField(v, "", nil, func(name, value string) {
		unexported := func(part string) bool { return part[0] < 'A' || part[0] > 'Z' }
		if !slices.ContainsFunc(strings.Split(name, "."), unexported) {
			fields = append(fields, name+":"+value)
		}
	})
	return "{" + strings.Join(fields, " ") + "}"
}

// eachField visits those of a struct that have a text, and those of the program's structs in it, but for those around it.
func eachField(v reflect.Value, prefix string, around []reflect.Type, visit func(name, value string)) {
	around = append(around, v.Type())
	for i := range v.NumField() {
		f := behind(v.Field(i))
		if f.Kind() == reflect.Struct && ofProgram(f.Type()) && len(around) <= deepest && !slices.Contains(around, f.Type()) {
			eachField(f, prefix+v.Type().Field(i).Name+".", around, visit)
		} else if value := text(f); value != "" {
			visit(prefix+v.Type().Field(i).Name, value)
		}
	}
}

func ofProgram(t reflect.Type) bool { return wire.OfProgram("", t.PkgPath()+"/") }

// text is "" for what says nothing about a protocol, such as a channel or a time.
func text(v reflect.Value) string {
	switch k := v.Kind(); {
	case k == reflect.Invalid, v.Type().PkgPath() == "time":
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10)
	case k == reflect.Bool:
		return strconv.FormatBool(v.Bool())
	case k == reflect.String && v.Len() > longestString:
		return strconv.Quote(v.String()[:longestString] + "…")
	case k == reflect.String:
		return strconv.Quote(v.String())
	case k == reflect.Slice, k == reflect.Array:
		return list(v)
	case k == reflect.Map:
		return "[len " + strconv.Itoa(v.Len()) + "]"
	case v.Type().PkgPath() == "sync/atomic":
		return text(behind(fieldOf(v, "v")))
	}
	return ""
}

// list has a few numbers, or else the length. A list of log entries has their terms too: [len 5, terms 0 1×3 4].
func list(v reflect.Value) string {
	if v.Len() == 0 {
		return "[]"
	}
	first := behind(v.Index(0))
	if first.IsValid() && first.Kind() <= reflect.Uint64 && first.Kind() != reflect.Uint8 && v.Len() <= mostElements {
		var all []string
		for i := range v.Len() {
			all = append(all, text(behind(v.Index(i))))
		}
		return "[" + strings.Join(all, " ") + "]"
	}
	out := "[len " + strconv.Itoa(v.Len())
	if i := numberField(first, "index"); i >= 0 {
		out += " from " + text(first.Field(i))
	}
	if i := numberField(first, "term"); i >= 0 && v.Type().Elem().Kind() != reflect.Interface {
		out += ", terms " + terms(v, i)
	}
	return out + "]"
}

// numberField finds the integer field of a struct whose name has a word. It returns -1 unless there is exactly one.
func numberField(v reflect.Value, word string) int {
	var found []int
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if (v.Field(i).CanInt() || v.Field(i).CanUint()) && strings.Contains(strings.ToLower(v.Type().Field(i).Name), word) {
			found = append(found, i)
		}
	}
	if len(found) != 1 {
		return -1
	}
	return found[0]
}

// terms lists the last runs of equal terms.
func terms(entries reflect.Value, field int) string {
	term := func(i int) int64 {
		entry := reflect.Indirect(entries.Index(i))
		switch {
		case !entry.IsValid():
			return 0
		case entry.Field(field).CanInt():
			return entry.Field(field).Int()
		}
		return int64(entry.Field(field).Uint())
	}
	var runs []string
	end := entries.Len()
	for end > 0 && len(runs) < mostTerms {
		start, last := end-1, term(end-1)
		for start > 0 && term(start-1) == last {
			start--
		}
		runs = append(runs, strings.TrimSuffix(strconv.FormatInt(last, 10)+"×"+strconv.Itoa(end-start), "×1"))
		end = start
	}
	if end > 0 {
		runs = append(runs, "…")
	}
	slices.Reverse(runs)
	return strings.Join(runs, " ")
}
