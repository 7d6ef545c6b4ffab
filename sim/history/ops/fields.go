package ops

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Fields sees the fields of an operation one by one: it may read them, to write a plan, or
// write them, to read one. A field at its zero value is left out of a plan, and left alone
// when a plan leaves it out. Names or Amounts without a name are the whole operation, which
// then has no other field: audit: [a1, a2].
type Fields interface {
	Name(name string, v *string)                    // any text: k1
	Int(name string, v *int64)                      // a whole number
	Duration(name string, d *time.Duration)         // 800ms
	Word(name string, v *string, choices ...string) // one of a few
	Flag(name string, v *bool)                      // true, or left out
	Names(name string, v *[]string)                 // [a1, a2]
	Amounts(name string, v *[]Leg)                  // {a1: -30, a4: 30}
}

// FieldError is an error about one field of an operation.
type FieldError struct{ Field, Why string }

// Error is the reason.
func (e *FieldError) Error() string { return e.Why }

// Need is an error, with an example, if a field of op that must be there is empty.
func Need(op Operation, field, value, example string) error {
	if value != "" {
		return nil
	}
	return &FieldError{field, fmt.Sprintf("%s lacks %s; write %s: %s", op.Verb(), field, field, example)}
}

// Field is a field that a plan has to spell.
type Field struct {
	Name  string // "": the value is the whole operation
	Value any    // string, int64, time.Duration, bool, []string or []Leg
}

// FieldsOf lists the fields that are not zero, in the order of a plan.
func FieldsOf(op Operation) []Field {
	var l lister
	op.Fields(&l)
	return l.fields
}

// Clone is a copy of an operation that shares no slice with it.
func Clone(op Operation) Operation { return op.Fields(&lister{}) }

// Fits reports whether a client that was to ask listed has asked op: it may fill in what is
// left out.
func Fits(listed, op Operation) bool {
	if listed.Verb() != op.Verb() || !sameType(listed, op) {
		return false
	}
	has := FieldsOf(op)
	for _, want := range FieldsOf(listed) {
		if !slices.ContainsFunc(has, func(f Field) bool { return fmt.Sprintf("%#v", f) == fmt.Sprintf("%#v", want) }) {
			return false
		}
	}
	return true
}

func sameType(a, b Operation) bool { return fmt.Sprintf("%T", a) == fmt.Sprintf("%T", b) }

// lister collects fields, with copies of their slices.
type lister struct{ fields []Field }

func (l *lister) add(name string, value any, zero bool) {
	if !zero {
		l.fields = append(l.fields, Field{name, value})
	}
}

func (l *lister) Name(name string, v *string) { l.add(name, *v, *v == "") }

func (l *lister) Int(name string, v *int64) { l.add(name, *v, *v == 0) }

func (l *lister) Duration(name string, d *time.Duration) { l.add(name, *d, *d == 0) }

func (l *lister) Word(name string, v *string, _ ...string) { l.add(name, *v, *v == "") }

func (l *lister) Flag(name string, v *bool) { l.add(name, *v, !*v) }

func (l *lister) Names(name string, v *[]string) {
	*v = slices.Clone(*v)
	l.add(name, *v, len(*v) == 0)
}

func (l *lister) Amounts(name string, v *[]Leg) {
	*v = slices.Clone(*v)
	l.add(name, *v, len(*v) == 0)
}

// printed is a key or another name in a printed operation: quoted if it has a control character.
func printed(name string) string {
	if strings.ContainsFunc(name, unicode.IsControl) {
		return strconv.Quote(name)
	}
	return name
}
