package simtest

import (
	"encoding"
	"encoding/gob"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/internal/hunt"
)

// lostFields lists those within a type that package gob drops without an error, or cannot send.
func lostFields(t reflect.Type, path string, seen map[reflect.Type]bool) (lost []string) {
	encodesItself := t.Implements(reflect.TypeFor[gob.GobEncoder]()) || t.Implements(reflect.TypeFor[encoding.BinaryMarshaler]())
	if seen[t] || encodesItself {
		return nil
	}
	switch t.Kind() {
	case reflect.Func, reflect.Chan, reflect.Interface:
		return []string{path}
	case reflect.Map:
		return append(lostFields(t.Key(), path, seen), lostFields(t.Elem(), path, seen)...)
	case reflect.Pointer, reflect.Slice, reflect.Array:
		return lostFields(t.Elem(), path, seen)
	case reflect.Struct:
		seen[t] = true
		for field := range t.Fields() {
			if field.IsExported() {
				lost = append(lost, lostFields(field.Type, path+"."+field.Name, seen)...)
			} else {
				lost = append(lost, path+"."+field.Name)
			}
		}
	}
	return lost
}

func TestAWorkerSendsAllThatASeedAdds(t *testing.T) {
	neverSent := map[reflect.Type]bool{reflect.TypeFor[faults.Plan](): true, reflect.TypeFor[hunt.TestFacts](): true}
	if lost := lostFields(reflect.TypeFor[passed](), "passed", neverSent); len(lost) > 0 {
		t.Errorf("the summary of a test would depend on its workers, since they cannot send %q; export those fields", lost)
	}
	type control struct {
		Sent, unsent int
		Any          []any
	}
	got := lostFields(reflect.TypeOf(control{unsent: 1}), "x", map[reflect.Type]bool{})
	if want := []string{"x.unsent", "x.Any"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheChecksOfRapidAreForeseen(t *testing.T) {
	numbers := rapid.SliceOfN(rapid.Uint64(), 4, 4)
	var latest check
	var n int
	rapid.Check(t, func(t *rapid.T) {
		seed := seedOf(t)
		if n++; n > 2 && seed != latest.next().Seed {
			t.Fatalf("check %d has the seed %d, want %d", n, seed, latest.next().Seed)
		}
		latest = check{seed, seed - latest.Seed}
		if got := numbers.Draw(t, "numbers"); uint64(int(seed)) == seed && !slices.Equal(got, numbers.Example(int(seed))) {
			t.Fatalf("the example of seed %d is not what the check has drawn", seed)
		}
	})
}
