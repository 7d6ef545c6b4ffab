package delve

import "errors"

var errDetached = errors.New("no debugger is attached; use the command after \"debug:\" in the report, or your IDE's debugger")

// Attached returns an error unless a debugger controls this process.
func Attached() error {
	if !traced() {
		return errDetached
	}
	return nil
}
