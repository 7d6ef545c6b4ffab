// Package layer tells simlint and its rules where the system layer of guests is.
package layer

import (
	"strings"

	"distsim/internal/self"
)

// Contains reports whether a package is a part of the system layer.
func Contains(path string) bool {
	return strings.HasPrefix(path+"/", self.Prefix+"internal/guests/system/")
}
