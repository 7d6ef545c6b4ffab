package host

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"

	"distsim/internal/guests"
)

// assertionStream is the descriptor number under which writes to wire.AssertionDevice arrive.
const assertionStream = 3

// maxAssertion limits a line of that stream. The details of an assertion can be of any size.
const maxAssertion = 16 << 20

// cgoAdvice is an assertion by which the SDK itself recommends cgo, which only Antithesis needs.
const cgoAdvice = "Go application under test compiled with CGO enabled"

// An assertion is a record in the local output of the Antithesis SDK. It writes one when an assertion is
// first true, and one when it is first false. Its instrumentor adds one without Hit for each, at the start.
type assertion struct {
	Type      string          `json:"assert_type"` // always, sometimes or reachability
	Message   string          `json:"message"`
	Hit       bool            `json:"hit"`
	MustHit   bool            `json:"must_hit"`
	Condition bool            `json:"condition"`
	Details   json.RawMessage `json:"details"`
	Location  struct {
		File string `json:"file"`
		Line int    `json:"begin_line"`
	} `json:"location"`
}

// assertions reads what the guest has written to the device.
func (n *node) assertions(data []byte) {
	for line := range bytes.Lines(data) {
		switch n.assertion = append(n.assertion, line...); {
		case n.ended:
		case len(n.assertion) > maxAssertion:
			n.fail("panic", fmt.Sprintf("%s wrote an Antithesis assertion of more than %d MiB; give it fewer details", n.spec.Name, maxAssertion>>20), "")
		case line[len(line)-1] == '\n':
			var record struct {
				Assertion *assertion `json:"antithesis_assert"` // nil: guidance, a lifecycle event or the version
			}
			if err := json.Unmarshal(n.assertion, &record); err != nil {
				n.fail("panic", fmt.Sprintf("%s wrote %.80q, which is not a record of the Antithesis SDK: %v", n.spec.Name, n.assertion, err), "")
			} else if a := record.Assertion; a != nil && a.Message != cgoAdvice {
				n.assert(a)
			}
			n.assertion = n.assertion[:0]
		}
	}
}

// sdkFailure begins what the SDK logs if it cannot use its output. It then discards all records.
var sdkFailure = []byte("[* antithesis-sdk-go *] Failed to ")

// checkSDK looks for that in a write to the log.
func (n *node) checkSDK(data []byte) {
	if at := bytes.Index(data[:min(len(data), 64)], sdkFailure); at >= 0 {
		n.fail("assertions", fmt.Sprintf("the assertions of %s cannot be checked, as its Antithesis SDK has logged %.200q", n.spec.Name, bytes.TrimSpace(data[at:])), "")
	}
}

// assert makes a property of Always and Unreachable, and a coverage probe of Sometimes and Reachable.
func (n *node) assert(a *assertion) {
	name := fmt.Sprintf("%.200s", a.Message)
	switch probe := a.Type != "always" && a.MustHit; {
	case probe && a.Hit && a.Condition:
		n.proc.Reached(name)
	case probe:
		n.proc.Reached(guests.NotYet + name)
	case a.Hit && a.Type == "reachability":
		n.fail("unreachable: "+name, a.describe("was reached"), "")
	case a.Hit && !a.Condition:
		n.fail("always: "+name, a.describe("is false"), "")
	}
}

func (a *assertion) describe(what string) string {
	text := fmt.Sprintf("the assertion at %s:%d %s", path.Base(a.Location.File), a.Location.Line, what)
	if details := string(a.Details); details != "" && details != "null" && details != "{}" {
		text += fmt.Sprintf(", with %.1000s", details)
	}
	return text
}
