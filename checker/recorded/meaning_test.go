package recorded

import (
	"fmt"
	"strings"
	"testing"

	"distsim/checker"
)

// edn spells rows such as "0 ok read 3" as a history in EDN.
func edn(rows ...string) string {
	var b strings.Builder
	for _, row := range rows {
		w := strings.SplitN(row, " ", 4)
		fmt.Fprintf(&b, "{:process %s, :type :%s, :f :%s, :value %s}\n", w[0], w[1], w[2], w[3])
	}
	return b.String()
}

// done is an operation of process 0 that succeeded.
func done(f, request, response string) string {
	return edn("0 invoke "+f+" "+request, "0 ok "+f+" "+response)
}

// doneJSON is the same in JSON lines; the fields follow the name of the operation.
func doneJSON(f, request, response string) string {
	return fmt.Sprintf(`{"process":0,"type":"invoke","f":%q%s}`+"\n"+`{"process":0,"type":"ok","f":%[1]q%[3]s}`+"\n", f, request, response)
}

// outcome is "model verdict: detail", or "refused: " and the error.
func outcome(text string, opt Options) string {
	opt.Name = "h"
	h, err := Read(strings.NewReader(text), opt)
	if err != nil {
		return "refused: " + err.Error()
	}
	results, err := h.Judge(0)
	if err != nil {
		return "refused: " + err.Error()
	}
	r := checker.Merge(results)
	return fmt.Sprintf("%s %v: %s", h.Model.Name, r.Verdict, r.Detail)
}

// reading is a file and how its outcome begins; "…" stands for any text.
type reading struct {
	name, text string
	opt        Options
	want       string
}

func checkReadings(t *testing.T, cases []reading) {
	t.Helper()
	for _, c := range cases {
		got := outcome(c.text, c.opt)
		begin, later, _ := strings.Cut(c.want, "…")
		if rest, ok := strings.CutPrefix(got, begin); !ok || !strings.Contains(rest, later) {
			t.Errorf("%s:\n got %.400s\nwant %s", c.name, got, c.want)
		}
	}
}

func TestValuesCompareByTypeAndContent(t *testing.T) {
	for _, c := range []struct {
		wrote, read string
		equal       bool
	}{
		{`4`, `"4"`, false}, {`"nil"`, `nil`, false}, {`:a`, `"a"`, false}, {`:a`, `a`, false}, {`true`, `"true"`, false},
		{`1`, `1.0`, false}, {`["a b"]`, `["a" "b"]`, false}, {`[1 2 3]`, `#{1 2 3}`, false}, {`[1 2 3]`, `[3 2 1]`, false},
		{`{:a [1]}`, `{:a 1}`, false}, {`#uuid "a"`, `"a"`, false}, {`"\ud83d\ude00"`, `"\ud83d\ude01"`, false},
		{`{:a 1, :b #{2 3}}`, `{:b #{3 2} :a 1}`, true}, {`[1 2 3]`, `(1 2 3)`, true}, {`1.50`, `15e-1`, true}, {`7N`, `+7`, true},
		{`"\ud83d\ude00"`, `"😀"`, true}, {`##Inf`, `##Inf`, true}, {`nil`, `nil`, true}, {`["]" \] "\""]`, `["]" \] "\""]`, true},
	} {
		want := verdictOf(c.equal).String()
		checkReadings(t, []reading{
			{c.wrote + " and " + c.read, done("write", c.wrote, c.wrote) + done("read", "nil", c.read), Options{Model: Register}, "register " + want},
			{c.wrote + " and " + c.read, done("write", "[:k "+c.wrote+"]", "[:k "+c.wrote+"]") + done("read", "[:k nil]", "[:k "+c.read+"]"), Options{Model: KV}, "kv " + want},
		})
	}
}

func TestJSONValuesCompareByTypeAndContent(t *testing.T) {
	for _, c := range []struct {
		wrote, read string
		equal       bool
	}{
		{`1`, `1.0`, true}, {`[100]`, `[1e2]`, true}, {`0.05`, `5E-2`, true}, {`-0.0`, `0`, true}, {`{"a":1,"b":2}`, `{"b":2,"a":1}`, true},
		{`"é"`, `"\u00e9"`, true}, {`1e999999999`, `10e999999998`, true},
		{`1`, `"1"`, false}, {`"nil"`, `null`, false}, {`9007199254740993`, `9007199254740992.0`, false},
	} {
		text := doneJSON("write", `,"value":`+c.wrote, "") + doneJSON("read", "", `,"value":`+c.read)
		checkReadings(t, []reading{{c.wrote + " and " + c.read, text, Options{Model: Register}, "register " + verdictOf(c.equal).String()}})
	}
}

func TestTypesInResults(t *testing.T) {
	checkReadings(t, []reading{
		{"register", done("write", "4", "4") + done("read", "nil", `"4"`), Options{Model: Register}, `register violated…the types differ: c0#1 wrote the integer 4, not the string "4"`},
		{"map", done("write", `[:k "4"]`, "nil") + done("read", "[:k nil]", "[:k 4]"), Options{Model: KV}, `kv violated: phantom value: c0#2 get(k) returned 4,…wrote the string "4", not the integer 4`},
		{"keys", done("write", "[1 5]", "[1 5]") + done("read", `["1" nil]`, `["1" nil]`), Options{}, "kv holds"},
		{"a number as key", doneJSON("put", `,"key":5,"value":1`, "") + doneJSON("get", `,"key":5`, `,"value":2`), Options{}, "kv violated: phantom value: c0#2 get(5) returned 2,"},
		{"ids", done("generate", "nil", "1") + done("generate", "nil", `"1"`), Options{}, "ids holds"},
		{"appended strings", done("append", `[:k "1"]`, "nil") + done("append", `[:k "2"]`, "nil") + done("read", "[:k nil]", "[:k 12]"), Options{Model: KV}, "kv violated"},
		{"a swap to nil", done("write", "[:k 1]", "nil") + done("cas", "[:k [1 nil]]", "nil") + done("read", "[:k nil]", "[:k nil]"), Options{}, "kv holds"},
	})
}

func TestModelIsChosenFromTheWholeFile(t *testing.T) {
	balances, add := done("read", "nil", "{0 7, 1 3}"), done("add", "1", "1")
	pairs := done("read", "nil", "nil") + done("write", "[1 2]", "[1 2]") + done("write", "[3 4]", "[3 4]")
	checkReadings(t, []reading{
		{"a read before a transfer", balances + done("transfer", "{:amount 1}", "nil") + balances, Options{}, "bank holds: all 2 reads"},
		{"only balances", balances + done("read", "nil", "{0 7, 1 4}"), Options{}, "bank violated: wrong total"},
		{"a register of maps", done("read", "nil", "nil") + done("write", "{0 1}", "nil") + balances, Options{}, "register violated"},
		{"a register of pairs", pairs + done("read", "nil", "[3 4]"), Options{}, "register holds"},
		{"perhaps keys", pairs + done("read", "nil", "[1 2]"), Options{}, "register violated…if they are [key value], use --model kv"},
		{"keys in responses", done("write", "[1 2]", "nil") + done("write", "[3 4]", "nil") + done("read", "nil", "[1 2]"), Options{Model: KV}, "kv holds"},
		{"two mutexes", done("acquire", "[1 nil]", "[1 nil]") + done("acquire", "[2 nil]", "[2 nil]"), Options{}, "mutex holds"},
		{"one of them twice", strings.Repeat(done("acquire", "[2 nil]", "[2 nil]"), 2), Options{}, "mutex violated: two holders…on key 2"},
		{"only lists", done("read", "nil", "[]"), Options{}, "set holds"},
		{"set", add + done("read", "nil", "#{1}"), Options{}, "set holds"},
		{"counter", add + done("read", "nil", "1"), Options{}, "counter holds"},
		{"queue", done("enqueue", "1", "1"), Options{}, "queue unknown"},
		{"list-append", done("append", "[:k 1]", "nil"), Options{}, "refused: h:1:1: there is no model for appends to lists outside of transactions"},
		{"list-append of strings", done("append", `[:k "a"]`, "nil") + done("read", "[:k nil]", `[:k ["a"]]`), Options{}, "refused: h:1:1: there is no model for appends to lists outside of transactions"},
		{"a log", done("append", "1", "1"), Options{}, "refused: h:1:1: there is no model for appends without a key"},
		{"leases, as written earlier", doneJSON("acquire", `,"value":"l1,5s"`, `,"value":"granted"`), Options{}, "refused: h:1:1:…there is no model for locks with leases"},
		{"another model's operation", add, Options{Model: IDs}, "refused: h:1:1: add is not an operation of the ids model"},
		{"keys for a register", doneJSON("read", `,"key":1`, "") + doneJSON("read", `,"key":2`, ""), Options{Model: Register}, "refused: h:3:1: there are several keys (1 and 2)"},
	})
}

func TestResponsesMatchRequests(t *testing.T) {
	checkReadings(t, []reading{
		{"another operation", edn("0 invoke write 1", "0 ok read 1"), Options{}, "refused: h:2:1: this response is to read, but process 0 invoked write in line 1"},
		{"another key", done("read", "[:x nil]", "[:y 1]"), Options{}, "refused: h:1:1: this read is for key :x, but its response in line 2 is for key :y"},
		{"another key field", doneJSON("get", `,"key":"x"`, `,"key":"y"`), Options{}, `refused: h:2:1: this response is for key "y", but the invocation in line 1 is for key "x"`},
		{"another value", done("write", "1", "2"), Options{}, "refused: h:1:1: this write has the value 1, but its response in line 2 has 2"},
		{"a swap answered 0", done("cas", "[nil 1]", "0"), Options{}, "refused: h:1:1: this cas has the value [nil 1], but"},
		{"a swap answered false", done("cas", "[nil 1]", "false"), Options{}, "register violated"},
		{"an acknowledgement", done("write", "1", ":ok") + done("read", "nil", "1"), Options{}, "register holds"},
		{"a timeout", edn("1 invoke write 1", "1 info write :timed-out") + done("read", "nil", "1"), Options{}, "register holds"},
		{"the value in the response", done("write", "nil", "3") + done("read", "nil", "3"), Options{}, "register holds"},
		{"and no response", done("write", "nil", "3") + edn("1 invoke write nil"), Options{}, "refused: h:3:1: the value of this write is unknown"},
		{"a write without value", doneJSON("write", `,"val":1`, `,"val":1`), Options{}, "refused: h:1:1: this write has no field named value"},
		{"reads without value", doneJSON("write", `,"value":1`, "") + doneJSON("read", "", `,"result":1`), Options{}, "refused: h:3:1: no response to a read has a field named value"},
		{"no id", doneJSON("generate", "", `,"id":1`), Options{}, "refused: h:1:1: the response in line 2 has no id"},
	})
}

func TestOptionsApplyOrAreRefused(t *testing.T) {
	key := func(value string) string { return done("read", "[:x nil]", "[:x "+value+"]") }
	put, overdrawn := done("write", "[:x 1]", "[:x 1]"), done("read", "nil", "{0 -1, 1 11}")
	checkReadings(t, []reading{
		{"nil with keys", put + key("nil"), Options{NilIsUnknown: true}, "kv holds"},
		{"without the option", put + key("nil"), Options{}, "kv violated"},
		{"initial with keys", key("0") + done("cas", "[:y [0 2]]", "nil") + put + key("1"), Options{Initial: "0"}, "kv holds"},
		{"initial, overwritten", put + key("0"), Options{Initial: "0"}, "kv violated: stale read…on key x"},
		{"initial, not nil", key("nil"), Options{Initial: "0"}, "kv violated"},
		{"initial and a refusal", key("0") + edn("0 invoke cas [:x [0 1]]", "0 fail cas [:x [0 1]]"), Options{Initial: "0", RefusalsTell: true}, "kv violated"},
		{"initial with append", done("append", `[:x "a"]`, "nil"), Options{Initial: "b"}, "refused: h:1:1: --initial is not supported"},
		{"an unquoted string", done("read", "nil", `"a b"`), Options{Initial: "a b"}, "register holds"},
		{"digits in strings", done("read", "nil", `"0"`), Options{Initial: "0"}, "register holds"},
		{"a string among numbers", done("read", "nil", `"0"`) + done("write", "1", "1"), Options{Initial: "0"}, "register violated"},
		{"a list", done("read", "nil", "[]"), Options{Initial: "[]"}, "register holds"},
		{"no number", done("read", "nil", "1000"), Options{Initial: "1,000"}, "refused: h: --initial 1,000: want one value"},
		{"no total", overdrawn, Options{Initial: "1,000"}, "refused: h: --initial 1,000: the total of a bank is an integer"},
		{"a fraction", overdrawn, Options{Initial: "100.0"}, "refused: h: --initial 100.0: the total"},
		{"overdrawn", overdrawn, Options{}, "bank violated: negative balance: c0#1 saw {0 -1, 1 11}, in which account 0 is overdrawn"},
		{"overdrafts allowed", overdrawn, Options{NegativeBalances: true}, "bank holds"},
	})
}

func TestNoSuccessIsInconclusive(t *testing.T) {
	checkReadings(t, []reading{
		{"register", edn("0 invoke write 1", "0 info write 1", "1 invoke read nil", "1 fail read nil"), Options{}, "register unknown: no operation succeeded"},
		{"map", edn("0 invoke read [1 nil]", "0 fail read [1 nil]"), Options{}, "kv unknown: no operation succeeded"},
		{"mutex", edn("0 invoke acquire nil"), Options{}, "mutex unknown: no operation succeeded"},
		{"ids", edn("0 invoke generate nil"), Options{}, "ids unknown: no operation succeeded"},
		{"refusals", edn("0 invoke cas [1 2]", "0 fail cas [1 2]"), Options{RefusalsTell: true}, "register unknown: no operation succeeded"},
		{"a wrong refusal", edn("0 invoke cas [nil 2]", "0 fail cas [nil 2]"), Options{RefusalsTell: true}, "register violated"},
		{"ignored reads", done("read", "nil", "nil"), Options{NilIsUnknown: true}, "register unknown: the only operations that succeeded are reads of nil"},
		{"a bank without reads", done("transfer", "{}", "{}"), Options{}, "bank unknown: no read of the balances succeeded"},
	})
}

func TestTimesMustNotGoBack(t *testing.T) {
	at := func(f string, from, to any) string {
		return doneJSON(f, fmt.Sprintf(`,"value":1,"time":%#v`, from), fmt.Sprintf(`,"value":1,"time":%#v`, to))
	}
	checkReadings(t, []reading{
		{"two logs joined", at("read", 300, 400) + at("write", 100, 200), Options{}, "refused: h:4:1: the time goes back: this line is earlier than line 2."},
		{"in a long run", at("write", 1, 2) + at("read", 9003, 9004) + at("write", 9001, 9002), Options{}, "refused: h:6:1: the time goes back"},
		{"overlapping", at("read", 100, 400) + at("write", 200, 500), Options{}, "refused: h:3:1: the time goes back"},
		{"dates", at("read", "2024-05-01T10:00:03Z", "2024-05-01T10:00:04Z") + at("write", "2024-05-01T10:00:01Z", "2024-05-01T10:00:02Z"), Options{}, "refused: h:4:1: the time goes back"},
		{"the jitter of threads", at("write", 100, 400) + at("read", 399, 700), Options{}, "register holds"},
	})
}

func TestJepsenLogsAndTables(t *testing.T) {
	rows := func(prefix string) string {
		return prefix + "0\t:invoke\t:write\t1\n" + prefix + "0\t:info\t:write\t1\tindeterminate: \"timeout [\n" +
			prefix + ":nemesis\t:info\t:start\t#<Unreadable ]>\n" + prefix + "1\t:invoke\t:read\tnil\n" + prefix + "1\t:ok\t:read\t2\n"
	}
	const violated = "register violated: phantom value: c1#1 read() returned 2"
	file := rows("2024-05-01 10:00:01,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ")
	checkReadings(t, []reading{
		{"jepsen.log", "INFO jepsen.util: retrying (1 of \"\n :type :ok :f\n" + file, Options{}, violated},
		{"the console", rows("INFO [2024-05-01 10:00:01,000] jepsen worker 0 - jepsen.util "), Options{}, violated},
		{"a later logger", rows("[worker 0] INFO jepsen.print - "), Options{}, violated},
		{"a report at the end", file + "1\t:ok\t:read\t2\n", Options{}, violated},
		{"history.txt", rows(""), Options{}, violated},
		{"named processes", strings.ReplaceAll(rows(""), "1\t:", "reader\t:"), Options{}, "register violated: phantom value"},
		{"a damaged line", rows("") + "1\t:okay\t:read\t1", Options{}, "refused: h:6:1: want process, type"},
		{"a damaged line of a log", file + "jepsen.util: 1\t:okay\t:read\t1", Options{}, "refused: h:6:1: want process, type"},
		{"a cut line", rows("") + "1\t:invoke\t:write", Options{}, "refused: h:6:1: the line is incomplete"},
	})
}

func TestJSONForms(t *testing.T) {
	write := doneJSON("write", `,"value":1`, "")
	checkReadings(t, []reading{
		{"comments", "# recorded today\n//twice\n" + write + "# the end\n", Options{}, "register holds"},
		{"Porcupine", `{"ClientId":0,"Input":{},"Call":10,"Output":{},"Return":20}`, Options{}, "refused: h:1:1: this is Porcupine's form"},
		{"lines in an array", "[\n {\"process\":0,\n  \"type\":\"ok\",\"f\":\"read\"}]", Options{}, "refused: h:2:2: process 0 has a response"},
		{"a mistake in an array", "[{\"process\":0,\n  \"type\" 1}]", Options{}, "refused: h:2:10: invalid character"},
		{"two arrays", `[{"process":0,"type":"invoke","f":"read"}] []`, Options{}, "refused: h:1:44: there is more text after the array"},
		{"a number as f", `{"process":0,"type":"ok","f":1}`, Options{}, `refused: h:1:1: "f" must be a string`},
	})
}
