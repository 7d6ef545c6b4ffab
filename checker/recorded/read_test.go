package recorded

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"strings"
	"testing"
	"unicode/utf16"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// verdict reads a history and judges it.
func verdict(t *testing.T, text string, opt Options) (checker.Result, []history.Op) {
	t.Helper()
	h, err := Read(strings.NewReader(text), opt)
	if err != nil {
		t.Fatal(err)
	}
	results, err := h.Judge(0)
	if err != nil {
		t.Fatal(err)
	}
	return checker.Merge(results), h.Ops
}

const lost = `{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 0}
`

// One history in all the forms in which it may come.
func TestFormats(t *testing.T) {
	units := utf16.Encode([]rune(lost))
	wideMarked := bytes.NewBufferString("\xff\xfe")
	binary.Write(wideMarked, binary.LittleEndian, units)
	zipped := new(bytes.Buffer)
	w := gzip.NewWriter(zipped)
	w.Write([]byte(lost))
	w.Close()
	for name, text := range map[string]string{
		"a map a line":          lost,
		"a vector":              "; jepsen\n[" + lost + "]\n",
		"a list":                "(" + strings.ReplaceAll(lost, "\n", " ") + ")",
		"maps of several lines": strings.ReplaceAll(lost, ", ", "\n  "),
		"records":               strings.ReplaceAll(lost, "{", "#jepsen.history.Op{:index 1, :time 5.5, :error [:x \"}\"], "),
		"discarded":             "#_{:process 0} " + lost + "#_ [1 2]",
		"remarks":               "{:process :nemesis, :type :info, :f :start, :value nil}\n" + lost + "{:process 1, :type :info, :f :done}",
		"a log": "INFO  jepsen.core - Worker 1 starting\nINFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1\n" +
			"INFO  jepsen.util - 1\t:invoke\t:read\tnil\nINFO  jepsen.util - 1\t:ok\t:read\t0\n",
		"JSON lines": `{"process":0,"type":"invoke","f":"write","value":1}
{"process":0,"type":"ok","f":"write","value":1}

{"process":1,"type":"invoke","f":"read"}
{"process":1,"type":"ok","f":"read","value":0}`,
		"a JSON array": `[{"process":0,"type":"invoke","f":"write","value":1}, {"process":0,"type":"ok","f":"write","value":1},
 {"process":1,"type":"invoke","f":"read"}, {"process":1,"type":"ok","f":"read","value":0}]`,
		"with a mark":   "\ufeff" + lost,
		"from Windows":  strings.ReplaceAll(lost, "\n", "\r\n"),
		"of an old Mac": strings.ReplaceAll(lost, "\n", "\r"),
		"UTF-16":        wideMarked.String(),
		"compressed":    zipped.String(),
	} {
		t.Run(name, func(t *testing.T) {
			r, h := verdict(t, text, Options{Initial: "0"})
			if r.Verdict != checker.Violated || r.Anomaly != "stale read" || len(h) != 2 || h[1].ID != (history.ID{Client: 1, N: 1}) {
				t.Errorf("%v: %s\n%v", r.Verdict, r.Detail, h)
			}
		})
	}
}

// What an answer that says little means is for the user to say.
func TestNilAndRefusals(t *testing.T) {
	nothing := strings.Replace(lost, ":read, :value 0", ":read, :value nil", 1)
	refused := strings.NewReplacer(":read", ":cas", ":value nil", ":value [1 2]", ":type :ok, :f :cas, :value 0", ":type :fail, :f :cas, :value [1 2]",
		"1, :type :ok", "1, :type :fail").Replace(lost)
	for _, c := range []struct {
		name, text string
		opt        Options
		want       checker.Verdict
	}{
		{"nil is no value", nothing, Options{}, checker.Violated},
		{"nil may be any", nothing, Options{NilIsUnknown: true}, checker.Holds},
		{"a refusal for whatever reason", refused, Options{}, checker.Holds},
		{"a refusal by the value", refused, Options{RefusalsTell: true}, checker.Violated},
		{"no answer", lost[:strings.LastIndex(lost, "{")], Options{}, checker.Holds},
		{"timed out", strings.Replace(lost, "1, :type :ok", "1, :type :info", 1), Options{}, checker.Holds},
	} {
		if r, _ := verdict(t, c.text, c.opt); r.Verdict != c.want {
			t.Errorf("%s: %v, want %v: %s", c.name, r.Verdict, c.want, r.Detail)
		}
	}
}

// Some services answer "" for an absent key, others nil.
func TestEmptyTexts(t *testing.T) {
	put := `{:process 0, :type :invoke, :f :put, :key 1, :value ""} {:process 0, :type :ok, :f :put, :key 1, :value ""}`
	get := `{:process 1, :type :invoke, :f :get, :key 1} {:process 1, :type :ok, :f :get, :key 1, :value %}`
	for _, c := range []struct {
		text string
		want checker.Verdict
	}{
		{put + strings.Replace(get, "%", `""`, 1), checker.Holds},
		{put + strings.Replace(get, "%", "nil", 1), checker.Holds},
		{put + strings.Replace(get, "%", `"a"`, 1), checker.Violated},
		{strings.ReplaceAll(put, `""`, `"a"`) + strings.Replace(get, "%", `""`, 1), checker.Violated},
		{put + strings.Replace(strings.NewReplacer(":get", ":cas", ":key 1}", `:key 1, :value ["" "b"]}`).Replace(get), "%", `["" "b"]`, 1), checker.Holds},
	} {
		if r, _ := verdict(t, c.text, Options{}); r.Verdict != c.want {
			t.Errorf("%s: %v, want %v: %s", c.text, r.Verdict, c.want, r.Detail)
		}
	}
}

func TestMistakesHaveAPlace(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"", "h: there is no operation in it; the first could be {:process 0,"},
		{"hello", "h: there is no operation in it"},
		{"{:process 0, :type :invoke, :f :read}\n {:process 0, :type :okay, :f :read}", "h:2:2: type okay: want invoke, ok, fail or info"},
		{"[{:process 0, :type :invoke, :f :read}\n", "h:2:1: the file ends before the list does: it was cut off"},
		{"{:process 0, :type :invoke, :f :read, :value \"a}\n", "h:1:46: this string is never closed"},
		{"{:process 0, :type [:invoke, :f :read", "h:1:20: this bracket is never closed"},
		{"{:process 0 :type}", "h:1:1: a map has a key without a value"},
		{"{:process 0, :type :ok, :f :read}", "h:1:1: process 0 has a response (ok) without an invocation"},
		{"{:process 0, :type :invoke, :f :read}\n{:process 0, :type :invoke, :f :read}", "h:2:1: process 0 invokes an operation while that of line 1 is still pending"},
		{"{:process 0, :type :invoke, :f :cas, :value 3}", "h:1:1: want two values in brackets, not 3"},
		{"{:process 0, :type :invoke, :f :echo, :value 3}", "h:1:1: there is no model for the operation echo; the models are register, kv,"},
		{"{:type :invoke, :f :read}", "h:1:1: the operation has no process"},
		{strings.Repeat("[", 200), "h:1:103: values are nested more than 100 deep"},
		{"{\"process\":0,\n", "h:1:13: unexpected end of JSON input"},
		{"{:value \"\xe9\"}", "h:1:10: byte 0xe9 is not UTF-8; save the file as UTF-8"},
		{"{\"process\":0,\"value\":\"\xe8\"}\n", "h:1:23: byte 0xe8 is not UTF-8; save the file as UTF-8"},
		{"{\x00:\x00", "h:1:1: the file has a zero byte at its start"},
		{"\x1f\x8bxx", "h: it looks compressed, but: "},
	} {
		if _, err := Read(strings.NewReader(c.text), Options{Name: "h"}); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%.60q: %v, want %s", c.text, err, c.want)
		}
	}
}

// What we write of a key-value store can be read again.
func TestWriteAndRead(t *testing.T) {
	put := func(kind ops.Kind, value, expect string) ops.Op {
		return ops.Op{Kind: kind, Key: "k\t1", Value: value, Expect: expect}
	}
	h := []history.Op{
		{ID: history.ID{Client: 3, N: 1}, Process: 3, Input: put(ops.Put, "<a>", ""), Output: ops.Result{OK: true}, Outcome: history.OK, Invoked: 1, Returned: 2},
		{ID: history.ID{Client: 3, N: 2}, Process: 3, Input: put(ops.CAS, "c", "b"), Output: ops.Result{Value: "<a>", Found: true}, Outcome: history.OK, Invoked: 3, Returned: 6},
		{ID: history.ID{Client: 4, N: 1}, Process: 4, Input: put(ops.Append, "d", ""), Outcome: history.Unknown, Invoked: 4},
		{ID: history.ID{Client: 5, N: 1}, Process: 5, Input: put(ops.Delete, "", ""), Outcome: history.Failed, Invoked: 5, Returned: 7},
		{ID: history.ID{Client: 6, N: 1}, Process: 6, Input: put(ops.Get, "", ""), Output: ops.Result{}, Outcome: history.OK, Invoked: 8, Returned: 9},
	}
	var text bytes.Buffer
	if err := Write(&text, h); err != nil {
		t.Fatal(err)
	}
	again, err := Read(&text, Options{})
	if err != nil {
		t.Fatal(err)
	}
	for i := range h {
		a := again.Ops[i]
		if a.ID != h[i].ID || a.Input != h[i].Input || a.Output != h[i].Output || a.Outcome != h[i].Outcome || a.Invoked != h[i].Invoked || a.Returned != h[i].Returned {
			t.Errorf("%v came back as %v", h[i], a)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, seed := range []string{lost, "[" + lost + "]", `{"process":0,"type":"invoke","f":"cas","value":[1,2]}`, "INFO jepsen.util - 0 :invoke :read nil", "#_ #{1 2} \\a \"\\u00e4\" -3N"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if h, err := Read(bytes.NewReader(data), Options{Name: "h"}); err == nil {
			if _, err := h.Judge(20_000); err != nil && !strings.Contains(err.Error(), "operation") {
				t.Error(err)
			}
		}
	})
}

func TestBankAndIDs(t *testing.T) {
	read := func(process, balances string) string {
		return "{:process " + process + ", :type :invoke, :f :read}\n{:process " + process + ", :type :ok, :f :read, :value " + balances + "}\n"
	}
	transfer := "{:process 0, :type :invoke, :f :transfer, :value {:from 0, :to 1, :amount 5}}\n{:process 0, :type :ok, :f :transfer}\n"
	ids := strings.NewReplacer(":write, :value 1", ":generate, :value 17", ":read", ":generate").Replace(lost)
	for _, c := range []struct {
		text, want string
		opt        Options
	}{
		{transfer + read("1", "{0 5, 1 15}") + read("2", "{0 10, 1 10}"), "all 2 reads found the same total", Options{}},
		{transfer + read("1", "{0 5, 1 15}") + read("2", "{0 5, 1 10}"), "wrong total: c2#1 saw {0 5, 1 10}, which is 15 in all instead of 20", Options{}},
		{`{"process":1,"type":"invoke","f":"read"}
{"process":0,"type":"invoke","f":"transfer","value":{"from":0}}
{"process":1,"type":"ok","f":"read","value":{"b":1,"a":2}}`, `wrong total: c1#1 saw {"a" 2, "b" 1}, which is 3 in all instead of 4`, Options{Initial: "4", Model: Bank}},
		{transfer + read("1", "{0 5, 1 15}"), "wrong total: c1#1 saw {0 5, 1 15}, which is 20 in all instead of 30", Options{Initial: "30"}},
		{ids, "the 2 ids are unique", Options{}},
		{strings.ReplaceAll(ids, ":value 0", ":value 17"), "duplicate id: 17 was given to c0#1 and to c1#1", Options{}},
	} {
		if r, _ := verdict(t, c.text, c.opt); r.Detail != c.want || (r.Verdict == checker.Holds) != (r.Anomaly == "") {
			t.Errorf("%v: %s, want %s", r.Verdict, r.Detail, c.want)
		}
	}
	if _, err := Read(strings.NewReader(transfer+read("1", "7")), Options{Name: "h"}); err == nil || !strings.Contains(err.Error(), "a read wants the balance of each account") {
		t.Error(err)
	}
}

func TestALimitOfOperations(t *testing.T) {
	defer func(n int) { mostOps = n }(mostOps)
	mostOps = 2
	h, err := Read(strings.NewReader(lost), Options{})
	if err != nil || len(h.Ops) != 2 {
		t.Fatalf("%d operations are read, %v", len(h.Ops), err)
	}
	_, err = Read(strings.NewReader(lost+lost), Options{Name: "h"})
	if want := "h:5:1: more than 2 operations; split the history, by key or by time"; err == nil || err.Error() != want {
		t.Errorf("%v, want %s", err, want)
	}
}

// Jepsen's independent keys stand with the values.
func TestKeysAreRecognised(t *testing.T) {
	for text, want := range map[string]*Model{
		"{:process 0, :type :invoke, :f :read, :value [3 nil]}":      KV,
		"{:process 0, :type :invoke, :f :write, :value [3 7]}":       KV,
		"{:process 0, :type :invoke, :f :cas, :value [3 [7 8]]}":     KV,
		"{:process 0, :type :invoke, :f :cas, :value [7 8]}":         Register,
		"{:process 0, :type :invoke, :f :write, :value [1 2 3]}":     Register,
		"{:process 0, :type :invoke, :f :read, :value nil}":          Register,
		"{:process 0, :type :invoke, :f :read, :key 1, :value nil}":  KV,
		"{:process 0, :type :invoke, :f :acquire, :value [1 nil]}":   mutex,
		`{"process":0,"type":"invoke","f":"write","value":["x", 1]}`: KV,
	} {
		h, err := Read(strings.NewReader(text), Options{})
		if err != nil || h.Model != want {
			t.Errorf("%s: %v, %v; want %s", text, h, err, want.Name)
		}
	}
}
