// Package layer tells simlint and its rules where the system layer of guests is.
package layer

import "strings"

// Contains reports whether a package is a part of the system layer.
func Contains(path string) bool {
	return strings.HasPrefix(path+"/", "distsim/sim/guest/internal/system/")
}
