//go:build distsim_guest

package build

import "errors"

// observeState keeps Go's parser and type checker out of a guest, which compiles nothing; see guestTag.
func (j *job) observeState() error { return errors.ErrUnsupported }
