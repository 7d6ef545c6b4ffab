package guest

import (
	"fmt"
	"sync/atomic"

	"distsim/internal/guests"
	"distsim/internal/guests/operations"
)

// Do records an operation of a client in the history: its input before call runs, and its outcome after.
// An error means that the outcome is unknown, as after a timeout, unless it is wrapped by [Refused]. Do returns
// what call returns. Each goroutine that calls it is a process of its own for the checker.
//
// Input and output reach the checker through encoding/gob. The types of package ops and Go's basic types work
// as they are, and so do all outputs that package checker/service accepts. Pass others to gob.Register in an init
// function. Outside a guest Do only calls the function.
func Do[O any](input any, call func() (O, error)) (O, error) {
	if !inGuest() {
		return call()
	}
	op := operations.Begin(input)
	output, err := call()
	operations.End(op, output, err)
	return output, err
}

// Refused marks an error after which an operation has certainly not taken effect, and never will: for example,
// the server has rejected it, or your own net.Dial has failed before anything was sent. It returns nil for nil.
//
// A client library that retries returns only the error of its last attempt, and an earlier one may have taken effect.
// So "connection refused" from net/http or a database driver proves nothing: return it as it is.
func Refused(err error) error {
	if err == nil {
		return nil
	}
	return guests.Refused{Err: err}
}

// Unique returns a value that no other call returns in the run, such as "c2.17". Unique values in writes let a
// checker tell which write a read has seen.
func Unique() string { return fmt.Sprintf("%s.%d", self, values.Add(1)) }

var values atomic.Uint64
