package host

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	"distsim/internal/guests"
	"distsim/sim/history"
)

// An audit finds what the clients have recorded in a file, so that it knows the ids which the service has chosen.
const (
	recordedFile = "/etc/sim-recorded.jsonl"
	recordedEnv  = "SIM_RECORDED=" + recordedFile
)

// AuditEnv is the variable that names that file, if the incarnation has it.
func (in Incarnation) AuditEnv() []string {
	if !in.Audits {
		return nil
	}
	return []string{recordedEnv}
}

func (n *node) isAudit() bool {
	return n.account.Audits && n.account.Auditing && n.proc.ID().IsClient()
}

// remember keeps an event of a client for the audit.
func (n *node) remember(r guests.Recorded) {
	if n.account.Audits && !n.account.Auditing {
		r.Node = n.kernel.Name(uint32(n.proc.ID()))
		n.account.Recorded = append(n.account.Recorded, r)
	}
}

var completions = map[history.Outcome]string{history.OK: "ok", history.Failed: "fail", history.Unknown: "info"}

// recordedText is the content of the file: a line of JSON for each event, which begins with the name of its node.
func recordedText(all []guests.Recorded) string {
	var text strings.Builder
	for _, r := range all {
		object := bytes.TrimSpace(r.Line)
		if r.Line == nil {
			object = lineOfCall(r)
		}
		fmt.Fprintf(&text, `{"node":%s,%s`+"\n", asJSON(r.Node), object[bytes.IndexByte(object, '{')+1:])
	}
	return text.String()
}

// lineOfCall spells an event of guest.Do. Its f is the type of its input.
func lineOfCall(r guests.Recorded) []byte {
	f, value := "", r.Output
	if t := reflect.TypeOf(r.Input); t != nil {
		f = strings.ToLower(t.Name())
	}
	if r.Type == "invoke" {
		value = r.Input
	}
	return asJSON(struct {
		Process int             `json:"process"`
		Type    string          `json:"type"`
		F       string          `json:"f"`
		Value   json.RawMessage `json:"value"`
		Error   string          `json:"error,omitempty"`
	}{r.Process, r.Type, f, asJSON(value), r.Error})
}

// asJSON gives a value that JSON cannot hold as its text.
func asJSON(v any) []byte {
	data, err := json.Marshal(v)
	if err != nil {
		return asJSON(fmt.Sprint(v))
	}
	return data
}
