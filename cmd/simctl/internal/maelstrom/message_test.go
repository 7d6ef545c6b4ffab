package maelstrom

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"testing"
	"unicode/utf8"

	"distsim/internal/guests/container"
)

func FuzzSplitAgreesWithUnmarshal(f *testing.F) {
	for _, line := range []string{
		`{}`, ` { "a" : [1, {"b": "}"}] , "\u0061b":null } ` + "\r", `{"a":1,"a":2}`, `{"A":1e999,"a":"\ud800"}`, `[1]`, `null`, `"a"`,
		``, `{`, `{"a"}`, `{"a":}`, `{"a":1,}`, `{"a":1]`, `{1:2}`, `{}{}`, `{} x`, `12:00 started`, "\ufeff{}",
	} {
		f.Add([]byte(line))
	}
	f.Fuzz(func(t *testing.T, line []byte) {
		got, err := split(bytes.Clone(line))
		if (err == nil) != json.Valid(line) {
			t.Fatalf("%q: the error is %v", line, err)
		}
		var want fields
		_ = json.Unmarshal(line, &want) // nil unless it is an object
		same := func(a, b json.RawMessage) bool { return bytes.Equal(a, b) }
		if err == nil && utf8.Valid(line) && ((got == nil) != (want == nil) || !maps.EqualFunc(got, want, same)) {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	})
}

func TestOnlyMaelstromsOwnTypesMayContainASecret(t *testing.T) {
	secrets := container.OfEnvironment([]string{"KEY=hunter1a", "API_TOKEN=zq7xk", "MODE=broadcast"})
	for kind, isPublic := range map[string]bool{"hunter1a": false, "hunter1a_ok": false, "zq7xk": false, "broadcast_ok": true, "gossip": true} {
		m, err := parseLine(compose("n1", "c1", object{"type": kind}).line(), secrets)
		if err != nil {
			t.Fatal(err)
		}
		inTrace := m.TypeName() + " " + m.Summary()
		m.maskTexts(secrets)
		if strings.Contains(inTrace, kind) != isPublic || strings.Contains(string(m.body), kind) != isPublic {
			t.Errorf("the type %s is %q in a trace, and %s in a history", kind, inTrace, m.body)
		}
	}
}

func TestAnErrorQuotesNoPartOfALongSecret(t *testing.T) {
	token := "hunter" + strings.Repeat("x", 200)
	secrets := container.OfEnvironment([]string{"API_TOKEN=" + token})
	for _, rest := range []string{
		`"SECRET":1`, `"id":"SECRET"`, `"body":{"type":"SECRET"}`, `"body":{"type":"cas","key":1,"from":"SECRET","to":2}`,
	} {
		m, err := parseLine([]byte(`{"src":"n1","dest":"lin-kv",`+strings.ReplaceAll(rest, "SECRET", token)+"}"), secrets)
		got := fmt.Sprint(err)
		if err == nil {
			kv := service{name: "lin-kv", replicas: [2]table{{state: 1, values: map[string][]version{"1": {{1, "0"}}}}}}
			got = fmt.Sprint(kv.handle(nil, m, m.fields()))
		}
		if strings.Contains(got, "hunter") || !strings.Contains(got, "API_TOKEN") {
			t.Errorf("%s: got %s", rest, got)
		}
	}
}

func TestResponsesAreMaskedAtAnyDepth(t *testing.T) {
	secrets := container.OfEnvironment([]string{"KEYS=hunter1a,hunter2b", "PIN=4711471147", "MODE=append"})
	masked := func(body string) string {
		m := &message{kind: "generate_ok", body: []byte(body)}
		m.maskTexts(secrets)
		return string(m.body)
	}
	seen := map[string]bool{}
	for _, body := range []string{
		`{"id":"hunter1a"}`, `{"id":"hunter2b"}`, `{"id":["hunter1a",1]}`, `{"id":["hunter2b",1]}`,
		`{"id":{"hunter1a":{"a":"\"hunter2b"}}}`, `{"id":[47114711471]}`, `{"hunter1a":1}`, `{"hunter2b":1}`,
	} {
		got := masked(body)
		if strings.Contains(got, "hunter") || strings.Contains(got, "4711") || !json.Valid([]byte(got)) || seen[got] {
			t.Errorf("%s becomes %s, want JSON without a secret that no other response has", body, got)
		}
		seen[got] = true
	}
	const correct = `{"txn":[["append",1,4711471147]]}`
	if got := masked(correct); got != correct {
		t.Errorf("%s becomes %s", correct, got)
	}
}
