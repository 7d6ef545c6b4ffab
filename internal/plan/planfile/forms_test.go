package planfile

import (
	"reflect"
	"strings"
	"testing"
)

// typed is a plan as people type it. The forms below are edits of it.
const typed = `version: 1
scenario: raft
params: {nodes: 3}
seed: 42
faults:
  - isolate: {target: leader}
    at: 400ms
    for: 300ms
  - loss: {ppm: 10000, target: n2}
    at: 1s
    for: 50ms
overrides:
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1}
    lost: true
workload:
  - {op: c1#1, put: {key: k1, value: x}, at: 1ms}
`

// edited is typed with some texts replaced: old, new, old, new…
func edited(t *testing.T, edits []string) string {
	t.Helper()
	text := typed
	for i := 0; i+1 < len(edits); i += 2 {
		if !strings.Contains(text, edits[i]) {
			t.Fatalf("there is no %q in the plan", edits[i])
		}
		text = strings.ReplaceAll(text, edits[i], edits[i+1])
	}
	return text
}

func TestFormsOfOnePlan(t *testing.T) {
	want, err := Decode("p.yaml", []byte(typed))
	if err != nil {
		t.Fatal(err)
	}
	for _, edits := range [][]string{
		{"lost: true", "lost: True"}, {"lost: true", "lost: TRUE"}, {"lost: true", `lost: "true"`}, {"lost: true", "Lost: true "},
		{"    at:", "\u00a0\u00a0\u00a0\u00a0at:"}, {"    at:", "\u3000\u2003 \u00a0at:"}, {"  - ", "\u00a0\u00a0-\u00a0"},
		{"seed: 42", "seed:\u00a042"}, {"seed: 42", "seed: 42\u00a0"}, {"seed: 42", "seed: 42\u200b"}, {"target: ", "target:\u00a0"}, {"seed", "\u00a0seed", "version", " version", "scenario", " scenario", "params", " params", "faults", " faults", "overrides", " overrides", "workload", " workload"},
		{"n2", "N2"}, {"c1#1", "C1#1"}, {"leader", "Leader"}, {"leader", "LEADER"}, {"n2", `"n 2"`},
		{"isolate", "Isolate"}, {"seed", "Seed"}, {"at:", "At:"}, {"put", "PUT"}, {"for:", "FOR:"}, {"version", "Version"}, {"message", "Message"},
		{"400ms", "400 ms"}, {"400ms", "400MS"}, {"400ms", "0.4 S"}, {"400ms", "400\u202fms"}, {"50ms", "0.05s # short"},
		{"}\n", "}\r"}, {"\n", "\r"}, {"\n", "\r\n"}, {"}", ", }"}, {"version", "# a plan\nversion"}, {"version", "---\nversion"},
		{": leader", ":\tleader"}, {"seed: 42", "seed: 42   \t"},
	} {
		if got, err := Decode("p.yaml", []byte(edited(t, edits))); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("with %q it is another plan: %v", edits, err)
		}
	}
}

func TestFormsThatAreRefusedByTheirCause(t *testing.T) {
	for want, edits := range map[string][]string{
		"1:1: this line is Markdown, not part of the plan":                                         {"version", "```yaml\nversion"},
		"1:1: this line is Markdown, not part of the plan ":                                        {"version", "```\nversion"},
		"17:1: this line is Markdown, not part of the plan":                                        {"1ms}\n", "1ms}\n```\n"},
		"1:1: this line is quoted, as in an email":                                                 {"version", "> version", "\n", "\n> "},
		"4:1: this is a git conflict marker":                                                       {"seed: 42\n", "<<<<<<< HEAD\nseed: 42\n=======\nseed: 43\n>>>>>>> x\n"},
		"this line comes from a diff":                                                              {"    at", "+    at"},
		"1:1: this is a web page":                                                                  {"version", "<!DOCTYPE html>\nversion"},
		"16:13: a # after a space begins a comment":                                                {"c1#1", "c1 #1"},
		"16:40: a # after a space begins a comment":                                                {"value: x", "value: x #1"},
		"10:5: at is already on line 7":                                                            {"  - loss", "    loss"},
		"write two dots between the bounds, not three":                                             {"loss: {ppm: 10000, ", "delay: {extra: 1ms...10ms, "},
		`no key "duration"; did you mean for?`:                                                     {"for", "duration"},
		"9:20: a comma ends the number before it; write 10000":                                     {"10000", "10,000"},
		`ppm is "10_000"; want a whole number: did you mean 10000`:                                 {"10000", "10_000"},
		`did you mean leader?; “ is a typographic quote; type "`:                                   {"leader", "“leader”"},
		`; on line 6, – is a dash; type a hyphen (-)`:                                              {"- isolate", "– isolate"},
		"； is a full-width character; type ; instead":                                              {"400ms", "400ms；"},
		"on line 4, ： is a full-width character; type : instead":                                   {"seed: ", "seed："},
		"п is not a Latin letter (U+043F)":                                                         {"n2", "п2"},
		`at is "0,4s"; want a duration such as 800ms or 1.5s: did you mean 0.4s?`:                  {"400ms", "0,4s"},
		`at is "400msec"; want a duration such as 800ms or 1.5s: did you mean 400ms?`:              {"400ms", "400msec"},
		`at is "4 minutes"; want a duration such as 800ms or 1.5s: did you mean 4m?`:               {"400ms", "4 minutes"},
		`at is "4M"; want a duration such as 800ms or 1.5s: did you mean 4m?`:                      {"400ms", "4M"},
		`at is "−400ms"; want a duration such as 800ms or 1.5s: did you mean -400ms?; − is a dash`: {"400ms", "−400ms"},
		`at is "400ms,"; want a duration such as 800ms or 1.5s: did you mean 400ms?`:               {"400ms", "400ms,"},
		`seed is "4 2"; want a whole number`:                                                       {"42", "4 2"},
		`7:1: there is a tab; indent with spaces`:                                                  {"    at: 400ms", "\tat: 400ms"},
		"4:1: comments begin with #, not with // or /*":                                            {"seed", "// a word\nseed"},
		`4:7: seed is "42 // a word"; want a whole number of at least 0; comments begin with #`:    {"42", "42 // a word"},
		"4:10: comments begin with #, not with // or /*":                                           {"42", "42 // a word", "\nfaults", "\n faults"},
	} {
		_, err := Decode("p.yaml", []byte(edited(t, edits)))
		if err == nil || !strings.Contains(err.Error(), strings.TrimSpace(want)) {
			t.Errorf("with %q: %v, want %s", edits, err, want)
		}
	}
}
