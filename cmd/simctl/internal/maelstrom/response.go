package maelstrom

import (
	"fmt"
	"slices"

	"distsim/sim/history"
)

// checkResponse checks the keys that all of Maelstrom's schemas share, and that the others are those wanted.
func checkResponse(kind string, response fields, want []string) error {
	if response.text("type") == "error" {
		code, _ := response.integer("code")
		return &rpcError{code, response.text("text")}
	}
	if response.text("type") != kind+"_ok" {
		return malformed("its type is %s, not %q", brief(canonical(response["type"])), kind+"_ok")
	}
	for _, key := range want {
		if response[key] == nil {
			return malformed("it has no key %q", key)
		}
	}
	if key, ok := response.unknownKey(append(want, "type", "msg_id", "in_reply_to")...); ok {
		return malformed("it has the key %q, which Maelstrom does not allow in %s_ok", brief(key), kind)
	}
	if id := response["msg_id"]; id != nil && !isInteger(id) {
		return wrongValue(response, "msg_id", "an integer, or no such key")
	}
	return nil
}

// rpcError is a response of the type error.
type rpcError struct {
	code int64
	text string
}

func (e *rpcError) Error() string { return fmt.Sprintf("error %d: %s", e.code, brief(e.text)) }

// definite reports whether the code promises that the operation has not happened and never will.
func (e *rpcError) definite() bool {
	return slices.Contains([]int64{1, notSupported, 11, 12, 14, keyDoesNotExist, 21, preconditionFailed, 30}, e.code)
}

// malformedResponse leaves the outcome of an operation unknown.
type malformedResponse struct {
	op  history.ID
	why string
}

func (e *malformedResponse) Error() string { return "a malformed response: " + e.why }

func malformed(format string, args ...any) error {
	return &malformedResponse{why: fmt.Sprintf(format, args...)}
}

// wrongValue is the error for a key whose value has the wrong shape.
func wrongValue(response fields, key, want string) error {
	return malformed("%q is %s; want %s", key, brief(string(response[key])), want)
}
