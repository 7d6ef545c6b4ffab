package checker_test

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"distsim/checker"
	"distsim/sim/history"
)

type (
	give  struct{ Value int }
	given struct{ Value int }
)

// registerAccepting is a register whose reads may also return the wildcard.
func registerAccepting(wildcard any) porcupine.Model {
	return fromZero(func(s, in, out any) (bool, any) {
		if write, ok := in.(give); ok {
			return true, write.Value
		}
		return out == wildcard || out == given{s.(int)} || out == s, s
	})
}

func queueModel(clone func([]int) []int) porcupine.Model {
	return porcupine.Model{Init: func() any { return make([]int, 0, 8) }, Equal: reflect.DeepEqual, Step: func(s, in, out any) (bool, any) {
		items := s.([]int)
		switch add, ok := in.(give); {
		case ok:
			return true, append(clone(items), add.Value)
		case len(items) == 0:
			return out == history.Unknown || out == given{}, items
		case out == history.Unknown || out == given{items[0]}:
			return true, items[1:]
		}
		return false, items
	}}
}

func mapModel(clone func(map[int]int) map[int]int) porcupine.Model {
	return porcupine.Model{Init: func() any { return map[int]int{} }, Equal: reflect.DeepEqual, Step: func(s, in, out any) (bool, any) {
		values := clone(s.(map[int]int))
		if write, ok := in.(give); ok {
			values[0] = write.Value
			return true, values
		}
		return out == given{values[0]}, values
	}}
}

func itself[T any](x T) T { return x }

func TestMistakesOfAModelAreNamed(t *testing.T) {
	const lost = history.Unknown
	one, two, none := give{1}, give{2}, given{}
	emptied := inTurn(one, none, "get", lost, "get", none)
	late := inTurn(one, lost, two, lost, "get", given{1}, "get", given{2})
	for name, c := range map[string]struct {
		model         porcupine.Model
		unknown       any
		h             []history.Op
		verdict, note string // a part of the error or doubt
	}{
		"plain register":       {registerAccepting(lost), none, emptied, "violated", ""},
		"advice followed":      {registerAccepting(lost), lost, emptied, "violated", ""},
		"true zero":            {registerAccepting(lost), none, inTurn("get", none, one, none, "get", given{1}), "holds", ""},
		"zero as wildcard":     {registerAccepting(none), none, emptied, "holds", "a wrong answer can pass"},
		"nil as wildcard":      {registerAccepting(nil), nil, inTurn(one, nil, "get", nil), "holds", "a wrong answer can pass"},
		"writes return nil":    {registerAccepting(nil), nil, inTurn(one, nil, "get", 1, two, nil), "holds", ""},
		"cache miss":           {registerAccepting(none), lost, emptied, "holds", ""},
		"dequeue rejected":     {queueModel(slices.Clone), none, emptied, "error", "Step rejected c1#2 get"},
		"dequeue with marker":  {queueModel(slices.Clone), lost, emptied, "holds", ""},
		"item lost":            {queueModel(slices.Clone), lost, inTurn(one, none, "get", none), "violated", ""},
		"slice shared":         {queueModel(itself), lost, late, "error", "must not share memory"},
		"slice cloned":         {queueModel(slices.Clone), lost, late, "holds", ""},
		"map modified":         {mapModel(itself), lost, late, "error", "Step modified the state"},
		"map modified in turn": {mapModel(itself), lost, inTurn(one, none, "get", given{1}), "holds", "Step modified the state"},
		"map cloned":           {mapModel(maps.Clone), lost, late, "holds", ""},
	} {
		results, err := checker.Porcupine(c.h, c.model, 0, c.unknown)
		r := checker.Merge(results)
		verdict, note := fmt.Sprint(r.Verdict), doubtOf(r)
		if err != nil {
			verdict, note = "error", err.Error()
		}
		if verdict != c.verdict || !strings.Contains(note, c.note) || c.note == "" && note != "" || strings.Contains(r.Detail, "Step") {
			t.Errorf("%s: got %s (%s) with %q; want %s with %q", name, verdict, r.Detail, note, c.verdict, c.note)
		}
	}
}

// The search tries only one of several equal operations, also if their output is nil.
func TestEqualUnknownOperationsOfAModelAreCheap(t *testing.T) {
	counter := fromZero(func(s, _, out any) (bool, any) { return out == nil || out == s.(int)+1, s.(int) + 1 })
	h := inTurn(append(slices.Repeat([]any{"inc", history.Unknown}, 30), "inc", 99)...)
	if r := mustCheck(t, h, counter, 1000); r.Verdict != checker.Violated {
		t.Error(r.Detail)
	}
}
