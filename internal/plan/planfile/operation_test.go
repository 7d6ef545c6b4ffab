package planfile

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/sim/history/ops"
)

// put is an operation of a protocol that no other package knows. It shares its verb with
// the key-value store's.
type put struct {
	Shelf   string
	Copies  int64
	Within  time.Duration
	How     string
	Gently  bool
	Labels  []string
	Weights []ops.Leg
}

func (put) Verb() string { return "put" }

func (p put) Fields(v ops.Fields) ops.Operation {
	v.Name("shelf", &p.Shelf)
	v.Int("copies", &p.Copies)
	v.Duration("within", &p.Within)
	v.Word("how", &p.How, "upright", "flat")
	v.Flag("gently", &p.Gently)
	v.Names("labels", &p.Labels)
	v.Amounts("weights", &p.Weights)
	return p
}

func (p put) Check() error { return ops.Need(p, "shelf", p.Shelf, "s1") }

// shelves is the vocabulary of the scenario shelves.
func shelves(scenario string) ops.Vocabulary {
	if scenario == "shelves" {
		return ops.Vocabulary{put{}}
	}
	return nil
}

const shelvesHead = "version: 1\nscenario: shelves\nseed: 1\nworkload:\n"

func TestOwnOperationsAreReadAndWritten(t *testing.T) {
	text := shelvesHead +
		"  - {op: c1#1, put: {shelf: s1}, at: 1s}\n" +
		"  - {op: c1#2, put: {shelf: \"a b\", copies: -3, within: 2s, how: flat, gently: true, labels: [x, \"y z\"], weights: {a: 1, b: -2}}, at: 1s}\n" +
		"  - {op: c1#3, get: {key: k1}, at: 2s}\n"
	p, err := DecodeFor("p.yaml", []byte(text), shelves)
	if err != nil {
		t.Fatal(err)
	}
	want := put{"a b", -3, 2 * time.Second, "flat", true, []string{"x", "y z"}, []ops.Leg{{Account: "a", Amount: 1}, {Account: "b", Amount: -2}}}
	if got := p.Workload.Calls[1].Input; !reflect.DeepEqual(got, want) {
		t.Errorf("the second operation is %+v, want %+v", got, want)
	}
	if got, err := Encode(p); err != nil || string(got) != text {
		t.Errorf("written again (%v):\n%s\nwant\n%s", err, got, text)
	}
	if _, err := Decode("p.yaml", []byte(text)); err == nil || !strings.Contains(err.Error(), `5:22: put has no key "shelf"`) {
		t.Errorf("without their vocabulary: %v, want the key-value store's put", err)
	}
}

func TestMistakesInOwnOperations(t *testing.T) {
	for line, want := range map[string]string{
		"put: {}":                             `5:21: put lacks shelf; write shelf: s1`,
		"put: {shelf: s1, how: high}":         `5:38: how is "high"; want one of upright, flat`,
		"put: {shelf: s1, labels: {a: 1}}":    `5:41: labels is a mapping; want a list of names`,
		"put: {shelf: s1, weights: {a: 1.5}}": `5:46: a is "1.5"; want a whole number`,
		"put: {key: k1, value: x}":            `put has no key "key"`,
		"pt: {shelf: s1}":                     `5:16: there is no operation called "pt"; did you mean put?`,
		"fetch: {shelf: s1}":                  `5:16: there is no operation called "fetch"; want put`,
	} {
		_, err := DecodeFor("p.yaml", []byte(shelvesHead+"  - {op: c1#1, "+line+", at: 1s}\n"), shelves)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", line, err, want)
		}
	}
}

// An empty field would be filled in like an omitted one, and the run would write something else than the plan says.
func TestEmptyValuesAreRefused(t *testing.T) {
	for line, want := range map[string]string{
		`put: {key: k, value: ""}`:             "5:37: value cannot be empty",
		`cas: {key: k, expect: a, value: ''}`:  "value cannot be empty",
		`cas: {key: k, expect: ""}`:            "an empty expect needs a value",
		`assign: {key: k, item: i, value: ""}`: "value cannot be empty",
		`append: {record: ""}`:                 "record cannot be empty",
		`append: {stream: s, data: [a, ""]}`:   "data cannot be empty",
		`cas: {key: k, expect: "", value: a}`:  "<nil>",
	} {
		_, err := Decode("p.yaml", []byte(shelvesHead+"  - {op: c1#1, "+line+", at: 1s}\n"))
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", line, err, want)
		}
	}
}

// A program that passes plans on to another keeps operations that it does not know.
func TestOperationsOfAnotherProgram(t *testing.T) {
	text := shelvesHead +
		"  - {op: c1#1, put: {shelf: \"a b\", copies: -3, gently: true, labels: [x, y], weights: {a: 1, b: -2}}, at: 1s}\n" +
		"  - {op: c1#2, fetch: [s1, s2], at: 1s}\n" +
		"  - {op: c1#3, tidy: {}, at: 1s}\n" +
		"  - {op: c1#4, transfer: {a1: -30, a4: 30}, at: 1s}\n"
	p, err := DecodeFor("p.yaml", []byte(text), Verbatim)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := Encode(p); err != nil || string(got) != text {
		t.Errorf("written again (%v):\n%s\nwant\n%s", err, got, text)
	}
	if got := p.Workload.Calls[1].String(); got != "c1#2 fetch: [s1, s2] at 1s" {
		t.Errorf("it prints as %s", got)
	}
	for line, want := range map[string]string{"": "this entry has no operation", "tidy: , ": "tidy has no value", "a: {}, b: {}, ": `no key "b"`} {
		if _, err := DecodeFor("p.yaml", []byte(shelvesHead+"  - {op: c1#1, "+line+"at: 1s}\n"), Verbatim); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", line, err, want)
		}
	}
}
