// Package watch is copied into each submission. It ends a process that takes too much memory or time, and names the
// package variables that the tests have changed. It may import only the standard library.
package watch

import (
	"fmt"
	"maps"
	"os"
	"reflect"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strings"
	"sync"
	"time"
)

// The lines that this package prints.
const (
	OutOfMemory = "simctl watch: out of memory"
	OutOfTime   = "simctl watch: out of time"
	Changed     = "simctl watch: changed " // and the name of a variable
	Finished    = "simctl watch: finished"
)

// MaxMemory is how many bytes a submission may use.
const MaxMemory = 2 << 30

// Env is set in the process of a submission. Its value is the time limit.
const Env = "SIMCTL_WATCH"

// verdicts is the real standard output. Package testing replaces os.Stdout while an example runs.
var verdicts = os.Stdout

// This runs before the submission initializes its own variables.
func init() {
	if timeout, err := time.ParseDuration(os.Getenv(Env)); err == nil {
		debug.SetMaxStack(64 << 20)
		debug.SetMemoryLimit(MaxMemory * 3 / 4)
		go enforceLimits(timeout)
	}
}

func enforceLimits(timeout time.Duration) {
	began := time.Now()
	used := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	for range time.Tick(20 * time.Millisecond) {
		metrics.Read(used)
		switch {
		case used[0].Value.Uint64() > MaxMemory:
			say(OutOfMemory)
			os.Exit(1)
		case busyTime(time.Since(began)) > timeout:
			say(OutOfTime)
			os.Exit(1)
		}
	}
}

func say(line string) { fmt.Fprintln(verdicts, "\n"+line) }

type variable struct {
	name  string
	value reflect.Value
	first string
}

var variables []variable

// Variables records the present values of variables, which are given as pointers.
func Variables(pointers map[string]any) {
	for _, name := range slices.Sorted(maps.Keys(pointers)) {
		value := reflect.ValueOf(pointers[name])
		variables = append(variables, variable{name, value, describe(value, nil)})
	}
}

// Finish prints the variables that have changed, and that the tests have run to their end.
func Finish() {
	for _, v := range variables {
		if describe(v.value, nil) != v.first {
			say(Changed + v.name)
		}
	}
	say(Finished)
}

// describe is a text of all that a value leads to. The addresses above it end a cycle.
func describe(v reflect.Value, above []uintptr) string {
	if kind := v.Kind(); kind == reflect.Pointer || kind == reflect.Map {
		if slices.Contains(above, v.Pointer()) && len(above) > 1 {
			return "cycle"
		}
		above = append(slices.Clip(above), v.Pointer())
	}
	var parts []string
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		return describe(v.Elem(), above)
	case reflect.Struct:
		if isBookkeeping(v.Type()) {
			return ""
		}
		for i := range v.NumField() {
			parts = append(parts, describe(v.Field(i), above))
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			parts = append(parts, describe(v.Index(i), above))
		}
	case reflect.Map:
		for entry := v.MapRange(); entry.Next(); {
			parts = append(parts, describe(entry.Key(), above)+":"+describe(entry.Value(), above))
		}
		slices.Sort(parts)
	case reflect.Chan:
		return fmt.Sprint(v.Len())
	default:
		return fmt.Sprint(v)
	}
	return "{" + strings.Join(parts, ",") + "}"
}

// isBookkeeping reports whether a type of the standard library changes by itself when it is used.
func isBookkeeping(t reflect.Type) bool {
	return t == reflect.TypeFor[os.File]() || t == reflect.TypeFor[strings.Replacer]() || t == reflect.TypeFor[sync.Mutex]()
}
