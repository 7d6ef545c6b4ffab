//go:build !linux

package guest

import "errors"

// No guest is built for this system.

func replaceMain(func()) {}

func sendNote([]byte) error { return errors.ErrUnsupported }
