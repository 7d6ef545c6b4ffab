package faults

import (
	"strconv"

	"distsim/internal/plan/planerr"
)

func entryError(i int, e Entry, err error) error {
	var kind Kind
	if e.Fault != nil {
		kind = e.Fault.Kind()
	}
	return &planerr.EntryError{Index: i, Kind: string(kind), Err: err}
}

// below puts the place of an error below some keys.
func below(err *planerr.PlaceError, keys ...string) error {
	if err == nil {
		return nil
	}
	return &planerr.PlaceError{Path: append(keys, err.Path...), Err: err.Err}
}

func item(i int) string { return strconv.Itoa(i) }
