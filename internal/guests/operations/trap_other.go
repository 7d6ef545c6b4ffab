//go:build !linux

package operations

import "errors"

func sendNote([]byte) error { return errors.ErrUnsupported }
