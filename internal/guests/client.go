package guests

import "errors"

// NodeEnv is the variable that tells a Go guest its node and incarnation, as in c2 or c2r3.
const NodeEnv = "DISTSIM_NODE"

// LingerEnv is set for a client of package protocoltest if its process is to outlive its operations.
const LingerEnv = "DISTSIM_LINGER"

// Refused is the result of guest.Refused.
type Refused struct{ Err error }

func (r Refused) Error() string { return r.Err.Error() }
func (r Refused) Unwrap() error { return r.Err }

// IsRefused reports whether an operation with this error has certainly had no effect.
func IsRefused(err error) bool { return errors.As(err, new(Refused)) }
