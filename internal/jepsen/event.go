package jepsen

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
)

// A Call is the input of an operation that has no type in package ops.
type Call struct {
	F          string
	Key, Value JSON
	Final      bool // "final?"
	Rewind     bool // "seek-to-beginning?"
}

// String prints the operation as a call: add(k1,5).
func (c Call) String() string {
	var args []string
	if !c.Key.IsNull() {
		args = append(args, c.Key.text())
	}
	if !c.Value.IsNull() {
		args = append(args, string(c.Value))
	}
	return c.F + "(" + strings.Join(args, ",") + ")"
}

// A Reply is the output of a [Call].
type Reply struct {
	Value JSON
	Saw   JSON // what a compare-and-set has found that did not write; otherwise empty
	Final bool // "final?"

	echo bool // the value is the argument of a write
}

// String prints the value, or what was found.
func (r Reply) String() string {
	switch {
	case r.Saw != "":
		return "found " + string(r.Saw)
	case r.Value == "" || r.echo:
		return "ok"
	}
	return string(r.Value)
}

// An Event is a line of a history in JSON.
type Event struct {
	Process string
	Type    string // invoke, ok, fail or info
	Call
	Saw   JSON
	Error string
}

// ParseEvent reads a line. ok is false for one that is empty, a comment, a version line, or about a nemesis. An error
// completes the sentence "a program wrote this line, but".
func ParseEvent(line []byte) (e Event, ok bool, err error) {
	line = bytes.TrimSpace(line)
	if len(line) == 0 || line[0] == '#' || bytes.HasPrefix(line, []byte("//")) {
		return e, false, nil
	}
	const want = `write one object a line, such as {"process":0,"type":"invoke","f":"get","key":"a"}`
	var raw map[string]json.RawMessage
	if err := json.Unmarshal(line, &raw); errors.As(err, new(*json.SyntaxError)) {
		return e, false, fmt.Errorf("that is not JSON (%v); %s", err, want)
	} else if raw == nil {
		return e, false, errors.New("that is not an object; " + want)
	}
	if raw["version"] != nil && raw["process"] == nil && raw["type"] == nil && raw["f"] == nil {
		return e, false, CheckVersion(raw["version"])
	}
	field := func(name string) JSON { return normal(raw[name]) }
	word := func(name string) string {
		text, _ := field(name).decode().(string)
		return strings.TrimPrefix(strings.ToLower(strings.TrimSpace(text)), ":")
	}
	e = Event{Process: field("process").text(), Type: word("type"), Saw: field("saw"), Error: field("error").text()}
	e.Call = Call{word("f"), field("key"), field("value"), field("final?") == "true", field("seek-to-beginning?") == "true"}
	switch {
	case strings.TrimPrefix(e.Process, ":") == "nemesis":
		return e, false, nil
	case e.Process == "":
		return e, false, errors.New(`it has no "process"; give each thread or task a number or a name of its own`)
	case e.Type != "invoke" && e.Type != "ok" && e.Type != "fail" && e.Type != "info":
		return e, false, errors.New(`its "type" must be "invoke", and then "ok", "fail" (no effect) or "info" (unknown outcome)`)
	case e.F == "":
		return e, false, errors.New(`it has no "f"; name the operation in both of its lines, as in "f":"get"`)
	}
	return e, true, nil
}
