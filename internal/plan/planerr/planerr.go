// Package planerr says which part of a plan is wrong, or had no effect. Package planfile turns that into a line of the file.
package planerr

import (
	"errors"
	"fmt"
	"strconv"
)

// EntryError says which fault of a list is wrong, counted from 0, and why.
type EntryError struct {
	Index int
	Kind  string
	Err   error
}

// Error counts the faults from 1, as people do.
func (e *EntryError) Error() string {
	return fmt.Sprintf("fault %d (%s): %v", e.Index+1, e.Kind, e.Err)
}

// Path is the place of the error in a plan, as far down as is known.
func (e *EntryError) Path() []string {
	path := []string{"faults", strconv.Itoa(e.Index)}
	return append(path, PathOf(e.Kind, e.Err)...)
}

// Unwrap is the reason alone.
func (e *EntryError) Unwrap() error { return e.Err }

// PlaceError is an error about one place of a plan, or of one of its faults: the keys
// that lead there, list items by their number from 0.
type PlaceError struct {
	Path []string // overrides, 2, message, to
	Err  error
}

// Error is the reason alone: whoever has the file knows the line.
func (e *PlaceError) Error() string { return e.Err.Error() }

// Unwrap is the reason.
func (e *PlaceError) Unwrap() error { return e.Err }

// PathOf is where in an entry an error about it lies, as far as is known.
func PathOf(kind string, err error) []string {
	var place *PlaceError
	var field *FieldError
	switch {
	case errors.As(err, &place):
		return place.Path
	case errors.As(err, &field):
		return []string{kind, field.Field}
	default:
		return nil
	}
}

// FieldError is an error about one field of a fault.
type FieldError struct {
	Field string
	Got   string // what it is; "": it is missing, or none
	Want  string // what it should be: 1 … 1000000
	Why   string // instead of both: what is wrong, as a sentence
}

// Error names the field.
func (e *FieldError) Error() string {
	switch {
	case e.Why != "":
		return e.Why
	case e.Got == "":
		return fmt.Sprintf("%s is missing: %s", e.Field, e.Want)
	default:
		return fmt.Sprintf("%s is %s, want %s", e.Field, e.Got, e.Want)
	}
}

// Unapplied is a part of a plan that a run has not been touched by, and why. Whoever
// wrote the plan by hand wants to know: an experiment whose fault never struck shows
// nothing. Of drawn faults some always find nobody.
type Unapplied struct {
	Key   string // of the plan: faults, overrides, workload or reseed
	Index int    // in that list, from 0
	What  string // the part, nearly as a plan spells it
	Why   string
}

// String counts from 1, as people do: fault 2 (crash: {target: n1} at 100s): the run
// was over at 6.3s.
func (u Unapplied) String() string { return fmt.Sprintf("%s (%s): %s", u.Part(), u.What, u.Why) }

// Part is the beginning of String, such as "fault 2".
func (u Unapplied) Part() string {
	name := map[string]string{"faults": "fault", "overrides": "override", "workload": "operation"}[u.Key]
	if name == "" {
		return u.Key
	}
	return fmt.Sprintf("%s %d", name, u.Index+1)
}
