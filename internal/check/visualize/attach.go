package visualize

import (
	"math"
	"slices"

	"distsim/sim/history"
)

// Programs compare, print and encode results, but a specification consists of functions. So those are kept in the
// spare capacity of a slice, which reflect.DeepEqual, fmt, gob and JSON all ignore.

// SourceOnly is the budget with which checker.Linearizable skips the search, and returns one result with a source.
const SourceOnly = math.MinInt64

// Attach returns a copy of a result's operations that carries a source. Cloning it or appending to it drops the source.
func Attach(ops []history.Op, s *Source) []history.Op {
	return append(slices.Clip(ops), history.Op{Input: s})[:len(ops)]
}

// Attached returns the source of a result's operations, or nil.
func Attached(ops []history.Op) *Source {
	if len(ops) == cap(ops) {
		return nil
	}
	spare := ops[len(ops):cap(ops)]
	s, _ := spare[0].Input.(*Source)
	return s
}

// hidden holds a value that reflect.DeepEqual ignores.
type hidden[T any] []T

func hide[T any](value T) hidden[T] { return hidden[T]{value}[:0] }

func (h hidden[T]) value() T { return h[:1][0] }
