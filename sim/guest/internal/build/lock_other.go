//go:build !linux

package build

import (
	"errors"
	"os"
)

// lock is never called: no guest is built on this system.
func lock(*os.File) error { return errors.ErrUnsupported }
