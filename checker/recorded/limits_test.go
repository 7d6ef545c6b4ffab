package recorded

import (
	"bytes"
	"compress/gzip"
	"io"
	"strings"
	"testing"
	"unicode"

	"distsim/internal/dev/testlevel"
)

// endless repeats a text for ever, and counts what was read.
type endless struct {
	text string
	n    int
}

func (e *endless) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = e.text[(e.n+i)%len(e.text)]
	}
	e.n += len(p)
	return len(p), nil
}

func TestEndlessInputIsRefusedEarly(t *testing.T) {
	testlevel.Costly(t)
	defer func(values, file int64) { mostValueBytes, mostFileBytes = values, file }(mostValueBytes, mostFileBytes)
	mostValueBytes, mostFileBytes = 1<<20, 2<<20
	const ednWrite, jsonWrite = "{:process 0 :type :invoke :f :write :value ", `{"process":0,"type":"invoke","f":"write","value":`
	long := `"` + strings.Repeat("x", 1000) + `" `
	for _, c := range []struct{ name, begin, repeated, want string }{
		{"a string in an array", "[" + jsonWrite + `"`, "x", "h:1:2: " + tooLong},
		{"a line", jsonWrite + `"`, "x", "h:1:1: " + tooLong},
		{"a list of strings", ednWrite + "[", long, "h:1:44: " + tooLong},
		{"a string", ednWrite + `"`, "x", "h:1:44: " + tooLong},
		{"depth in a line", jsonWrite + strings.Repeat("[", 200) + "\n", " ", "h:1:150: " + tooDeep},
		{"depth in an array", "[" + jsonWrite, "[", "h:1:152: " + tooDeep},
		{"many values", "", done("write", long, long), "the values have more than 1 MiB; split"},
		{"comments", "", ";" + long + "\n", "the file has more than 2 MiB; split"},
	} {
		rest := &endless{text: c.repeated}
		_, err := Read(io.MultiReader(strings.NewReader(c.begin), rest), Options{Name: "h"})
		if err == nil || !strings.Contains(err.Error(), c.want) || rest.n > 3<<20 {
			t.Errorf("%s: %v after %d bytes, want %s", c.name, err, rest.n, c.want)
		}
	}
}

func TestCompressionBombIsRefused(t *testing.T) {
	defer func(n int64) { bombBytes = n }(bombBytes)
	bombBytes = 1 << 18
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	io.WriteString(w, strings.Repeat(done("read", "nil", "nil"), 10_000))
	w.Close()
	checkReadings(t, []reading{{"small operations", zipped.String(), Options{}, "refused: h:…the file expands to more than 100 times its size"}})
}

// No text of a file reaches a message whole if it is long, or as it is if it can steer a terminal.
func TestMessagesAreOneShortLine(t *testing.T) {
	for _, text := range []string{`a\nb\u001b[2J\u202e`, strings.Repeat("x", 100_000)} {
		for _, file := range []string{
			`{"process":"%","type":"ok","f":"read"}`,
			`{"process":0,"type":"%","f":"read"}`,
			`{"process":0,"type":"invoke","f":"%"}`,
			doneJSON("get", `,"key":"%"`, `,"value":null`),
			doneJSON("get", `,"key":"%"`, `,"value":"%"`),
			doneJSON("cas", `,"value":"%"`, ""),
			doneJSON("read", "", `,"value":{"%":-1}`),
			strings.Repeat(doneJSON("generate", "", `,"value":"%"`), 2),
		} {
			got := outcome(strings.ReplaceAll(file, "%", text), Options{})
			if len(got) > 4000 || strings.ContainsFunc(got, func(r rune) bool { return !unicode.IsPrint(r) }) || !strings.Contains(got, text[:4]) {
				t.Errorf("%s: %d bytes: %.200q", file, len(got), got)
			}
		}
	}
}

func TestCallerLowersTheLimitOfOperations(t *testing.T) {
	checkReadings(t, []reading{
		{"at the limit", lost, Options{MaxOps: 2}, "register violated"},
		{"beyond it", lost, Options{MaxOps: 1}, "refused: h:3:1: more than 1 operations, too many for the memory"},
	})
}
