//go:build !linux

package build

import (
	"errors"
	"os"
)

// lock is never called: no guest is built on this system.
func lock(*os.File) error { return errors.ErrUnsupported }

func checkWritable(string) error { return nil }
func isOwn(os.FileInfo) bool     { return true }
