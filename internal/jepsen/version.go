package jepsen

import (
	"encoding/json"
	"fmt"
	"strconv"
)

// version is the latest version of histories in JSON. A history without a version line has version 1.
const version = 1

// CheckVersion checks the value of a version line: an object with "version", and without "process", "type" and "f".
// The version needs a line of its own, because an operation may have further fields of any name.
func CheckVersion(value json.RawMessage) error {
	n, err := strconv.Atoi(normal(value).text())
	switch {
	case err != nil || n < 1:
		return fmt.Errorf(`the version of a history must be a positive whole number, as in {"version":%d}`, version)
	case n > version:
		return fmt.Errorf("the history has version %d, and this distsim reads only up to version %d; use a newer distsim, or a recorder for version %[2]d", n, version)
	}
	return nil
}
