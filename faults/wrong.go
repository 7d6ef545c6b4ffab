package faults

import (
	"fmt"
	"strings"

	"distsim/internal/plan/planerr"
)

// missing is about a field that is needed.
func missing(field, want string) error { return &planerr.FieldError{Field: field, Want: want} }

// outside is about a field beyond its range.
func outside(field string, got any, want string, args ...any) error {
	return &planerr.FieldError{Field: field, Got: fmt.Sprint(got), Want: fmt.Sprintf(want, args...)}
}

// wrong is about a field that makes no sense as it is.
func wrong(field, why string, args ...any) error {
	return &planerr.FieldError{Field: field, Why: fmt.Sprintf(why, args...)}
}

// within puts an error, if it is one, at some keys.
func within(key string, err error) error {
	if err == nil {
		return nil
	}
	return &planerr.PlaceError{Path: strings.Fields(key), Err: err}
}

// misplaced is about a key of an entry, beside its fault.
func misplaced(key, why string, args ...any) error {
	return &planerr.PlaceError{Path: []string{key}, Err: fmt.Errorf(why, args...)}
}
