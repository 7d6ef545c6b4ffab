package host

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/guests/system/wire"
)

// assertionStream is the descriptor number under which writes to wire.AssertionDevice arrive.
const assertionStream = 3

// maxAssertion limits a line of that stream. The details of an assertion can be of any size.
const maxAssertion = 16 << 20

// cgoAdvice is an assertion by which the SDK itself recommends cgo, which only Antithesis needs.
const cgoAdvice = "Go application under test compiled with CGO enabled"

// An sdkRecord is a line of that stream. Guidance and the events of a program have none of these fields.
type sdkRecord struct {
	Assertion *assertion      `json:"antithesis_assert"`
	Version   json.RawMessage `json:"antithesis_sdk"`
	Setup     json.RawMessage `json:"antithesis_setup"`
	Shell     json.RawMessage `json:"distsim_shell"`
}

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

// The variables that say where assertions go: that of the SDKs, and that of programs which write the records themselves.
const sdkOutput, outputDir = "ANTITHESIS_SDK_LOCAL_OUTPUT=", "ANTITHESIS_OUTPUT_DIR="

var assertionEnv = [...][2]string{{sdkOutput, sdkOutput + wire.AssertionDevice}, {outputDir, wire.AssertionDirEnv}}

// withAssertions adds those that are not set. An empty sdkOutput turns both off.
func withAssertions(env []string) []string {
	if slices.Contains(env, sdkOutput) {
		return env
	}
	env = slices.Clone(env)
	for _, v := range assertionEnv {
		if !slices.ContainsFunc(env, func(set string) bool { return strings.HasPrefix(set, v[0]) }) {
			env = append(env, v[1])
		}
	}
	return env
}

// divertedAssertions lists those that name a place which the simulator does not read.
func divertedAssertions(env []string) (diverted []string) {
	for _, set := range env {
		for _, v := range assertionEnv {
			if strings.HasPrefix(set, v[0]) && set != v[0] && set != v[1] {
				diverted = append(diverted, set)
			}
		}
	}
	return diverted
}

func (n *node) checkDiverted() {
	for _, v := range n.spec.Diverted {
		n.raise(doubt.New(doubt.BadRecording, "remove that variable", "has %s, so the assertions that it writes there are not checked", v))
	}
}

// assertions reads what a thread has written to the device.
func (n *node) assertions(writer int64, data []byte) {
	for piece := range bytes.Lines(data) {
		if n.ended {
			return
		}
		line := n.records.add(writer, piece)
		var record sdkRecord
		switch {
		case n.records.size+len(line) > maxAssertion:
			n.fail("panic", fmt.Sprintf("%s wrote an Antithesis assertion of more than %d MiB; give it fewer details", n.spec.Name, maxAssertion>>20), "")
		case len(bytes.TrimSpace(line)) == 0:
		default:
			if err := json.Unmarshal(withFiniteNumbers(line), &record); err != nil {
				n.fail("panic", fmt.Sprintf("%s wrote %.80q, which is not a record of the Antithesis SDK: %v", n.spec.Name, n.settings.Secrets.Mask(line), err), "")
			} else {
				n.takeRecord(&record)
			}
		}
	}
}

func (n *node) takeRecord(r *sdkRecord) {
	if r.Assertion != nil && r.Assertion.Message == cgoAdvice {
		return
	}
	if a := r.Assertion; a != nil {
		var compact bytes.Buffer
		_ = json.Compact(&compact, a.Details) // it has been parsed, or is missing
		a.Details = n.settings.Secrets.Mask(compact.Bytes())
		a.Message = n.settings.Secrets.MaskString(a.Message)
	}
	if n.spec.Container != nil {
		n.recordOfService(r)
	}
	if r.Assertion != nil {
		n.assert(r.Assertion)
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

// assert makes a property of Always and Unreachable, and a coverage point of Sometimes and Reachable.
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
	text := "the assertion " + what
	if at := a.Location; at.Line > 0 { // Java knows it only after instrumentation
		text = fmt.Sprintf("the assertion at %s:%d %s", path.Base(at.File), at.Line, what)
	}
	if details := string(a.Details); details != "" && details != "null" && details != "{}" {
		text += fmt.Sprintf(", with %.1000s", details)
	}
	return text
}
